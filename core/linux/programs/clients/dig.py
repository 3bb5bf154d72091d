"""dig: asks a name server one question, and prints the response by section. It searches only with `+search`."""

import time
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from core.linux.kernel.calls import System
from core.linux.kernel.interfaces import TCP, UDP
from core.linux.programs.clients.connecting import number
from core.linux.programs.clients.queries import TIMEOUT, TRIES, TYPES, query, question_of, server_of
from core.linux.programs.dns_messages import PORT, SERVFAIL, Record, Response
from core.linux.programs.options import fail, parse
from core.linux.programs.resolver import read_config

SECTIONS = ("cmd", "comments", "question", "answer", "authority", "additional", "stats")
NO_REPLY, TRIES_MAX = 9, 10


@dataclass(slots=True)
class Command:
    """`flags` are the `+` options that are on, and `numbers` those that have a value."""

    name: str = ""
    type: str = ""
    server: str = ""
    flags: set[str] = field(default_factory=lambda: set(SECTIONS))
    numbers: dict[str, float] = field(default_factory=dict)


def main(system: System) -> int:
    """The exit status is 0 for any response, also for NXDOMAIN."""
    command, config = _parse(system), read_config(system)
    flags, numbers = command.flags, command.numbers
    name, type = question_of(system, command.name, command.type)
    server = server_of(system, config, command.server)
    names = config.names_tried(name) if "search" in flags else [name.removesuffix(".")]
    tries = int(min(max(numbers.get("tries", numbers.get("retry", TRIES - 1) + 1), 1), TRIES_MAX))
    timeout, protocol = max(numbers.get("time", numbers.get("timeout", TIMEOUT)), 1), TCP if "tcp" in flags else UDP
    if (found := query(system, server, type, names, timeout=timeout, tries=tries, protocol=protocol)) is None:
        return NO_REPLY
    asked, response = found
    if "short" in flags:
        system.write("".join(f"{record.data}\n" for record in response.answers))
        return 0
    if "cmd" in flags:
        system.print(f"\n; <<>> DiG 9.18 (simulated by cluster-viz) <<>> {' '.join(system.argv[1:])}")
        system.print(";; global options: +cmd")
    identifier = system.random().getrandbits(16) if "comments" in flags else 0
    system.write("".join(_sections(flags, asked, type, response, identifier)))
    if "stats" in flags:
        now = time.strftime("%a %b %d %H:%M:%S UTC %Y", time.gmtime(system.time()))
        where = f"{server}#{PORT}({command.server or server}) ({protocol.upper()})"
        system.print(f";; Query time: 0 msec\n;; SERVER: {where}\n;; WHEN: {now}\n")
    return 0


def _parse(system: System) -> Command:
    options = parse(system, "4t:x:q:")
    command = Command(options.get("x") or options.get("q"), "PTR" if "x" in options else options.get("t"))
    for word in options.operands:
        if word.startswith("@"):
            command.server = word[1:]
        elif word.startswith("+"):
            _set_flag(system, command, word)
        elif word.upper() in (*TYPES, "ANY", "AXFR"):
            command.type = word
        elif command.name and word.upper() != "IN":
            system.not_simulated("more than one query in dig")
        elif word.upper() != "IN":
            command.name = word
    if not command.name:
        system.not_simulated("a query for the root name servers")
    command.type = command.type or "A"
    return command


def _set_flag(system: System, command: Command, word: str) -> None:
    name, has_value, text = word[1:].partition("=")
    flag = name.removeprefix("no")
    if has_value and name in ("time", "timeout", "tries", "retry"):
        if (value := number(text)) is None:
            fail(system, f"invalid {name} '{text}': not a valid number")
        command.numbers[name] = value
    elif not has_value and flag in (*SECTIONS, "all", "short", "search", "tcp"):
        changed = set(SECTIONS) if flag == "all" else {flag}
        command.flags = command.flags | changed if flag == name else command.flags - changed
    else:
        system.not_simulated(f"the option {word} of dig")


def _sections(flags: set[str], name: str, type: str, response: Response, identifier: int) -> Iterator[str]:
    parts = {"answer": response.answers, "authority": response.authority, "additional": response.additional}
    if has_comments := "comments" in flags:
        counts = ", ".join(f"{title.upper()}: {len(records)}" for title, records in parts.items())
        yield f";; Got answer:\n;; ->>HEADER<<- opcode: QUERY, status: {response.code}, id: {identifier}\n"
        yield f";; flags: qr{' aa' * (response.code != SERVFAIL)} rd; QUERY: 1, {counts}\n\n"
    texts = {"question": f";{name}.\tIN\t{type}\n"} | {title: _zone(records) for title, records in parts.items()}
    for title, text in texts.items():
        if text and title in flags:
            yield f";; {title.upper()} SECTION:\n{text}\n" if has_comments else text


def _zone(records: Iterable[Record]) -> str:
    return "".join(f"{each.name}.\t{each.ttl}\tIN\t{each.type}\t{each.data}\n" for each in records)
