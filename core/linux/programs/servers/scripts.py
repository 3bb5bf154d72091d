"""Runs the shell code of a description: its `script`, and the `run` of a response."""

from contextlib import suppress
from typing import NoReturn

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text
from core.linux.kernel.errors import Signal, SystemCallError
from core.linux.kernel.sockets import CONNECTION_FD
from core.linux.programs.http import Request
from core.linux.programs.servers import web
from core.linux.programs.servers.lifecycle import log

SHELL = "/bin/sh"
RUN_SECONDS, OUTPUT_MAX = 300, 256 << 10
FINISH_COMMAND = "trap 'exit 0' TERM; "


def main(system: System) -> NoReturn:
    """Become the image's script. A shell ignores SIGTERM as PID 1, so tini is its parent unless that is wanted."""
    application = system.spec.application
    on_sigterm = application.get("on_sigterm", "exit")
    script = FINISH_COMMAND * (on_sigterm == "drain") + from_text(application["script"])
    shell = [SHELL, "-c", script, system.name, *system.argv[1:]]
    if "script_memory" in application:
        system.use(memory_mib=application["script_memory"])
    if on_sigterm == "ignore":
        system.exec(shell, program="sh")
    system.exec(["tini", "--", *shell], program="tini")


def run_for(system: System, request: Request, script: str) -> tuple[str, int | None]:
    """Run a script with the request's body as its input. Return its output, and its exit code if it has ended."""
    body, unused = system.pipe(request.body)
    system.close(unused)
    reader, writer = system.pipe()
    try:
        argv = [SHELL, "-c", from_text(script)]
        pid = system.spawn(argv, _environment(system, request), {0: body, 1: writer, CONNECTION_FD: None})
    except SystemCallError as error:
        log(system, f"{system.name}: {SHELL}: {error}")
        return "", None
    system.close(body)
    system.close(writer)
    deadline = system.time() + RUN_SECONDS
    output = _read_output(system, reader, deadline)
    system.close(reader)
    ended = None if output is None else system.wait(pid, timeout=deadline - system.time())
    if output is None or ended is None:
        with suppress(SystemCallError):
            system.kill(pid, Signal.KILL)
        return f"cluster-viz: `run` can take {RUN_SECONDS} seconds and print {OUTPUT_MAX >> 10} KiB\n", None
    return output, ended[1]


def _environment(system: System, request: Request) -> dict[str, str]:
    """Return the server's variables, and the request under the names of CGI."""
    headers = {f"HTTP_{name.upper().replace('-', '_')}": value for name, value in request.headers}
    headers.pop("HTTP_PROXY", None)  # clients would take it for their own setting
    described = {"REQUEST_METHOD": request.method, "PATH_INFO": request.path, "QUERY_STRING": request.query}
    return {**headers, **system.env, **described, "REMOTE_ADDR": web.client_of(system)}


def _read_output(system: System, fd: int, deadline: float) -> str | None:
    """Return everything up to the end of the file, or None if that is too much or too late."""
    for state in system.loop(output=""):
        left = deadline - system.time()
        if left <= 0 or len(state["output"]) > OUTPUT_MAX:
            break
        try:
            data = system.read(fd, timeout=left)
        except SystemCallError:
            break
        if not data:
            return str(state["output"])
        state["output"] += data
    return None
