"""The run queue and the timers from which the engine schedules control loops in virtual time.

A loop with a ready key is in the run queue once, in the order in which it became ready. Timers with the same due time
fire in the order of their creation, so a run is reproducible. If a timer with an owner raises an exception, `on_crash`
is called with that owner, and the other timers still fire.
"""

import heapq
from collections import OrderedDict
from collections.abc import Callable, Hashable

"""The owner of keys and timers: a `Reconciler`, or any hashable value in a test."""


def next_multiple(now: float, period: float) -> float:
    """Return the first multiple of `period` that is later than `now`."""
    return (now // period + 1) * period


class Agenda[Loop: Hashable]:
    """A FIFO queue of the control loops that are ready to run, and a heap of timers in virtual seconds."""

    def __init__(self, now: float) -> None:
        self.now = now
        self.on_crash: Callable[[Loop, Exception], None] | None = None
        self._ready: OrderedDict[Loop, float] = OrderedDict()  # loop → when it became ready
        self._timers: list[tuple[float, int, Callable[[], None], Loop | None]] = []
        self._count = 0

    @property
    def ready_count(self) -> int:
        """The number of control loops that are ready to run."""
        return len(self._ready)

    @property
    def waiting_since(self) -> float:
        """The time at which the longest-waiting control loop became ready, or the current time if none is ready."""
        return min(self._ready.values(), default=self.now)

    def mark_ready(self, loop: Loop) -> None:
        """Add a control loop to the run queue. A loop that is already in it keeps its position."""
        self._ready.setdefault(loop, self.now)

    def skip(self) -> None:
        """Move the first control loop to the end of the run queue without running it."""
        self._ready.move_to_end(next(iter(self._ready)))

    def take(self) -> Loop:
        """Remove the first control loop from the run queue, and return it."""
        return self._ready.popitem(last=False)[0]

    def at(self, due: float, action: Callable[[], None], owner: Loop | None = None) -> None:
        """Call `action` when virtual time reaches `due`. If it raises an exception, the control loop `owner` fails."""
        self._count += 1
        heapq.heappush(self._timers, (due, self._count, action, owner))

    def every(self, period: float, action: Callable[[], None], phase: float = 0.0) -> None:
        """Call `action` at `phase` seconds after each multiple of `period`, so the times do not depend on the worker."""

        def fire() -> None:
            action()
            self.every(period, action, phase)

        self.at(next_multiple(self.now - phase, period) + phase, fire)

    def next_due(self) -> float | None:
        """Return when the earliest timer is due, or None if there is no timer."""
        return self._timers[0][0] if self._timers else None

    def next_timer(self, is_included: Callable[[Loop], bool]) -> tuple[float, Loop] | None:
        """Return the due time and the owner of the earliest timer whose owner passes `is_included`, or None."""
        owned = (
            (due, count, owner) for due, count, _, owner in self._timers if owner is not None and is_included(owner)
        )
        found = min(owned, key=lambda timer: timer[:2], default=None)
        return found and (found[0], found[2])

    def advance(self, now: float) -> None:
        """Advance virtual time to `now`, and fire all timers that are due, in order."""
        self.now = max(self.now, now)
        while self._timers and self._timers[0][0] <= self.now:
            _, _, action, owner = heapq.heappop(self._timers)
            try:
                action()
            except Exception as error:
                if owner is None:
                    raise
                self.crash(owner, error)

    def crash(self, owner: Loop, error: Exception) -> None:
        """Pass an exception from a control loop's handler or timer to `on_crash`, or raise it if that is not set."""
        if self.on_crash is None:
            raise error
        self.on_crash(owner, error)
