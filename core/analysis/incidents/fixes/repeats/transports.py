"""Sends one message of a repeated call: from a container or a node, or from outside the cluster."""

import json
from collections.abc import Callable
from contextlib import closing, suppress
from typing import NamedTuple

from core.analysis.incidents.fixes.repeats.model import Repeat
from core.analysis.incidents.fixes.repeats.origins import best_of, successor_of
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of, runtime_uid
from core.lib.kube.services import selects
from core.lib.kube.streams import STDERR, DialResult, ExternalDial, PortForward
from core.lib.kube.typed_requests import TypedRequest
from core.linux.kernel import outside, sockets
from core.linux.kernel.encoding import from_bytes, to_bytes
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.interfaces import Certificate
from core.linux.kernel.task import Task
from core.linux.programs.clients.repeat import PROGRAM, RESPONSE_SECONDS
from core.linux.programs.http import END_OF_HEAD, HttpError, Response, parse_response
from core.simulator.engine.streams.kinds import SocketStream
from core.simulator.jobs.runner import Runner

FIRST_WAIT, WAIT_MAX = 0.02, 2.0  # virtual seconds between two looks at a call that has not ended
LOOKUP_SECONDS = 15


class Reply(NamedTuple):
    """What came back after a successful lookup or connection. The `response` has no body."""

    certificate: Certificate | None = None
    response: Response | None = None


def from_task(copy: Runner, task: Task, request: TypedRequest, message: str) -> Reply | None:
    """Send a message from a container or a node. Return None if the lookup, the connection or the exchange fails."""
    kernel, argv = copy.host.tasks.kernel, [PROGRAM, request.encode()]
    try:
        command = outside.Command(kernel, task, argv, stdin=True, program=PROGRAM)
    except SystemCallError:
        return None
    with closing(command):
        command.stdin.write(message)
        command.stdin.shut_down()
        _wait(copy, lambda: command.status is not None, LOOKUP_SECONDS + RESPONSE_SECONDS)
        if command.status != 0 or command.stderr is None:
            return None
        lines = [line for line in command.stderr.read().splitlines() if line.startswith("[")]
        fields = DialResult(*json.loads(lines[-1])).certificate if lines else None
        return Reply(Certificate(*fields) if fields else None, _head_of(command.stdout.read()))


def from_outside(copy: Runner, repeat: Repeat, request: TypedRequest, message: str) -> Reply | None:
    """Send a message as the workstation does. Return None if the connection fails."""
    dial = ExternalDial(request.address, request.port, request.host if request.is_tls else None)
    copy.host.streams.run_processes()  # brings the kernel's clock up to date
    try:
        target = _forwarded_port(copy, repeat, request) if request.pod else dial
        stream = copy.host.streams.open(target) if target else None
    except ApiError:
        return None
    if not isinstance(stream, SocketStream):
        return None
    received: list[str] = []

    def has_ended() -> bool:
        received.extend(from_bytes(data) for channel, data in stream.read() if channel != STDERR)
        return not message or stream.end is not None or END_OF_HEAD.search("".join(received)) is not None

    with closing(stream):
        kernel = copy.host.tasks.kernel
        certificate = sockets.handshake(kernel, kernel.outside, stream.socket.file) if request.is_tls else None
        stream.write(to_bytes(message))
        _wait(copy, has_ended, RESPONSE_SECONDS)
    return Reply(certificate, _head_of("".join(received)))


def _forwarded_port(copy: Runner, repeat: Repeat, request: TypedRequest) -> PortForward | None:
    """Choose the Pod and its port as a new `kubectl port-forward` would."""
    namespace, port = request.pod.partition("/")[0], request.port
    pod = successor_of(copy, repeat.server) if repeat.server else None
    if request.service:
        service = next((each for each in copy.all("services", namespace) if key_of(each).name == request.service), None)
        selected = [each for each in copy.all("pods", namespace) if service and selects(service, each)]
        pod = pod if pod in selected else best_of(selected)
        port = _target_port(request.service_port, pod, service) if pod and service else 0
    return PortForward(*key_of(pod), runtime_uid(pod), node_of(pod), port) if pod and port else None


def _target_port(written: str, pod: Obj, service: Obj) -> int:
    """Return 0 if kubectl would reject the port. Its modules are slow to load, and few searches need them."""
    from core.terminal.kubectl.cli.invocation import Failed
    from core.terminal.kubectl.cli.verbs.forwarding import parse_ports

    try:
        return parse_ports(written, pod, service)[1]
    except Failed:
        return 0


def _wait(copy: Runner, has_ended: Callable[[], bool], seconds: float) -> None:
    deadline, pause = copy.now() + seconds, FIRST_WAIT
    copy.host.streams.exchange()
    while not has_ended() and copy.now() < deadline:
        copy.run(pause)
        copy.host.streams.exchange()
        pause = min(4 * pause, WAIT_MAX)


def _head_of(data: str) -> Response | None:
    with suppress(HttpError):
        return parse_response(data, "HEAD")
    return None
