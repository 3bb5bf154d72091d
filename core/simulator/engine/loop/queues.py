"""Journals the controllers' work queues while a dashboard is open.

A queue exists only in the memory of its driver, so a page cannot read it. Each transaction therefore journals the
queues if they have changed. If a journaled key has moved since, one more transaction reports that, unless the queue has
very many delayed keys.
"""

from collections import defaultdict
from collections.abc import Iterator
from itertools import chain
from math import inf

from core.journal.events import Depth, QueuedKey, QueuesChanged
from core.kubernetes.client import Agenda, Reconciler, WorkQueue
from core.kubernetes.client.loopid import ELECTION
from core.kubernetes.client.workqueue import EMPTY, QueueSnapshot
from core.simulator.engine.loop.units import Units
from core.simulator.engine.notes import Notes

SHOWN = 8  # keys of one queue in one place
WAITING, WORKING, RESTING = PLACES = "waiting", "working", "resting"


class Queues:
    """Journals the contents of the controllers' work queues, so that the dashboard can show them."""

    def __init__(self, agenda: Agenda[Reconciler], units: Units, notes: Notes) -> None:
        self.agenda = agenda
        self.units = units
        self.notes = notes
        self._journaled: dict[str, QueuesChanged] = {}
        self._by_target: dict[str, list[tuple[str, WorkQueue]]] = {}
        self._listed = -1  # `units.changes` when `_by_target` was built
        self._holds_until = inf  # virtual time up to which no journaled queue changes by itself

    @property
    def have_moved(self) -> bool:
        """Whether a work queue has changed in a way that needs its own transaction to reach the dashboard.

        That is the case if a journaled key has moved on, or if a paused component has received keys.
        """
        if not self.notes.is_watched():
            return False
        return (self._holds_until <= self.agenda.now or bool(self.units.paused)) and any(self._changed())

    def record(self) -> None:
        """Record a journal event for each component whose work queues have changed since its last such event."""
        if not self.notes.is_watched():
            return
        for snapshot in self._changed():
            self._journaled[snapshot.target] = snapshot
            self.notes.record(snapshot)
        self._holds_until = min(chain.from_iterable(map(_expiry_times, self._journaled.values())), default=inf)

    def _changed(self) -> Iterator[QueuesChanged]:
        if self._listed != self.units.changes:
            self._listed, self._by_target = self.units.changes, defaultdict(list)
            for loop_id, loop in self.units.loops.items():
                if not loop_id.node and loop_id.loop != ELECTION and isinstance(loop.queue, WorkQueue):
                    self._by_target[loop_id.target].append((loop_id.loop, loop.queue))
        for target, queues in self._by_target.items():
            snapshot = _snapshot_of(target, queues)
            if snapshot != self._journaled.get(target):
                yield snapshot


def _snapshot_of(target: str, queues: list[tuple[str, WorkQueue]]) -> QueuesChanged:
    depths: list[Depth] = []
    keys: list[QueuedKey] = []
    for loop, queue in queues:
        if (look := queue.snapshot(SHOWN)) is not EMPTY:
            depth, shown = _rows(loop, look)
            depths.append(depth)
            keys += shown
    return QueuesChanged(target, tuple(depths), tuple(keys))


def _rows(loop: str, look: QueueSnapshot) -> tuple[Depth, list[QueuedKey]]:
    keys = [QueuedKey(loop, WAITING, key) for key in look.waiting]
    keys += [QueuedKey(loop, WORKING, key) for key in look.working]
    keys += [QueuedKey(loop, RESTING, key, due, failures) for due, key, failures in look.resting]
    return Depth(loop, *look.depths), keys


def _expiry_times(snapshot: QueuesChanged) -> Iterator[float]:
    """Yield, for each work queue in `snapshot`, the virtual time at which it changes by itself: 0 if it has active keys."""
    dues = {key.loop: key.due for key in reversed(snapshot.keys) if key.place == RESTING}
    for depth in snapshot.depths:
        if depth.waiting or depth.working:
            yield 0.0
        elif depth.resting <= SHOWN:
            yield dues[depth.loop]
