"""The remote end of the programs that the page's terminal runs: the editors, the pager, kubectl, ssh and scp.

The process opens a channel to the client of its session, sends its command line, and then makes the system calls that
the client asks for. Each message is one line of JSON with byte strings. A request is `[number, operation, *arguments]`.
Unless the number is 0, the response is `[number, errno, result]`.
"""

from collections.abc import Callable
from contextlib import suppress
from typing import Any

import orjson

from core.linux.kernel.calls import System
from core.linux.kernel.calls.descriptors import FIRST_FREE, STDIN, STDOUT
from core.linux.kernel.calls.processes import NOT_SIMULATED
from core.linux.kernel.encoding import from_bytes, is_byte_string, to_bytes
from core.linux.kernel.errors import Errno, HostCallError, SystemCallError
from core.linux.kernel.inodes import DIRECTORY, FILE
from core.linux.kernel.state import Json
from core.linux.programs.assumptions import report
from core.linux.programs.files import cat

CHANNEL = FIRST_FREE
NO_EDITOR = (
    "{name} works only in the page's terminal, after ssh or kubectl exec -it. "
    "Here, use sed -i, cat > FILE or kubectl cp."
)
NO_HISTORY = "{name} works only in the page's terminal"
NO_CLIENT = "on a node, {name} works only after ssh NODE in the page's terminal. Here, exit and run it outside."
NEW_FILE = 0o666  # permissions, before the umask
EDITORS = ("vi", "vim", "nano")


def main(system: System) -> int:
    """Let the client of the process's session run it."""
    if not _open_channel(system):
        message = NO_EDITOR if system.name in EDITORS else NO_HISTORY if system.name == "history" else NO_CLIENT
        report(system, message.format(name=system.name))
        return NOT_SIMULATED
    return _serve(system, CHANNEL, CHANNEL)


def pager(system: System) -> int | None:
    """Page in the page's terminal. Anywhere else, copy the text."""
    if system.isatty(STDOUT) and _open_channel(system):
        return _serve(system, CHANNEL, CHANNEL)
    return cat.pager(system)


def _open_channel(system: System) -> bool:
    try:
        return bool(system.host_call("ssh/channel", fd=CHANNEL))
    except HostCallError:
        return False


def file_server(system: System) -> int:
    """Serve scp on standard input and output. A node's image has no file with this program."""
    return _serve(system, STDIN, STDOUT)


def _serve(system: System, requests: int, responses: int) -> int:
    def send(message: Json) -> None:
        system.write(from_bytes(orjson.dumps(message)) + "\n", responses)

    send([system.argv, dict(system.env), system.getcwd(), system.isatty(STDIN), system.isatty(STDOUT)])
    for state in system.loop(reader=0):
        if state["reader"] and requests not in system.poll([requests, STDIN]):
            send([state["reader"], 0, system.read()])
            state["reader"] = 0
            continue
        if (request := _receive(system, requests)) is None:
            break
        number, operation, *arguments = request
        if operation == "exit":
            return int(arguments[0])
        if operation == "read" and system.describe(STDIN):
            state["reader"] = number
            continue
        try:
            response = [number, 0, OPERATIONS[operation](system, *arguments)]
        except SystemCallError as error:
            response = [number, error.errno, None]
        if number:
            send(response)
    return 1


def locate(system: System, path: str) -> list[str]:
    """Return the real path, and the kind of what is there."""
    return [real := system.realpath(path), system.kind_of(real)]


def make_directories(system: System, path: str) -> None:
    """Create a directory and its parents, unless it exists."""
    names = path.split("/")
    for directory in filter(None, ("/".join(names[: end + 1]) for end in range(len(names)))):
        if system.kind_of(directory) != DIRECTORY:
            system.mkdir(directory)


def replace_content(system: System, path: str, data: str, permissions: int) -> None:
    """Create or overwrite a file. Truncating first would lose the old content if the new one does not fit."""
    if system.kind_of(path) not in ("", FILE, DIRECTORY):
        raise SystemCallError(Errno.EINVAL)
    system.write_file(path, data, "+", permissions & 0o777)
    system.truncate(path, len(data))


def authenticate(system: System, credentials: str) -> Json:
    """Return whom the API server takes the holder of credentials for, or the `error`."""
    try:
        return system.host_call("kubectl/authenticate", credentials=credentials)
    except HostCallError as error:
        return {"error": str(error)}


OPERATIONS: dict[str, Callable[..., Json]] = {
    "read": lambda system: "",
    "write": lambda system, data, fd: system.write(data, fd),
    "read_file": lambda system, path: system.read_file(path),
    "list": lambda system, path: system.listdir(path),
    "stat": lambda system, path: list(system.stat(path)[:2]),
    "remove": lambda system, path: system.unlink(path),
    "locate": locate,
    "spawn": lambda system, line: system.spawn(["sh", "-c", line]),
    "wait": lambda system: list(system.wait()),
    "suspend": lambda system: system.suspend_job(),
    "make_directories": make_directories,
    "replace": replace_content,
    "authenticate": authenticate,
}
"""`read` gets here only if standard input is closed."""


def _receive(system: System, fd: int) -> list[Any] | None:
    line = ""
    while not line.endswith("\n"):
        if not (piece := system.read_line(fd)):
            return None
        line += piece
    with suppress(ValueError):
        match orjson.loads(to_bytes(line)):
            case [int(), "exit", int()] as request:
                return list(request)
            case [int(), str(operation), *arguments] as request if _fits(operation, arguments):
                return list(request)
    return None


def _fits(operation: str, arguments: list[Any]) -> bool:
    """Any process can forge an executable, and so be the client."""
    kinds = {"read": [], "wait": [], "suspend": [], "write": [str, int], "replace": [str, str, int]}.get(
        operation, [str]
    )
    is_bytes = all(is_byte_string(each) for each in arguments if isinstance(each, str))
    return operation in OPERATIONS and list(map(type, arguments)) == kinds and is_bytes
