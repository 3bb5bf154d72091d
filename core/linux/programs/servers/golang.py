"""How programs that are written in Go read their flags, log, listen and stop."""

from collections.abc import Mapping, Sequence
from typing import Any, NoReturn

from core.lib.kube.go.duration import is_duration, parse_duration
from core.lib.kube.go.flags import BOOL, DURATION, INT, STRING, STRINGS, Flag, FlagError, FlagSet, Syntax, UnknownFlag
from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.interfaces import TCP
from core.linux.programs.servers.lifecycle import address_of, format_time, log, port_of

Flags = dict[str, Any]
KILLED = 2  # the status of a Go program that gets an unhandled SIGTERM as PID 1
KINDS = {bool: BOOL, int: INT, float: DURATION, str: STRING, list: STRINGS}
NUMBER_MAX = 10**9  # a larger count or number of seconds acts as this one


def parse_flags(
    system: System,
    defaults: Mapping[str, Any],
    arguments: Sequence[str] | None = None,
    *,
    syntax: Syntax = Syntax.FLAG,
    operands: int = 0,
) -> Flags:
    """Return the flags, each with the type of its default, and the operands under `""`.

    A float is a duration, and `name/n` has a short name. The real program may have more flags, so an unknown one is
    reported as not simulated.
    """
    flags: Flags = {}
    declared = {}
    for names, default in defaults.items():
        name, _, short = names.partition("/")
        flags[name], declared[name] = default, Flag(KINDS[type(default)], short=short)
    try:
        parsed = FlagSet(syntax, declared).parse(system.argv[1:] if arguments is None else arguments)
    except UnknownFlag as error:
        system.not_simulated(f"the argument {error.word} of {system.name}")
    except FlagError as error:
        log(system, f"Error: {error}" if syntax is Syntax.PFLAG else str(error))
        system.exit(2)
    if len(parsed.operands) > operands:
        system.not_simulated(f"the argument {parsed.operands[operands]} of {system.name}")
    flags |= {name: _converted(text, declared[name].kind) for name, text in parsed.values.items()}
    return flags | {"": parsed.operands}


def seconds_of(text: str) -> float:
    """Return how long Go sleeps for a duration such as `1m30s`: not at all if it is negative or invalid."""
    return max(parse_duration(text), 0.0) if is_duration(text) else 0.0


def say(system: System, message: str, fd: int = 2) -> None:
    """Log as the package `log` does."""
    log(system, f"{format_time(system.time(), '%Y/%m/%d %H:%M:%S')} {message}", fd)


def fatal(system: System, message: str) -> NoReturn:
    """Log and end."""
    say(system, message)
    system.exit(1)


def listen(system: System, where: str | int, handler: str, protocol: str = TCP, *, tls: bool = False) -> None:
    """Listen on a port or on `host:port`, or end the process."""
    host, _, port = str(where).rpartition(":")
    if not port_of(port):
        fatal(system, f"listen {protocol}: address {port}: invalid port")
    try:
        system.listen(int(port), handler, address=address_of(host), protocol=protocol, tls=tls)
    except SystemCallError as error:
        fatal(system, f"listen {protocol} {host}:{port}: bind: {str(error).lower()}")


def _converted(text: str, kind: str) -> Any:
    if kind == BOOL:
        return text == "true"
    if kind == INT:
        return min(max(int(text), -1), NUMBER_MAX)
    if kind == STRINGS:
        return list(filter(None, text.split(",")))
    return seconds_of(text) if kind == DURATION else text
