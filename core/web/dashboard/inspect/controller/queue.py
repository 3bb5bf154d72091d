"""The queue of a control loop, as it stood when its process noted it last: in words, and as the panel draws it."""

from dataclasses import dataclass
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView, Past
from core.journal.events import Depth, QueuedKey, QueuesChanged
from core.kubernetes.client.loopid import ELECTION
from core.lib.language import tr, trc
from core.models import State
from core.simulator.engine.loop.queues import PLACES, RESTING, WAITING
from core.web.dashboard.inspect.replicas import replicas
from core.web.dashboard.templatetags.formatting import lasting


@dataclass(frozen=True, slots=True)
class Queue:
    """It was noted `age` seconds ago, and whenever it changed while somebody looked. `keys`: the first in each place."""

    age: float
    depth: Depth
    keys: tuple[QueuedKey, ...] = ()

    @property
    def places(self) -> list[tuple[int, str]]:
        """How many keys are in each, in the order in which they pass through."""
        _, *counts = self.depth
        words = trc("keys in a queue", "waiting"), tr("processing"), tr("delayed")
        return list(zip(counts, words, strict=True))

    @property
    def more(self) -> int:
        """How many are not listed."""
        return sum(count for count, _ in self.places) - len(self.keys)

    def due(self, key: str) -> float | None:
        """When a key comes back by itself, in virtual seconds."""
        return next((one.due for one in self.keys if (one.key, one.place) == (key, RESTING)), None)


def noted(view: ClusterView, manager: str) -> Past[QueuesChanged] | None:
    """How the queues of a controller manager stood last. None when nobody looked yet, and when it does not run: its queues
    were in its memory."""
    processes = [process for process in replicas(view, manager).processes if process.state != State.STOPPED]
    found = [past for one in processes for past in view.journal(QueuesChanged, most=1, target=one.target)]
    return min(found, key=lambda past: past.age, default=None)


def queue_of(noted: Past[QueuesChanged] | None, loop: str) -> Queue | None:
    """That of one loop; the election has none, for it has a single key."""
    if noted is None or loop == ELECTION:
        return None
    depth = next((one for one in noted.event.depths if one.loop == loop), Depth(loop, 0, 0, 0))
    return Queue(noted.age, depth, tuple(key for key in noted.event.keys if key.loop == loop))


class Row(NamedTuple):
    """A key: how far it has come of the three places, and what it waits for."""

    key: str
    place: int
    state_text: str
    has_failed: bool


def rows(queue: Queue, now: float) -> list[Row]:
    """Those in hand come first, then those whose turn is next."""
    order = sorted(queue.keys, key=lambda one: (one.place == RESTING, one.place == WAITING))
    return [Row(one.key, PLACES.index(one.place), state_text(one, now), one.failures > 0) for one in order]


def state_text(key: QueuedKey, now: float) -> str:
    """What becomes of it next."""
    if key.place != RESTING:
        return tr("waiting in the queue") if key.place == WAITING else tr("processing")
    again = tr("requeued in {span}", span=lasting(key.due - now)) if key.due - now >= 0.001 else tr("requeued now")
    return tr("failed ×{times}, {again}", times=key.failures, again=again) if key.failures else again
