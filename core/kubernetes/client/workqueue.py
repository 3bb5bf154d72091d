"""The work queue of a control loop, which deduplicates, delays and rate-limits keys.

- A key that is added many times before it is processed is processed once.
- A key that is added while it is being processed is processed again afterward, never concurrently.
- Keys leave in FIFO order, and delayed keys join when they are due.
- A failed key is retried after 5 ms, doubling up to 1000 s, until `forget` resets its backoff.

Upstream: client-go `util/workqueue`. Ours never blocks, and has no overall rate limit. Each key carries its cause: the
revision of the change that enqueued it.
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
    """The interface of a control loop's queue, which `WorkQueue` and the scheduling queue implement."""

    def get(self) -> tuple[str, int] | None:
        """Start processing the next key. Return it with the revision that enqueued it, or None if no key is ready."""

    def done(self, key: str) -> None:
        """Mark a key as no longer being processed, whether or not processing succeeded."""

    def forget(self, key: str) -> None:
        """Reset the backoff of a key after it was processed successfully."""

    def add_after(self, key: str, delay: float, cause: int = 0) -> None:
        """Enqueue a key after `delay` virtual seconds."""

    def add_rate_limited(self, key: str, cause: int = 0) -> float:
        """Enqueue a key after its backoff, and return that delay in seconds."""

    def has_ready(self) -> bool:
        """Return whether a key is ready to be processed."""


class DelayedKey(NamedTuple):
    """A key that will be enqueued at `due`, with its number of consecutive failures (0 for a plain requeue)."""

    due: float
    key: str
    failures: int


class QueueSnapshot(NamedTuple):
    """The first ready, in-progress and delayed keys of a work queue, and the total number in each state."""

    waiting: tuple[str, ...]
    working: tuple[str, ...]
    resting: tuple[DelayedKey, ...]
    depths: tuple[int, int, int]


EMPTY = QueueSnapshot((), (), (), (0, 0, 0))


class WorkQueue:
    """A rate-limited work queue. While it has a ready key, the control loop `owner` is scheduled to run."""

    def __init__(self, agenda: Agenda[Any], owner: Any) -> None:
        self.agenda = agenda
        self.owner = owner
        self._order: deque[str] = deque()
        self._dirty: dict[str, int] = {}  # keys that need handling → the revision that asked for it (its cause)
        self._processing: set[str] = set()
        self._failures: dict[str, int] = {}
        self._delayed: dict[str, float] = {}

    def add(self, key: str, cause: int = 0) -> None:
        """Enqueue a key unless it is already waiting. `cause` is the triggering revision, and the newest one is kept."""
        if key in self._dirty:
            self._dirty[key] = max(cause, self._dirty[key])
            return
        self._dirty[key] = cause
        if key not in self._processing:
            self._order.append(key)
            self.agenda.mark_ready(self.owner)

    def add_after(self, key: str, delay: float, cause: int = 0) -> None:
        """Enqueue a key after `delay` seconds. If it is already delayed, the earlier time applies."""
        due = self.agenda.now + delay
        if delay <= 0:
            self.add(key, cause)
        elif due < self._delayed.get(key, float("inf")):
            self._delayed[key] = due
            self.agenda.at(due, lambda: self._due(key, due, cause), self.owner)

    def add_rate_limited(self, key: str, cause: int = 0) -> float:
        """Count a failure, enqueue the key after its exponential backoff, and return that delay in seconds."""
        failures = self._failures.get(key, 0)
        self._failures[key] = failures + 1
        delay = backoff(BACKOFF_BASE, BACKOFF_MAX, failures + 1)
        self.add_after(key, delay, cause)
        return delay

    def forget(self, key: str) -> None:
        """Reset the backoff of a key after it was processed successfully."""
        self._failures.pop(key, None)

    def get(self) -> tuple[str, int] | None:
        """Return the next key and the revision that enqueued it, or None if none is ready. Call `done` afterward."""
        if not self._order:
            return None
        key = self._order.popleft()
        self._processing.add(key)
        return key, self._dirty.pop(key)

    def done(self, key: str) -> None:
        """Mark a key as processed, and enqueue it again if it was added in the meantime."""
        self._processing.discard(key)
        if key in self._dirty:
            self._order.append(key)
            self.agenda.mark_ready(self.owner)

    def has_ready(self) -> bool:
        """Return whether a key is ready to be processed."""
        return bool(self._order)

    def snapshot(self, most: int) -> QueueSnapshot:
        """Return the queue's contents for the dashboard, with up to `most` keys in each state."""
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
