"""Adds up in Redis the requests that the web processes and workers have counted for each cluster.

A periodic job sends the new counts every few seconds, so no request waits for Redis. If Redis loses the totals, they start
again at zero, as when a real API server restarts.
"""

import threading
import weakref
from collections import Counter
from dataclasses import dataclass, field
from functools import partial

import orjson

from core.kubernetes.apiserver.counting import SERIES_MAX, Series
from core.kubernetes.apiserver.server import ApiServer
from core.simulator import periodic
from core.simulator.engine.lifecycle.servers import on_server
from core.simulator.processes.shared_state import SharedState, shared

KEPT = 86_400  # wall seconds after a cluster's last request


@dataclass(eq=False)
class Source:
    """The counts of one API server, which outlive it until they are sent."""

    server: weakref.ref[ApiServer]
    key: str
    counted: Counter[Series]
    sent: Counter[Series] = field(default_factory=Counter)


class RequestTotals:
    """This process's part in the totals."""

    def __init__(self, state: SharedState) -> None:
        self._state = state
        self._sources: list[Source] = []
        self._sending = threading.Lock()

    def start(self) -> None:
        """Send the counts regularly from now on."""
        _started.append(self)
        periodic.start("request-totals")

    def include(self, server: ApiServer) -> None:
        """Add a server's requests to its cluster's totals, and have it report those totals."""
        key = f"requests:{server.cluster_id}"
        self._sources.append(Source(weakref.ref(server), key, server.counts.own))
        server.counts.totals = partial(self._read, key)

    def send(self) -> None:
        """Send what is new. While Redis is unavailable, the counts wait."""
        with self._sending:
            for source in tuple(self._sources):
                is_gone, counted = source.server() is None, source.counted.copy()
                new = {orjson.dumps(series): number for series, number in (counted - source.sent).items()}
                if new and self._state.add_counts(source.key, new, KEPT, SERIES_MAX):
                    source.sent = counted
                if is_gone:
                    self._sources.remove(source)

    def _read(self, key: str) -> dict[Series, int]:
        """Return nothing while Redis is unavailable: this process's counts alone would look like a restart."""
        self.send()
        return {tuple(orjson.loads(series)): number for series, number in self._state.counts(key).items()}


_started: list[RequestTotals] = []
_totals: RequestTotals | None = None


def send_all() -> None:
    """Send this process's new counts."""
    for totals in _started:
        totals.send()


def start_sharing(**_: object) -> None:
    """Make this process take part. Call it after any fork; only the first call does something."""
    global _totals
    if _totals is None:
        _totals = RequestTotals(shared())
        on_server(_totals.include)
        _totals.start()


def share_counts(server: ApiServer) -> None:
    """Include the API server of a driver, if this process takes part."""
    if _totals is not None:
        _totals.include(server)
