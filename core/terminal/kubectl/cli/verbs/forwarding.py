"""`kubectl port-forward`: connects ports on the workstation's loopback interface to ports of a Pod."""

import asyncio
from collections.abc import Sequence
from contextlib import closing
from dataclasses import replace
from functools import partial

from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of, phase_of
from core.lib.kube.streams import Connection, End, Open, PortForward
from core.lib.kube.typed_requests import TypedRequest
from core.lib.language import marked, tr
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Output, UsageError
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.verbs.generators.common import int_or_string
from core.terminal.kubectl.cli.verbs.pods import admit, find_pods, target_named
from core.terminal.kubectl.process import Process

PORT_MAX = 65_535
USAGE = "error: TYPE/NAME and list of ports are required for port-forward"
NOT_RUNNING = "error: unable to forward port because pod is not running. Current status={phase}"
BAD_PORT = "error: error parsing port '{text}': it must be a number from 1 to 65535"
NO_POD_PORT = "error: Pod '{name}' does not have a named port '{port}'"
NO_SERVICE_PORT = "error: Service {name} does not have a service port {port}"
NO_NAMED_SERVICE_PORT = "error: Service '{name}' does not have a named port '{port}'"
IN_USE = (
    "Unable to listen on port {port}: Listeners failed to create with the following errors: [unable to create listener: "
    "Error listen tcp4 {address}:{port}: bind: {why}]\n"
)
NO_LISTENER = "error: unable to listen on any of the requested ports: [{ports}]"
BROKEN = "an error occurred forwarding {local} -> {remote}: {why}\n"
LOST = "error: lost connection to pod"
ONLY_LOOPBACK = marked("the workstation has only a loopback interface: use --address=localhost")
NOT_EXPOSED = marked("only programs on the workstation can connect to this port, at localhost")


def port_forward(call: Invocation) -> Output:
    """Forward ports to one Pod, also when the command names a Service or a workload."""
    if len(call.command.names) < 2:
        raise UsageError("port-forward", USAGE)
    if set(call.values("address")) - {"localhost", "127.0.0.1", "0.0.0.0"}:
        raise Refused(tr(ONLY_LOOPBACK))
    address = "0.0.0.0" if "0.0.0.0" in call.values("address") else "127.0.0.1"
    word, *specs = call.command.names
    target = target_named(call, word)
    pod, *_ = yield from find_pods(call, target)
    service = call.get(target) if target.row.name == "services" else None
    ports = [parse_ports(spec, pod, service) for spec in specs]
    if phase_of(pod) != "Running":
        raise Failed(NOT_RUNNING.format(phase=phase_of(pod)))
    try:
        admit(call, "create", pod, "portforward", {})
    except ApiError as error:
        raise Failed(f"error: error upgrading connection: {error.message}") from None
    tunnel = PortForward(*key_of(pod), pod["metadata"]["uid"], node_of(pod), ports=tuple(ports))
    named = [(key_of(service).name, spec.rpartition(":")[2]) if service else ("", "") for spec in specs]
    yield partial(forward, tunnel, ports, address=address, service_ports=named)


def parse_ports(spec: str, pod: Obj, service: Obj | None) -> tuple[int, int]:
    """Return the local port and the Pod's port for `[LOCAL:]REMOTE`. An empty LOCAL is 0. Raises Failed."""
    local_text, colon, remote_text = spec.rpartition(":")
    remote = named = int_or_string(remote_text)
    if service:
        port = next(
            (each for each in service["spec"].get("ports", ()) if remote in (each["port"], each.get("name"))), None
        )
        if port is None:
            message = NO_NAMED_SERVICE_PORT if isinstance(remote, str) else NO_SERVICE_PORT
            raise Failed(message.format(name=key_of(service).name, port=remote))
        named, remote = port["port"], port["port" if service["spec"].get("clusterIP") == "None" else "targetPort"]
    if isinstance(remote, str):
        declared = {port.get("name"): port for each in pod["spec"]["containers"] for port in each.get("ports", ())}
        if remote not in declared:
            raise Failed(NO_POD_PORT.format(name=key_of(pod).name, port=remote))
        remote = int(declared[remote]["containerPort"])
    local = int_or_string(local_text or "0") if colon else remote if isinstance(named, str) else named
    if isinstance(local, str) or local > PORT_MAX or not 0 < remote <= PORT_MAX:
        raise Failed(BAD_PORT.format(text=spec))
    return local, remote


async def forward(
    target: PortForward,
    ports: list[tuple[int, int]],
    process: Process,
    open_stream: Open,
    address: str = "127.0.0.1",
    service_ports: Sequence[tuple[str, str]] = (),
) -> None:
    """Listen until the connection to the kubelet breaks or the Pod refuses a connection. Raises Failed.

    `service_ports` has the Service and its port that the command named for each of the `ports`.
    """
    try:
        tunnel = await open_stream(target)
    except ApiError as error:
        raise Failed(f"error: error upgrading connection: {error.message}") from None
    lost = asyncio.Event()
    bound: dict[int, int] = {}

    async def connect(position: int, typed: str = "") -> Connection:
        local, remote = bound[position], ports[position][1]
        await process.write(f"Handling connection for {local}\n".encode())
        if service_ports and (request := TypedRequest.decode(typed)):
            service, service_port = service_ports[position]
            typed = request._replace(service=service, service_port=service_port).encode()
        try:
            return await open_stream(replace(target, port=remote, request=typed))
        except ApiError as error:
            await process.write_error(BROKEN.format(local=local, remote=remote, why=error.message).encode())
            lost.set()
            raise

    async def watch_tunnel() -> None:
        while not isinstance(await tunnel.read(), End):
            pass
        lost.set()

    with closing(tunnel):
        for position, (local, remote) in enumerate(ports):
            try:
                bound[position] = await process.listen(local, partial(connect, position))
            except OSError as error:
                await process.write_error(
                    IN_USE.format(address=address, port=local, why=str(error.strerror).lower()).encode()
                )
            else:
                await process.write(f"Forwarding from {address}:{bound[position]} -> {remote}\n".encode())
        if not bound:
            raise Failed(NO_LISTENER.format(ports=" ".join(f"{{{local} {remote}}}" for local, remote in ports)))
        await warn_of_address(process, address)
        watching = asyncio.create_task(watch_tunnel())
        try:
            await lost.wait()
        finally:
            watching.cancel()
    raise Failed(LOST)


async def warn_of_address(process: Process, address: str) -> None:
    """Say that listening on all addresses does not let another machine connect."""
    if address == "0.0.0.0":
        await process.write_error(f"cluster-viz: {tr(NOT_EXPOSED)}\n".encode())
