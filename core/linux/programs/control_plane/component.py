"""What the programs of the control plane share: starting, logging, health checks, and declaring that they serve."""

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple, NoReturn
from urllib.parse import parse_qs

from core.lib.kube.health import PROBLEM, Problem, report
from core.linux.kernel.calls import System
from core.linux.kernel.errors import HostCallError, SystemCallError
from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.programs.control_plane import flags as command_line
from core.linux.programs.control_plane.flags import HELP, VERSION, FlagError, Flags
from core.linux.programs.control_plane.formats import ERROR, INFO, klog, structured
from core.linux.programs.control_plane.validation import flag_errors
from core.linux.programs.http import Request, Response
from core.linux.programs.servers import web
from core.linux.programs.servers.lifecycle import (
    address_of,
    is_running,
    log,
    port_of,
    publish,
    published,
    report_ignored,
)

PING_ONLY = dict.fromkeys(("healthz", "livez", "readyz"), ("ping",))
OTHER_PATH = "cluster-viz: only /healthz, /livez and /readyz are simulated on this port\n"
RETRY_SECONDS = (0.1, 0.4, 1.5, 3, 5)


class StartError(Exception):
    """The program cannot start. The message is the real program's."""


class Condition(NamedTuple):
    """What a running program found when it checked its certificates and connections.

    problem    the log line that says why it cannot work;  settings  what the engine needs to know about it
    until      when a certificate expires;  fd  a connection on whose end it checks again
    is_degraded   it keeps serving despite the problem
    """

    problem: str = ""
    settings: Mapping[str, Any] = {}
    until: float | None = None
    fd: int | None = None
    is_degraded: bool = False

    @property
    def is_serving(self) -> bool:
        """Whether the component runs."""
        return self.is_degraded or not self.problem


def read_flags(system: System, program: str) -> Flags:
    """Return the flags of a Kubernetes component, or end the process."""
    try:
        flags = command_line.parse(program, system.argv[1:])
        errors = [] if is_running(system) else flag_errors(program, flags)
    except FlagError as error:
        log(system, f"Usage:\n  {program} [flags]\n\nError: {error}")
        system.exit(1)
    if flags.get(VERSION) == "true":
        system.print(f"Kubernetes {version_of(system)}")
        system.exit(0)
    if HELP in flags:
        print_help(system, program)
    if errors:
        fail(system, errors[0] if len(errors) == 1 else f"[{', '.join(errors)}]")
    return flags


def print_help(system: System, program: str) -> NoReturn:
    """List the flags and end the process."""
    names = "".join(f"      --{name}\n" for name in sorted(command_line.flags_of(program)))
    system.write(f"Usage:\n  {program} [flags]\n\nFlags:\n{names}")
    notice(system, "the descriptions of the flags are left out")
    system.exit(0)


def version_of(system: System) -> str:
    """Return the version of the image, such as `v1.37.0`."""
    return f"v{system.spec.application.get('version')}"


def say(system: System, source: str, message: str, level: str = INFO) -> None:
    """Log a line in klog's format."""
    log(system, klog(system.time(), level, source, message))


def notice(system: System, message: str) -> None:
    """Log a message of the simulator."""
    log(system, f"cluster-viz: {message}")


def ensure_started(system: System, start: Callable[[System], None]) -> None:
    """Call `start` unless the component is already running. Exit if it raises StartError."""
    if not is_running(system):
        try:
            start(system)
        except StartError as error:
            fail(system, error)


def fail(system: System, error: object) -> NoReturn:
    """End as a Kubernetes component does that cannot start."""
    say(system, "run.go:72", structured("command failed", err=str(error)), ERROR)
    system.exit(1)


def report_unused(system: System, program: str, flags: Flags, fixed: Mapping[str, str] | None = None) -> None:
    """Report the flags that have no effect. `fixed` has values that describe the simulator on this node."""
    report_ignored(system, "flags", flags.without_effect(program, fixed or {}))


def listen(system: System, host: str, port: int, handler: str, *, tls: bool) -> None:
    """Listen on a port. Raises StartError."""
    try:
        system.listen(port, handler, address=address_of(host), tls=tls)
    except SystemCallError as error:
        raise StartError(f"listen tcp {host}:{port}: bind: {str(error).lower()}") from None


def serve_securely(system: System, flags: Flags, default_port: int, handler: str = "component/health") -> None:
    """Listen on `--bind-address` and `--secure-port`. Raises StartError."""
    host, port = flags.get("bind-address", "0.0.0.0"), flags.get("secure-port", str(default_port))
    if port != "0" and not port_of(port):
        raise StartError(f"--secure-port {port} must be between 0 and 65535, inclusive. 0 for turning off secure port")
    if port != "0":
        try:
            listen(system, host, int(port), handler, tls=True)
        except StartError as error:
            raise StartError(f"failed to create listener: failed to listen on {host}:{port}: {error}") from None
        say(system, "secure_serving.go:211", f"Serving securely on {host}:{port}")


def supervise(system: System, kind: str, examine: Callable[[dict[str, Any]], Condition]) -> None:
    """Serve while `examine` finds no problem, until a signal arrives. `examine` may keep values in its argument.

    It is called again when a mounted file changes or a certificate expires, and after a delay while there is a problem.
    """
    for state in system.loop(declared=None, failures=0, own={}):
        found = examine(state["own"])
        if found.problem:
            log(system, found.problem)
        if state["declared"] != (declared := [found.is_serving, found.settings]):
            state["declared"] = declared
            _declare(system, kind, found)
        if found.problem:
            timeout: float | None = RETRY_SECONDS[min(state["failures"], len(RETRY_SECONDS) - 1)]
        else:
            timeout = None if found.until is None else found.until + 1 - system.time()
        state["failures"] = state["failures"] + 1 if found.problem else 0
        system.poll([] if found.fd is None else [found.fd], timeout, or_file_change=True)
        if system.take_signals():
            return


def set_failing_check(system: System, name: str) -> None:
    """Let the health endpoints report that the check `name` fails, or with no name that all pass."""
    if (published(system, "failing") or "") != name:
        publish(system, failing=name)


def health_connection(system: System) -> None:
    """Serve a request to a port that has only health checks."""
    web.answer(system, health)


def health(system: System, request: Request) -> Response:
    """Respond to a health check of a component that depends on no other."""
    current_problem(system)
    status, text = report(PING_ONLY, request.path[1:], query_of(request), lambda _: "") or (404, OTHER_PATH)
    return web.text(text, status, cause=web.no_route(request, ("/healthz", "/livez", "/readyz")))


def current_problem(system: System) -> Problem:
    """Return what makes the server's checks fail. While it is frozen, wait, and end the thread if the client gives up."""
    if published(system, PROBLEM) == Problem.FROZEN:
        system.wait_for_update(lambda: system.server.get(PROBLEM) != Problem.FROZEN, CONNECTION_FD)
    problem = Problem(published(system, PROBLEM) or "")
    if problem is Problem.FROZEN:
        system.exit(0)
    return Problem.UNREACHABLE if published(system, "failing") else problem


def query_of(request: Request) -> dict[str, list[str]]:
    """Return the parameters of a request."""
    return parse_qs(request.target.partition("?")[2], keep_blank_values=True)


def _declare(system: System, kind: str, found: Condition) -> None:
    try:
        refusal = system.host_call("serve", kind=kind, serving=found.is_serving, settings=dict(found.settings))
    except HostCallError as error:
        refusal = str(error)
    if refusal:
        notice(system, message := f"this {system.name} does nothing: {refusal}")
        system.warn(message)
