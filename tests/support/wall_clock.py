"""A wall clock that only the test moves. It replaces the product's source, so libraries keep the machine's time."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager

from core.simulator.engine.clock import WallClock, wall_time


class ManualWallClock:
    def __init__(self, time: float) -> None:
        self.time = time

    def __call__(self) -> float:
        return self.time

    def advance(self, seconds: float) -> None:
        self.time += seconds


def stop_wall_clock() -> ManualWallClock:
    """Stop the wall clock until the test ends, and return it."""
    if not isinstance(WallClock.source, ManualWallClock):
        WallClock.source = ManualWallClock(float(int(wall_time()) + 1))
    return WallClock.source


@contextmanager
def wall_time_from(source: Callable[[], float]) -> Iterator[None]:
    previous = WallClock.source
    WallClock.source = source
    try:
        yield
    finally:
        WallClock.source = previous
