"""The stand-in for a server that the simulator does not have. It says what it is, in its log and in each response."""

from collections.abc import Sequence
from contextlib import suppress
from itertools import pairwise

from core.kernel.calls import System
from core.kernel.calls.processes import CONTAINER, KUBELET
from core.kernel.errors import SystemCallError
from core.programs.servers import INTERPRETERS, OWN_BINARY, STAND_IN, described, listening, web
from core.programs.servers.lifecycle import log

COMMANDS = INTERPRETERS | {
    "sh",
    "ash",
    "bash",
    "dash",
    "cat",
    "curl",
    "date",
    "dig",
    "echo",
    "env",
    "false",
    "hostname",
}
COMMANDS |= {"id", "ls", "nc", "nslookup", "ping", "printenv", "printf", "sleep", "tail", "true", "wget", "whoami"}
"""As the first argument of an unknown image, these are a command, and not a subcommand of its entry point."""


def entrypoint(system: System) -> None:
    """The entry point of an image outside the catalog, which may have none: then its arguments are the command."""
    arguments, name = list(system.argv[1:]), system.spec.application["program"]
    if not arguments:
        system.exec([name], program=STAND_IN)
    if arguments[0].startswith(("/", "./")) or arguments[0].rstrip("0123456789.") in COMMANDS:
        with suppress(SystemCallError):
            system.exec(arguments)
    system.exec([name, *arguments], program=OWN_BINARY)


def own_binary(system: System) -> int:
    """A command that starts the image's server, or that may do so. Where an end is expected, it cannot be a server."""
    spec = system.spec
    is_server = spec.application.get("known") or spec.ports or not spec.completes or "exit-after" in spec.settings
    return serve(system) if system.origin == CONTAINER and is_server else own_tool(system)


def own_tool(system: System) -> int:
    """A tool of the image. As a probe or hook of a stand-in it succeeds, or no such Pod would ever be ready."""
    if system.origin != KUBELET:
        system.not_simulated(f"the program {system.name}")
    system.warn(f"{system.name} is not simulated; in a probe or hook of a stand-in, it always succeeds")
    return 0


def serve(system: System, ports: Sequence[int] = (), taken: str = "") -> int:
    """Listen until a signal arrives. `ports` replace those of the catalog, and `taken` is the error for one in use."""
    if "responses" in system.spec.application:
        return described.serve(system)
    return described.run(system, lambda: _listen(system, ports, taken))


def connection(system: System) -> None:
    """Answer a request. A client that does not speak HTTP is told what it has reached."""
    if "responses" in system.spec.application:  # stored listeners of described servers can name this program
        described.connection(system)
    elif (request := web.receive(system, lambda _: web.text(_notice(system), 400))) is not None:
        is_grpc = request.target == web.GRPC_HEALTH
        web.send(
            system, request, web.text(web.SERVING if is_grpc else f"{_notice(system)}\nPod: {system.spec.hostname}\n")
        )
        log(system, f"{request.method} {request.target} 200", 1)


def option(command: Sequence[str], *names: str) -> str:
    """Return the last value of an option that is written `name value` or `name=value`."""
    words = [part for word in command[1:] for part in word.split("=", 1)]
    return next((value for name, value in reversed(list(pairwise(words))) if name in names), "")


def _notice(system: System) -> str:
    return f"cluster-viz: {system.name} of the image {system.spec.image} is not simulated; this is a stand-in server."


def _listen(system: System, chosen: Sequence[int], taken: str) -> Sequence[int]:
    ports = listening.listen(system, "stand-in/connection", chosen, taken)
    listed = ", ".join(map(str, ports))
    where = f"It answers HTTP requests on port {listed}." if ports else "The container declares no port to listen on."
    system.print(f"{_notice(system)} {where}")
    if not system.spec.application.get("known"):
        system.warn(f"{system.name} of the image {system.spec.image} is not simulated; a stand-in server runs instead")
    return ports
