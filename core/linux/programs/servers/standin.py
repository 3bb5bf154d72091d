"""The stand-in for a server that the simulator does not have. It says what it is, in its log and in each response."""

from collections.abc import Sequence
from functools import partial
from itertools import pairwise
from typing import Any

from core.lib.kube.aliases import CONTROLLERS
from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.calls.processes import CONTAINER, KUBELET
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.programs.assumptions import is_deliberately_wrong, is_unknown_image, report
from core.linux.programs.http import HttpError, Request, Response
from core.linux.programs.servers import (
    INTERPRETERS,
    OWN_BINARY,
    STAND_IN,
    calls,
    described,
    listening,
    logins,
    pages,
    web,
)
from core.linux.programs.servers.entrypoints import refuse
from core.linux.programs.servers.lifecycle import is_running, log
from core.linux.programs.shell.lookahead import is_in_middle_of_script
from core.linux.programs.tool import NOT_FOUND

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
SERVER_WORDS = frozenset({"serve", "server"})
"""A command with such a name or subcommand is a server, wherever it stands in a script."""
INFORMATION = frozenset({"--help", "--version", "-version", "help", "version"})
"""With one of these as its only argument, a program prints something and ends."""
WORK_SECONDS = 1
CREATE_SECRET = """
cd /var/run/secrets/kubernetes.io/serviceaccount
body='{"metadata": {"name": "'$1'"}, "stringData": {"'$2'": "'$(sha256sum token | cut -c1-16)'"}}'
reply=$(curl -sS --cacert ca.crt -H "Authorization: Bearer $(cat token)" -H 'Content-Type: application/json' \\
  -d "$body" "https://$KUBERNETES_SERVICE_HOST/api/v1/namespaces/$(cat namespace)/secrets")
case $reply in
  *AlreadyExists*) ;;
  *Failure*) echo "$reply" >&2; exit 1 ;;
esac
"""


def entrypoint(system: System) -> None:
    """The entry point of an image outside the catalog, which may have none: then its arguments are the command."""
    arguments, name = list(system.argv[1:]), system.spec.application["program"]
    if not arguments and not system.spec.ports and system.isatty(0):
        report(system, f"the image {system.spec.image} is unknown; a shell runs in place of its command")
        system.exec(["/bin/sh"])
    if not arguments:
        system.exec([name], program=OWN_BINARY if system.spec.is_batch else STAND_IN)
    if arguments[0].startswith(("/", "./")) or arguments[0].rstrip("0123456789.") in COMMANDS:
        try:
            system.exec(arguments)
        except SystemCallError as error:  # a file that cannot be run is an argument of the image's program
            if error.errno == Errno.ENOENT:
                refuse(system, f"exec: {arguments[0]}: not found", NOT_FOUND)
    if "git" in (name, arguments[0]):
        system.exec(arguments if arguments[0] == "git" else [name, *arguments], program="git")
    system.exec([name, *arguments], program=OWN_BINARY)


def own_binary(system: System) -> int:
    """A command that starts the image's server, or that may do so. Where an end is expected, it does nothing and ends."""
    if system.origin != CONTAINER:
        return own_tool(system)
    if is_running(system) or not is_unknown_image(system.spec) or not _is_expected_to_end(system):
        return serve(system)
    if secret := system.spec.application["created_secrets"].get(" ".join(system.argv[1:])):
        report(system, f"{system.name} is not simulated; its stand-in only creates the Secret {secret['name']}")
        system.exec(["/bin/sh", "-ec", CREATE_SECRET, system.name, secret["name"], secret["key"]])
    report(
        system,
        f"{system.name} of the image {system.spec.image} is not simulated; it does no real work and exits with 0",
    )
    system.sleep(WORK_SECONDS)
    return 0


