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
    """Those of one host. `has_any`: whether it drives controllers; who drives a thousand kubelets need not look for them."""

    def __init__(self, agenda: Agenda[Reconciler], units: Units, notes: Notes) -> None:
        self.agenda = agenda
        self.units = units
        self.notes = notes
        self._told: dict[str, QueuesChanged] = {}
        self._by_target: dict[str, list[tuple[str, WorkQueue]]] = {}
        self._listed = -1  # `units.changes` when `_by_target` was built
        self._holds_until = inf  # virtual time up to which nothing of it can have changed by itself

    @property
    def have_moved(self) -> bool:
        """Whether keys that were told of are somewhere else by now, or some came to a process that rests: then nobody else
        has a reason for a section."""
        if not self.notes.is_watched():
            return False
        return (self._holds_until <= self.agenda.now or bool(self.units.paused)) and any(self._news())

    def note(self) -> None:
        """Have those journaled that are not as they were told."""
        if not self.notes.is_watched():
            return
        for stood in self._news():
            self._told[stood.target] = stood
            self.notes.record(stood)
        self._holds_until = min(chain.from_iterable(map(_ends, self._told.values())), default=inf)

    def _news(self) -> Iterator[QueuesChanged]:
        if self._listed != self.units.changes:
            self._listed, self._by_target = self.units.changes, defaultdict(list)
            for loop_id, loop in self.units.loops.items():
                if not loop_id.node and loop_id.loop != ELECTION and isinstance(loop.queue, WorkQueue):
                    self._by_target[loop_id.target].append((loop_id.loop, loop.queue))
        for target, queues in self._by_target.items():
            stood = _standing(target, queues)
            if stood != self._told.get(target):
                yield stood


def _standing(target: str, queues: list[tuple[str, WorkQueue]]) -> QueuesChanged:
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


def _ends(stood: QueuesChanged) -> Iterator[float]:
    """When each queue may be another: at once for what is under way."""
    dues = {key.loop: key.due for key in reversed(stood.keys) if key.place == RESTING}
    for depth in stood.depths:
        if depth.waiting or depth.working:
            yield 0.0
        elif depth.resting <= SHOWN:
            yield dues[depth.loop]
