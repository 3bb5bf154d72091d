"""Records the tunnels of `kubectl port-forward` in the journal, from which the diagram draws them."""

from collections.abc import Callable
from math import inf

from core.journal.events import PortForwarded, Tunnel
from core.journal.reading import newest
from core.lib.kube.streams import PortForward
from core.simulator.engine.streams.kinds import Stream

OPEN, CLOSED, REFUSED = "open", "closed", "refused"
CONNECTIONS_RECORDED = 10  # of one port; after that, one in each interval
INTERVAL = 5.0  # virtual seconds
PORTS_MAX = 4  # of one tunnel, that the journal lists


class TunnelStream(Stream):
    """The connection to the kubelet, which lasts as long as `kubectl port-forward` does."""

    def __init__(self, target: PortForward, now: float, on_end: Callable[[TunnelStream], None]) -> None:
        super().__init__(target.node)
        self.target = target
        self.pod = f"{target.namespace}/{target.pod}"
        self.rows = [
            Tunnel(self.pod, local, port, opened_at=now) for local, port in target.ports[:PORTS_MAX] or [(0, 0)]
        ]
        self.is_refused = False
        self._on_end = on_end

    def _release(self) -> None:
        self._on_end(self)


class Tunnels:
    """The open tunnels of a cluster. Each event lists all of them, so that a reader needs only the newest."""

    def __init__(self, record: Callable[[PortForwarded], None], now: Callable[[], float]) -> None:
        self._record = record
        self._now = now
        self._open: list[TunnelStream] = []
        self._recorded_at = -inf

    def close_earlier(self, cluster_id: int) -> None:
        """Record the end of the tunnels that the journal lists as open. No stream outlasts the host that served it."""
        for entry in newest(cluster_id, [PortForwarded], 1):
            if rows := [row._replace(state=CLOSED) for row in entry.event.tunnels if row.state == OPEN]:
                self._record(PortForwarded("closed", rows[0].pod, tuple(rows)))

    def open(self, target: PortForward) -> Stream:
        """Return the stream of a new tunnel."""
        stream = TunnelStream(target, self._now(), self._close)
        self._open.append(stream)
        self._report("opened", stream)
        return stream

    def count_connection(self, target: PortForward, *, is_refused: bool) -> None:
        """Count a connection to `target.port` for the tunnel that carries it."""
        key = target.uid, target.ports
        stream = next((each for each in self._open if (each.target.uid, each.target.ports) == key), None)
        if stream is None:
            return
        stream.is_refused = is_refused
        index = next((index for index, row in enumerate(stream.rows) if row.port in (0, target.port)), None)
        if index is None:
            return
        row, now = stream.rows[index], self._now()
        stream.rows[index] = row._replace(port=target.port or 0, connections=row.connections + 1, used_at=now)
        if row.connections < CONNECTIONS_RECORDED or now - self._recorded_at >= INTERVAL:
            self._recorded_at = now
            self._report("connected", stream)

    def _close(self, stream: TunnelStream) -> None:
        stream.rows = [row._replace(state=REFUSED if stream.is_refused else CLOSED) for row in stream.rows]
        self._report("closed", stream)
        self._open.remove(stream)

    def _report(self, change: str, stream: TunnelStream) -> None:
        self._record(PortForwarded(change, stream.pod, tuple(row for each in self._open for row in each.rows)))
