"""Runs a postStart or preStop hook. Reference: kubelet `lifecycle/handlers.go`.

The report has `error` once the hook has ended: its message, or nothing after a success.
"""

from collections.abc import Mapping
from typing import Any

from core.lib.kube.errors import NOT_TLS
from core.linux.kernel.calls import System
from core.linux.programs.kubelet.checks import BAD_PORT, MESSAGE_MAX
from core.linux.programs.kubelet.command import ExecError, execute
from core.linux.programs.kubelet.requests import RequestError, get, target_of

NO_TIMEOUT = 1e9  # seconds
FAILED = "{way} lifecycle hook ({what}) for {where} failed - error: {error}"


def main(system: System) -> None:
    """Run the hook, and report the result if the kubelet waits for it."""
    hook = system.state
    error = _run(system, hook["way"], hook["action"], hook["where"])
    if hook["kind"]:
        system.report(hook["kind"], {"error": error})


def _run(system: System, way: str, action: Mapping[str, Any], where: str) -> str:
    if way == "sleep":
        system.sleep(action.get("seconds", 0))
        return ""
    if way == "exec":
        command = " ".join(argv := action.get("command") or [])
        try:
            status, output = execute(system, argv)
        except ExecError as error:
            return FAILED.format(way="Exec", what=f"[{command}]", where=where, error=f'{error}, message: ""')
        output = output[:MESSAGE_MAX]
        quoted = output.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n")
        why = f"command '{command}' exited with {status}: {output}, message: \"{quoted}\""
        return FAILED.format(way="Exec", what=f"[{command}]", where=where, error=why) if status else ""
    if way == "httpGet":
        why = _request(system, action)
        return why and FAILED.format(way="HTTP", what=action.get("path", ""), where=where, error=why)
    return "cannot run handler: invalid handler"


def _request(system: System, action: Mapping[str, Any]) -> str:
    """Any response is a success. A request with TLS to a server without it is repeated without TLS."""
    if isinstance(action["port"], str):
        return BAD_PORT.format(port=action["port"])
    try:
        get(system, action, target_of(system, action, system.state["source"], NO_TIMEOUT), "lifecycle")
    except RequestError as error:
        may_fall_back = action.get("scheme") == "HTTPS" and str(error).endswith(NOT_TLS)
        return _request(system, {**action, "scheme": "HTTP"}) if may_fall_back else str(error)
    return ""
