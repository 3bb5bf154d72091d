"""What nslookup, host and dig share: they ask a name server directly, and do not read /etc/hosts."""

from collections.abc import Sequence

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.interfaces import UDP
from core.linux.programs.clients.connecting import look_up
from core.linux.programs.dns_messages import NOERROR, PORT, Response, is_address, reverse_name
from core.linux.programs.options import fail
from core.linux.programs.resolver import Config, ask, explain_failure, is_name, lookup_counter

TYPES = ("A", "AAAA", "CNAME", "SRV", "PTR", "TXT", "MX", "NS", "SOA")
TIMEOUT, TRIES = 5.0, 3


def question_of(system: System, name: str, type: str) -> tuple[str, str]:
    """Return the name and the type to ask for. An address without a type is a reverse lookup."""
    if type and type.upper() not in TYPES:
        system.not_simulated(f"the DNS record type {type}")
    if not is_name(name):
        fail(system, f"'{name}' is not a legal name")
    if is_address(name) and type.upper() in ("", "PTR"):
        return f"{reverse_name(name)}.", "PTR"
    return name, type.upper() or "A"


def server_of(system: System, config: Config, given: str) -> str:
    """Return the address of the server that the user named, or else of the first in /etc/resolv.conf."""
    addresses = look_up(system, given)[0] if given else config.servers
    if not addresses:
        fail(system, f"couldn't get address for '{given}': not found")
    return addresses[0]


def query(
    system: System,
    server: str,
    type: str,
    names: Sequence[str],
    *,
    timeout: float = TIMEOUT,
    tries: int = TRIES,
    protocol: str = UDP,
) -> tuple[str, Response] | None:
    """Ask as BIND's tools do. Return the first name that exists or else the last, or None if the server is silent."""
    count = lookup_counter(system, min(names, key=len), names)
    for _ in range(tries):
        try:
            responses = ask(system, server, [(type, name) for name in names], timeout, protocol)
        except SystemCallError as error:
            why = "timed out" if error.errno == Errno.ETIMEDOUT else str(error).lower()
            system.print(f";; communications error to {server}#{PORT}: {why}")
            continue
        if type == "A":
            count(responses)
        elif all(each.code != NOERROR for each in responses):
            system.report_unexplained(server)
        pairs = list(zip(names, responses, strict=True))
        found = next((each for each in pairs if each[1].code == NOERROR), pairs[-1])
        explain_failure(system, [found[1]])
        return found
    count(())
    system.print(";; no servers could be reached\n")
    return None
