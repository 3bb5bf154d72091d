"""One check of a probe, with the kubelet's messages. Reference: kubelet `prober/prober.go`, and `pkg/probe`."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from core.lib.kube.server_reasons import ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.calls.processes import NOT_SIMULATED
from core.linux.programs.http import Request
from core.linux.programs.kubelet.command import ExecError, execute
from core.linux.programs.kubelet.requests import RequestError, Target, dial, exchange, get, target_of

SUCCESS, WARNING, FAILURE = "success", "warning", "failure"
ERROR, UNSUPPORTED = "error", "unsupported"
"""Results that the kubelet discards: the check could not run, or its command is not simulated."""
GRPC_CHECK = "/grpc.health.v1.Health/Check"
BAD_PORT = 'strconv.Atoi: parsing "{port}": invalid syntax'
TERMINATED_REDIRECTS = "Probe terminated redirects, Response body: {body}"
MESSAGE_MAX = 1024  # bytes of a response body in a message


class Checked(NamedTuple):
    """The result of a check, its message, the exit code of a command that failed, and the reason of a server."""

    result: str
    message: str = ""
    code: int = 0
    cause: ServerReason | None = None


def check(system: System, way: str, action: Mapping[str, Any], source: str, timeout: float) -> Checked:
    """Perform the action of a probe. `way` is `exec`, `httpGet`, `tcpSocket` or `grpc`."""
    if way == "exec":
        return _exec(system, action.get("command") or [], timeout)
    if isinstance(action["port"], str):
        return Checked(ERROR, BAD_PORT.format(port=action["port"]))
    target = target_of(system, action, source, timeout)
    try:
        if way == "tcpSocket":
            system.close(dial(system, target))
            return Checked(SUCCESS)
        return _grpc(system, action, target, timeout) if way == "grpc" else _http(system, action, target)
    except RequestError as error:
        return Checked(FAILURE, str(error), cause=error.cause)


def _exec(system: System, argv: list[str], timeout: float) -> Checked:
    try:
        status, output = execute(system, argv, timeout)
    except ExecError as error:
        return Checked(ERROR, str(error))
    if status is None:
        return Checked(FAILURE, f'command timed out: "{" ".join(argv)}" timed out after {timeout:g}s')
    if status and (status == NOT_SIMULATED or "is not simulated" in output) and "cluster-viz: " in output:
        return Checked(UNSUPPORTED, output.rstrip("\n"))
    return Checked(FAILURE, output.rstrip("\n"), status) if status else Checked(SUCCESS)


def _http(system: System, action: Mapping[str, Any], target: Target) -> Checked:
    response = get(system, action, target, "probe")
    if 300 <= response.status < 400:
        return Checked(WARNING, TERMINATED_REDIRECTS.format(body=response.body[:MESSAGE_MAX]))
    if 200 <= response.status < 300:
        return Checked(SUCCESS)
    return Checked(FAILURE, f"HTTP probe failed with statuscode: {response.status}", cause=response.cause)


def _grpc(system: System, action: Mapping[str, Any], target: Target, timeout: float) -> Checked:
    """The health check is one HTTP/1.1 exchange in the simulator, with the service's name as the request body."""
    address, within = f"{target.host}:{target.port}", f"within {timeout:g}s"
    headers = ("Host", address), ("Content-Type", "application/grpc")
    request, is_connected = Request("POST", GRPC_CHECK, headers, action.get("service") or ""), False
    try:
        fd, is_connected = dial(system, target), True
        response = exchange(system, target, fd, request)
    except RequestError as error:
        if error.timed_out and is_connected:
            return Checked(FAILURE, f"timeout: health rpc did not complete {within}")
    else:
        if response.status == 200 and response.body == "SERVING":
            return Checked(SUCCESS)
        if response.status == 200 and response.body == "NOT_SERVING":
            return Checked(FAILURE, 'service unhealthy (responded with "NOT_SERVING")')
        if response.status == 404 and response.header("Content-Type") == "application/grpc":
            return Checked(FAILURE, "error: health rpc probe failed: rpc error: code = NotFound desc = unknown service")
    system.sleep_until(target.deadline)  # the client keeps trying to connect
    return Checked(FAILURE, f'timeout: failed to connect service "{address}" {within}: context deadline exceeded')
