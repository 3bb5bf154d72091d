"""Counts and limits the work of virtual clusters. Unlike CPU time, the count is the same on every host and at any load.

The unit is the kernel's unit of work. The weights below approximate the cost of everything else.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from math import inf
from typing import Any

from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host

WRITE_UNITS = 30
ROUND_UNITS = 10


class WorkExceeded(BaseException):
    """Not an `Exception`, so that no component or program handles it as its own error."""


@dataclass(slots=True)
class Meter:
    """The work of all virtual clusters of this process, which runs one job at a time."""

    used: int = 0
    limit: float = inf


_meter = Meter()


class MeteredDriver(Driver):
    """Raises WorkExceeded in every round after the limit is reached."""

    def __init__(self, host: Host) -> None:
        super().__init__(host)
        self._counted = self._work()

    def _run_processes(self, deadline: float | None) -> None:
        _meter.used += ROUND_UNITS
        self.host.tasks.kernel.run(self.host.now(), self._is_exceeded)
        if self._is_exceeded():
            raise WorkExceeded

    def _is_exceeded(self) -> bool:
        work = self._work()
        _meter.used += work - self._counted
        self._counted = work
        return _meter.used > _meter.limit

    def _work(self) -> int:
        return self.host.tasks.kernel.work_done + WRITE_UNITS * self.host.cluster.revision


@contextmanager
def metered_separately() -> Iterator[None]:
    """Give the block the whole limit. Afterward, the larger of its work and the earlier work counts."""
    before, _meter.used = _meter.used, 0
    yield
    _meter.used = max(before, _meter.used)


def metered[T](limit: float, function: Callable[..., T], *arguments: Any) -> tuple[T | None, int]:
    """Return the function's result and its work. The result is None if the work exceeds the limit."""
    _meter.used, _meter.limit = 0, limit
    try:
        return function(*arguments), _meter.used
    except WorkExceeded:
        return None, _meter.used
    finally:
        _meter.limit = inf
