"""What is ready now and what is due later: the one list a driver works from.

A loop that has a ready key stands once in line, in the order it became ready; a timer is a moment in virtual time and a
function to call then. Ties keep the order they were made in, so a run repeats exactly. A timer that names its owner may
raise without stopping the others: `on_crash` is told whose it was.
"""

import heapq
from collections import OrderedDict
from collections.abc import Callable, Hashable
from typing import Generic, TypeVar

Loop = TypeVar("Loop", bound=Hashable)
"""Who has keys and timers: a `Reconciler`; in a test of a queue, any name will do."""


def next_multiple(now: float, period: float) -> float:
    """The next moment after `now` at which something happens that happens every `period` seconds."""
    return (now // period + 1) * period


class Agenda(Generic[Loop]):
    """Loops that have something to do, first come first served, and timers by virtual time (seconds)."""

    def __init__(self, now: float) -> None:
        self.now = now
        self.on_crash: Callable[[Loop, Exception], None] | None = None
        self._ready: OrderedDict[Loop, float] = OrderedDict()  # with the time since which each stands
        self._timers: list[tuple[float, int, Callable[[], None], Loop | None]] = []
        self._count = 0

    @property
    def ready_count(self) -> int:
        """How many loops stand in line."""
        return len(self._ready)

    @property
    def waiting_since(self) -> float:
        """The earliest time since which a loop has waited for a turn; now, if none does."""
        return min(self._ready.values(), default=self.now)

    def mark_ready(self, loop: Loop) -> None:
        """`loop` has a ready key. Who stands already keeps the place."""
        self._ready.setdefault(loop, self.now)

    def skip(self) -> None:
        """Send the first loop to the end of the line without a turn."""
        self._ready.move_to_end(next(iter(self._ready)))

    def take(self) -> Loop:
        """Whose turn it is; it no longer stands in line."""
        return self._ready.popitem(last=False)[0]

    def at(self, due: float, action: Callable[[], None], owner: Loop | None = None) -> None:
        """Call `action` when virtual time reaches `due`. `owner`: who has failed if it raises; None: the driver itself."""
        self._count += 1
        heapq.heappush(self._timers, (due, self._count, action, owner))

    def every(self, period: float, action: Callable[[], None], phase: float = 0.0) -> None:
        """Call `action` at `phase` after each multiple of `period`, so that the next driver keeps the same times."""

        def fire() -> None:
            action()
            self.every(period, action, phase)

        self.at(next_multiple(self.now - phase, period) + phase, fire)

    def next_due(self) -> float | None:
        """When the earliest timer is due; None when there is none."""
        return self._timers[0][0] if self._timers else None

    def next_timer(self, is_included: Callable[[Loop], bool]) -> tuple[float, Loop] | None:
        """The earliest timer that has an owner who `is_included`, and whose it is."""
        owned = (
            (due, count, owner) for due, count, _, owner in self._timers if owner is not None and is_included(owner)
        )
        found = min(owned, key=lambda timer: timer[:2], default=None)
        return found and (found[0], found[2])

    def advance(self, now: float) -> None:
        """Move to `now` and fire, in order, every timer due by then."""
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
        """`owner` raised where nobody awaits it: the driver takes it out of service. Without a driver it is raised."""
        if self.on_crash is None:
            raise error
        self.on_crash(owner, error)
