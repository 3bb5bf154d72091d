"""The work queue of a control loop, as client-go's `util/workqueue`: deduplicating, delaying, rate-limited.

- A key added many times before it is handled is handled once.
- A key is never handled by two at a time: added again while it is handled, it is handled again afterwards.
- Keys come out in the order they went in; delayed ones when they are due.
- A failed key comes back after 5 ms, doubling to 1000 s; `forget` ends its bad record.
"""

from collections import deque
from heapq import nsmallest
from itertools import islice
from typing import Any, NamedTuple, Protocol

from core.kubernetes.client.agenda import Agenda
from core.lib.kube.backoff import backoff

BACKOFF_BASE = 0.005  # seconds; client-go DefaultControllerRateLimiter
BACKOFF_MAX = 1000.0


class Queue(Protocol):
    """What a driver needs of a queue: `WorkQueue` is one, the scheduler brings its own."""

    def get(self) -> tuple[str, int] | None:
        """The next key, now being handled, and the revision that asked for it; None when none is ready."""

    def done(self, key: str) -> None:
        """Whoever got the key has handled it, well or not."""

    def forget(self, key: str) -> None:
        """It was handled well: its back-off begins anew."""

    def add_after(self, key: str, delay: float, cause: int = 0) -> None:
        """Ask for the key in `delay` seconds of virtual time; at once for 0."""

    def add_rate_limited(self, key: str, cause: int = 0) -> float:
        """Ask for the key after its back-off, which it answers in seconds."""

    def has_ready(self) -> bool:
        """Whether `get` would answer a key now."""


class DelayedKey(NamedTuple):
    """A key that comes back at `due`: after so many `failures` in a row, or because its loop wants to look again then."""

    due: float
    key: str
    failures: int


class QueueSnapshot(NamedTuple):
    """A queue as it stands: the first keys in each place, and how many there are in each."""

    waiting: tuple[str, ...]
    working: tuple[str, ...]
    resting: tuple[DelayedKey, ...]
    depths: tuple[int, int, int]


EMPTY = QueueSnapshot((), (), (), (0, 0, 0))


class WorkQueue:
    """The keys of `owner`, which stands on the agenda while one is ready."""

    def __init__(self, agenda: Agenda[Any], owner: Any) -> None:
        self.agenda = agenda
        self.owner = owner
        self._order: deque[str] = deque()
        self._dirty: dict[str, int] = {}  # keys that need handling → the revision that asked for it (its cause)
        self._processing: set[str] = set()
        self._failures: dict[str, int] = {}
        self._delayed: dict[str, float] = {}

    def add(self, key: str, cause: int = 0) -> None:
        """Ask for `key` to be handled. `cause` is the revision that made it necessary; the newest one counts."""
        if key in self._dirty:
            self._dirty[key] = max(cause, self._dirty[key])
            return
        self._dirty[key] = cause
        if key not in self._processing:
            self._order.append(key)
            self.agenda.mark_ready(self.owner)

    def add_after(self, key: str, delay: float, cause: int = 0) -> None:
        """Add `key` in `delay` seconds; of several delays the shortest counts."""
        due = self.agenda.now + delay
        if delay <= 0:
            self.add(key, cause)
        elif due < self._delayed.get(key, float("inf")):
            self._delayed[key] = due
            self.agenda.at(due, lambda: self._due(key, due, cause), self.owner)

    def add_rate_limited(self, key: str, cause: int = 0) -> float:
        """Add `key` after its backoff; answers the delay in seconds."""
        failures = self._failures.get(key, 0)
        self._failures[key] = failures + 1
        delay = backoff(BACKOFF_BASE, BACKOFF_MAX, failures + 1)
        self.add_after(key, delay, cause)
        return delay

    def forget(self, key: str) -> None:
        """`key` was handled well: its backoff begins anew."""
        self._failures.pop(key, None)

    def get(self) -> tuple[str, int] | None:
        """The next key and its cause, now being handled; None when nothing is ready. Call `done` afterwards."""
        if not self._order:
            return None
        key = self._order.popleft()
        self._processing.add(key)
        return key, self._dirty.pop(key)

    def done(self, key: str) -> None:
        """`key` is no longer being handled; if it was added meanwhile, it is ready again."""
        self._processing.discard(key)
        if key in self._dirty:
            self._order.append(key)
            self.agenda.mark_ready(self.owner)

    def has_ready(self) -> bool:
        """Whether `get` would answer a key."""
        return bool(self._order)

    def snapshot(self, most: int) -> QueueSnapshot:
        """What is in it, for whoever watches: no more than `most` keys of each place."""
        if not (self._order or self._processing or self._delayed):
            return EMPTY
        soonest = nsmallest(most, [(due, key) for key, due in self._delayed.items()])
        return QueueSnapshot(
            tuple(islice(self._order, most)),
            tuple(sorted(self._processing)[:most]),
            tuple(DelayedKey(due, key, self._failures.get(key, 0)) for due, key in soonest),
            (len(self._order), len(self._processing), len(self._delayed)),
        )

    def _due(self, key: str, due: float, cause: int) -> None:
        if self._delayed.get(key) == due:
            del self._delayed[key]
            self.add(key, cause)
