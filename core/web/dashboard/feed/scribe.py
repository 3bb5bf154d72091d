"""The writes that open dashboards cause.

They mark a cluster as watched, so that fine events are journaled, and as in use, so that it is not suspended. They also
journal the requests that only read, which have no transaction of their own
(`core.kubernetes.apiserver.processing.trace_buffer`).

A writer has to queue, so a broadcast that wrote would wait behind the rollouts of all clusters. One scribe writes for all.
"""

from collections import deque
from collections.abc import Collection
from contextlib import suppress
from time import monotonic

from core.kubernetes.apiserver.server import ApiServer
from core.models import Cluster
from core.models.refusals import NotWritable
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle.suspension import touch_all

WATCH_EVERY, WATCH_FOR = 5.0, 15.0  # wall seconds
TURN_MAX = 0.04  # wall seconds of journaling reads; the remaining clusters come first in the next turn


class Scribe:
    """Writes for the dashboards of one event loop."""

    def __init__(self) -> None:
        self._marked = monotonic()  # opening a dashboard marks its cluster
        self._due: deque[ApiServer] = deque()

    def is_due(self, watched: Collection[ApiServer]) -> bool:
        """Return whether there is anything to write. This makes no query."""
        return self._is_mark_due or bool(self._due) or any(server.trace_buffer for server in watched)

    def write(self, watched: Collection[ApiServer], attended: Collection[int]) -> float:
        """Write what is due, and return the wall seconds that journaling took.

        `attended` has the clusters with a page in the foreground.
        """
        with suppress(NotWritable):
            if self._is_mark_due:
                self._marked = monotonic()
                with turn():
                    _mark([server.cluster_id for server in watched])
                touch_all(attended)
            self._due = self._due or deque(server for server in watched if server.trace_buffer)
            if self._due:
                return self._journal_reads()
        return 0.0

    @property
    def _is_mark_due(self) -> bool:
        return monotonic() - self._marked > WATCH_EVERY

    def _journal_reads(self) -> float:
        began = monotonic()
        while self._due and monotonic() - began < TURN_MAX:
            with suppress(Cluster.DoesNotExist):
                self._due.popleft().flush_traces()
        return monotonic() - began


def mark_watched(cluster: Cluster) -> None:
    """Somebody begins to look, and the mark has to hold until a scribe renews it."""
    if not cluster.is_watched(WallClock().wall() + WATCH_FOR - WATCH_EVERY):
        with suppress(NotWritable), turn():
            _mark([cluster.pk])


def _mark(cluster_ids: Collection[int]) -> None:
    Cluster.note(cluster_ids, watched_until=WallClock().wall() + WATCH_FOR)
