"""redis-cli: sends the command of its arguments, or each line of its input."""

from contextlib import suppress

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.clients.connecting import NO_NAME_SERVER, NO_SUCH_NAME
from core.linux.programs.options import Options, parse
from core.linux.programs.resolver import resolve
from core.linux.programs.servers.lifecycle import port_of
from core.linux.programs.servers.redis.protocol import RedisError, Reply, Status, call, split_words

LONG = {"pass": "a:", "user": "user:", **{name: name for name in ("raw", "no-raw", "no-auth-warning", "scan")}}
UNSAFE = "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe."
ESCAPES = {code: f"\\x{code:02x}" for code in (*range(32), *range(127, 256))} | {
    10: "\\n",
    13: "\\r",
    34: '\\"',
    92: "\\\\",
}


def main(system: System) -> int:
    """An error reply is not a failure, unless -e is given."""
    options = parse(system, "h:p:a:n:ex", LONG, permute=False)
    host, port = options.get("h", "127.0.0.1"), port_of(options.get("p", "6379"))
    if "a" in options and "no-auth-warning" not in options:
        system.print(UNSAFE, 2)
    try:
        fd = connect(system, host, port)
    except RedisError as error:
        system.print(f"Could not connect to Redis at {host}:{port}: {error}", 2)
        return 1
    try:
        password = options.get("a", system.env.get("REDISCLI_AUTH", ""))
        if password and isinstance(reply := call(system, fd, ["auth", *options.all("user"), password]), RedisError):
            system.print(f"AUTH failed: {reply}", 2)
        if "n" in options and isinstance(reply := call(system, fd, ["select", options.get("n")]), RedisError):
            system.print(f"SELECT {options.get('n')} failed: {reply}", 2)
        words = ["keys", "*"] if "scan" in options else options.operands
        if words:
            return _send(system, fd, options, [*words, system.read_all()] if "x" in options else words)
        return _converse(system, fd, options, f"{host}:{port}> " * system.isatty(0))
    except (RedisError, SystemCallError) as error:
        system.print(f"Error: {error}", 2)
        return 1


def connect(system: System, host: str, port: int, timeout: float | None = None) -> int:
    """Return a connection. Raises RedisError with the reason."""
    system.note_destination(host, port)
    addresses = None
    with suppress(SystemCallError):
        addresses = resolve(system, host)
    if not addresses:
        raise RedisError(NO_NAME_SERVER if addresses is None else NO_SUCH_NAME)
    try:
        return system.connect(addresses[0], port, timeout=timeout)
    except SystemCallError as error:
        raise RedisError(str(error)) from None


def _converse(system: System, fd: int, options: Options, prompt: str) -> int:
    for _ in system.loop():
        system.write(prompt)
        if not (line := system.read_line()):
            break
        try:
            words = split_words(line.rstrip("\r\n"))
        except RedisError:
            system.print("Invalid argument(s)")
            continue
        if words and words[0].lower() in ("exit", "quit"):
            break
        if words and _send(system, fd, options, words):
            return 1
    return 0


def _send(system: System, fd: int, options: Options, words: list[str]) -> int:
    try:
        reply = call(system, fd, words)
    except RedisError:
        if words[0].lower() == "shutdown":
            return 0
        raise
    if isinstance(reply, RedisError) and "e" in options:
        system.print(str(reply), 2)
        return 1
    is_raw = "raw" in options or words[0].lower() == "info" or not ("no-raw" in options or system.isatty(1))
    system.print(_raw(reply) if is_raw else _readable(reply))
    return 0


def _raw(reply: Reply) -> str:
    if isinstance(reply, list):
        return "\n".join(map(_raw, reply))
    return f"{reply}\n" if isinstance(reply, RedisError) else "" if reply is None else str(reply)


def _readable(reply: Reply) -> str:
    if isinstance(reply, list):
        width = len(str(len(reply)))
        items = (_readable(each).replace("\n", "\n" + " " * (width + 2)) for each in reply)
        return "\n".join(f"{number:{width}}) {item}" for number, item in enumerate(items, 1)) or "(empty array)"
    if isinstance(reply, str):
        return reply if isinstance(reply, Status) else f'"{reply.translate(ESCAPES)}"'
    return "(nil)" if reply is None else f"({'error' if isinstance(reply, RedisError) else 'integer'}) {reply}"
