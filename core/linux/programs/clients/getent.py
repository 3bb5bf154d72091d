"""getent: looks up hosts, users and groups as the C library does."""

from contextlib import suppress

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.clients.urls import read_input
from core.linux.programs.dns_messages import is_address
from core.linux.programs.options import parse
from core.linux.programs.resolver import Host, find_host, find_name, read_hosts

NOT_FOUND = 2


def main(system: System) -> int:
    """Print the entry of each key, or all entries."""
    operands = parse(system, "").operands
    if not operands:
        system.print("getent: wrong number of arguments", 2)
        return 1
    database, *keys = operands
    if database not in ("hosts", "ahosts", "ahostsv4", "passwd", "group"):
        system.not_simulated(f"the database {database} of getent")
    for state in system.loop(index=0, status=0):
        key = keys[state["index"]] if keys else None
        text = _accounts(system, database, key) if database in ("passwd", "group") else _hosts(system, database, key)
        system.write(text)
        state["index"], state["status"] = state["index"] + 1, state["status"] if text else NOT_FOUND
        if state["index"] >= len(keys):
            break
    return int(state["status"])


def _accounts(system: System, database: str, key: str | None) -> str:
    lines = list(filter(None, (read_input(system, f"/etc/{database}") or "").split("\n")))
    system.work(len(lines) // 16)
    found = lines if key is None else [line for line in lines if key in line.split(":")[:3:2]][:1]
    return "".join(f"{line}\n" for line in found)


def _hosts(system: System, database: str, key: str | None) -> str:
    hosts: list[Host] = read_hosts(system) if key is None else []
    if key is not None:
        with suppress(SystemCallError):
            found = find_name(system, key) if is_address(key) and database == "hosts" else find_host(system, key)
            hosts = [found] if found else []
    if database == "hosts":
        rows = [(address, " ".join([each.name, *each.aliases])) for each in hosts for address in each.addresses]
    else:
        rows = [
            (address, f"{kind:6} {each.name if (address, kind) == (each.addresses[0], 'STREAM') else ''}")
            for each in hosts
            for address in each.addresses
            for kind in ("STREAM", "DGRAM", "RAW")
        ]
    return "".join(f"{address:15} {text}\n" for address, text in rows)