def _is_expected_to_end(system: System) -> bool:
    spec = system.spec
    if len(system.argv) == 2 and system.argv[1] in INFORMATION:
        return True
    if "exit-after" not in spec.settings and (spec.is_batch or (spec.completes and not spec.ports)):
        return True
    if not SERVER_WORDS.isdisjoint([system.name, *system.argv[1:2]]):
        return False
    return system.once(lambda: is_in_middle_of_script(system.task, system.process), "script")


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
    elif (request := web.receive(system, partial(_refusal, system))) is not None:
        if request.target == logins.LOGIN_PATH:
            status = logins.status_of_login(system, request.body)
            web.send(system, request, web.text("", status, cause=None))  # the client reports a refused login
            return
        if request.target == logins.STATEMENTS_PATH:
            logins.assume_statements_ran(system)
        is_grpc = request.target == web.GRPC_HEALTH
        body = web.SERVING if is_grpc else f"{_notice(system)}\nPod: {system.spec.hostname}\n"
        status = 404 if is_deliberately_wrong(request.path) else 200
        database = system.spec.application.get("database")
        cause = ServerReason(ReasonKind.STAND_IN, request.path)
        if database and request.path.endswith(("/", ".php")) and (failure := logins.database_failure(system, database)):
            body, status, cause = database["error"], 500, failure
        failed_call = _make_calls(system, request) if status == 200 and not is_grpc else None
        response = pages.for_stand_in(system, request, failed_call or web.text(body, status, cause=cause))
        web.send(system, request, response)
        log(system, f"{request.method} {request.target} {response.status}", 1)


def _make_calls(system: System, request: Request) -> Response | None:
    """Return the error response if a call of the stand-in's settings fails. They can change while a request waits."""
    has_calls = "stand_in_calls" in system.spec.application
    given = system.once_if(has_calls, lambda: _calls_for(system, request), "stand-in calls") or []
    if unset := next((each["variables"][0] for each in given if not each["url"]), ""):
        cause = ServerReason(ReasonKind.UNSET_VARIABLE, unset)
        return web.text(f"call failed: the variable {unset} holds no address\n", 500, cause=cause)
    return calls.make_all(system, given, {}) if given else None


def _calls_for(system: System, request: Request) -> list[dict[str, Any]]:
    """A probe makes no calls. The real endpoint may not either, and a guess must not restart the container."""
    if web.is_probe(request) or system.serves_kubelet():
        return []
    given = []
    for call in system.spec.application["stand_in_calls"]:
        address = call.address(system.env)
        url = f"{address.scheme}://{address.host}:{address.port}{call.path}" if address else ""
        given.append({"url": url, "variables": call.variables})
    return given


def option(command: Sequence[str], *names: str) -> str:
    """Return the last value of an option that is written `name value` or `name=value`."""
    words = [part for word in command[1:] for part in word.split("=", 1)]
    return next((value for name, value in reversed(list(pairwise(words))) if name in names), "")


def _refusal(system: System, error: HttpError) -> Response:
    return web.text(_notice(system), 400, cause=ServerReason(ReasonKind.STAND_IN))


def _notice(system: System) -> str:
    return f"cluster-viz: {system.name} of the image {system.spec.image} is not simulated; this is a stand-in server."


def _listen(system: System, chosen: Sequence[int], taken: str) -> Sequence[int]:
    if (controller := system.spec.application.get("behaves_as")) in CONTROLLERS:
        system.print(f"cluster-viz: the simulated {controller} controller runs in place of {system.spec.image}")
        return listening.listen_as_proxy(system, controller)
    chosen = system.spec.application.get("chosen_ports", chosen)
    ports = listening.listen(system, "stand-in/connection", chosen, taken)
    listed = ", ".join(map(str, ports))
    where = f"It answers HTTP requests on port {listed}." if ports else "The container declares no port to listen on."
    if listening.accepts_any_port(system) and not chosen:
        where = "The container declares no port, so it answers HTTP requests on any port."
    system.print(f"{_notice(system)} {where}")
    if not system.spec.application.get("known"):
        system.warn(f"{system.name} of the image {system.spec.image} is not simulated; a stand-in server runs instead")
    return ports
