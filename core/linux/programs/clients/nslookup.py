"""nslookup in three forms (BIND, BusyBox, and BusyBox before 1.29), and BIND's host."""

import re
from collections.abc import Iterator
from contextlib import suppress

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.clients.connecting import has_network_tools, look_up
from core.linux.programs.clients.queries import TIMEOUT, query, question_of, server_of
from core.linux.programs.dns_messages import NOERROR, NXDOMAIN, PORT, Response
from core.linux.programs.options import fail, parse
from core.linux.programs.resolver import ask, explain_failure, find_name, lookup_counter, read_config

OLD_BUSYBOX = re.compile(r"/busybox:1\.2[0-8]\b|/busyboxplus\b")
LABELS = {"CNAME": "canonical name", "SRV": "service", "PTR": "name"}
PHRASES = {"A": "has address", "CNAME": "is an alias for", "PTR": "domain name pointer"}


def nslookup(system: System) -> int:
    """Look up one name."""
    type, operands = "", []
    for word in system.argv[1:]:
        option, _, value = word.partition("=")
        if option in ("-type", "-q", "-query", "-querytype", "-ty"):
            type = value
        elif word.startswith("-"):
            system.not_simulated(f"the option {word} of nslookup")
        else:
            operands.append(word)
    if not 0 < len(operands) < 3:
        if has_network_tools(system):
            system.not_simulated("the interactive mode of nslookup")
        system.print("Usage: nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]", 2)
        return 1
    config, given = read_config(system), "".join(operands[1:])
    name, asked = question_of(system, operands[0], type)
    server = server_of(system, config, given)
    if OLD_BUSYBOX.search(system.spec.image):
        if type or server != config.servers[0]:
            system.not_simulated("a query type or another server for the nslookup of this BusyBox")
        return _old_applet(system, server, operands[0])
    if not has_network_tools(system):
        searched = [] if "." in name else [f"{name}.{domain}" for domain in config.searches]
        return _applet(system, server, asked, name, searched or [name.removesuffix(".")])
    if (found := query(system, server, asked, config.names_tried(name))) is None:
        return 1
    system.print(f"Server:\t\t{given or server}\nAddress:\t{server}#{PORT}\n")
    system.print("".join(_lines(*found)))
    return int(found[1].code != NOERROR)


def host(system: System) -> int:
    """Look up one name, and print a sentence for each record."""
    options = parse(system, "4t:")
    if not 0 < len(options.operands) < 3:
        system.print("Usage: host [-t type] name [server]", 2)
        return 1
    config = read_config(system)
    name, type = question_of(system, options.operands[0], options.get("t"))
    server = server_of(system, config, given := "".join(options.operands[1:]))
    if (found := query(system, server, type, config.names_tried(name), tries=2)) is None:
        return 1
    system.write(f"Using domain server:\nName: {given}\nAddress: {server}#{PORT}\nAliases: \n\n" * bool(given))
    asked, response = found
    if response.code != NOERROR:
        system.print(f"Host {name} not found: {3 if response.code == NXDOMAIN else 2}({response.code})")
        return 1
    lines = (
        f"{each.name} {PHRASES.get(each.type, f'has {each.type} record')} {each.data}\n" for each in response.answers
    )
    system.write("".join(lines) or f"{asked} has no {type} record\n")
    return 0


def _lines(name: str, response: Response) -> Iterator[str]:
    if response.code != NOERROR:
        yield f"** server can't find {name}: {response.code}\n"
    elif not response.answers:
        yield f"*** Can't find {name}: No answer\n"
    for each in response.answers:
        if each.type == "A":
            yield f"Name:\t{each.name}\nAddress: {each.data}\n"
        else:
            yield f"{each.name}\t{LABELS.get(each.type, each.type)} = {each.data}\n"


def _applet(system: System, server: str, type: str, name: str, names: list[str]) -> int:
    """BusyBox asks for all search domains at once, and fails if any is unknown. It does not search a name with a dot."""
    count = lookup_counter(system, name, names)
    try:
        responses = ask(system, server, [(type, each) for each in names], TIMEOUT)
    except SystemCallError:
        count(())
        system.print(";; connection timed out; no servers could be reached\n")
        return 1
    if type == "A":
        count(responses)
    elif all(each.code != NOERROR for each in responses):
        system.report_unexplained(server)
    explain_failure(system, responses)
    system.print(f"Server:\t\t{server}\nAddress:\t{server}:{PORT}\n")
    system.write("".join("".join(_lines(*each)) + "\n" for each in zip(names, responses, strict=True)))
    return int(any(response.code != NOERROR for response in responses))


def _old_applet(system: System, server: str, name: str) -> int:
    """This version goes through the C library, and looks up the name of each address."""
    system.print(f"Server:    {server}\nAddress 1: {_with_name(system, server)}\n")
    addresses, _ = look_up(system, name)
    if not addresses:
        fail(system, f"can't resolve '{name}'")
    system.print(f"Name:      {name}")
    for number, address in enumerate(addresses, 1):
        system.print(f"Address {number}: {_with_name(system, address)}")
    return 0


def _with_name(system: System, address: str) -> str:
    with suppress(SystemCallError):
        if found := find_name(system, address):
            return f"{address} {found.name}"
    return address
