"""The journal event for `kubectl port-forward`."""

from dataclasses import dataclass
from typing import NamedTuple

from core.journal.events.base import JournalEvent, each


class Tunnel(NamedTuple):
    """One forwarded port. A kubectl on the user's own computer tells no `local_port`, and its `port` only on use.

    state    `open`, `closed`, or `refused` if it closed because a connection did not reach a server in the Pod
    used_at  the virtual time of the last connection
    opened_at  tells its Pod from a later one with the same name
    """

    pod: str
    local_port: int = 0
    port: int = 0
    state: str = "open"
    connections: int = 0
    used_at: float = 0.0
    opened_at: float = 0.0


@dataclass(frozen=True, slots=True)
class PortForwarded(JournalEvent):
    """A tunnel of `kubectl port-forward` to `pod` has changed. `change` is `opened`, `connected` or `closed`. `tunnels`
    has a row for each port of the open tunnels, and of the one that has just closed: Pod, local port, the Pod's port,
    state (`open`, `closed` or `refused`), number of connections, and the virtual times of the last one and of the
    tunnel's start. An unknown port is 0. After a port's first ten connections, the journal gets at most one every
    five seconds. The event log does not show these entries."""

    kind = "portforward"
    change: str
    pod: str
    tunnels: tuple[Tunnel, ...] = each(lambda row: Tunnel(*row))
