"""Writes and reads the details of what stopped a call."""

from collections.abc import Iterable

from core.lib.impairments import IMPAIRMENTS
from core.lib.impairments.links import Active
from core.linux.network.topology import Server

IMPAIRMENTS_MAX = 3  # that one call names


def impairment_detail(faults: Iterable[Active]) -> str:
    """Return a line for each impairment, with its kind, target, peer and amount."""
    lines = (f"{each.kind} {each.target} {each.peer} {each.amount}" for each in faults if each.kind in IMPAIRMENTS)
    return "\n".join(list(dict.fromkeys(lines))[:IMPAIRMENTS_MAX])


def impairments_in(detail: str) -> list[Active]:
    """Return the impairments that `impairment_detail` has written."""
    rows = (line.split(" ") for line in detail.split("\n"))
    return [Active(row[0], row[1], row[2], _amount(row[3])) for row in rows if len(row) == 4]


def ports_detail(server: Server) -> str:
    """Return the ports of a built-in server in the form `80/TCP, 443/TCP`."""
    ports = sorted((port, protocol) for protocol, port in server.ports)
    return ", ".join(f"{port}/{protocol.upper()}" for port, protocol in ports)


def _amount(text: str) -> float:
    try:
        return float(text)
    except ValueError:  # an imported journal can hold any text
        return 0.0
