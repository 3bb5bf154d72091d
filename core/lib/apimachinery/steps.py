"""Counts the work that users' expressions and patterns cause, and stops it at a limit.

Kubernetes' cost units do not bound the time that Python needs: comparing two large objects costs 1, for example. So
the evaluators also count steps, each a fraction of a microsecond. The count depends only on the input, never on a
clock or a cache, so every process stops the same request at the same point.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import Any

from core.lib.kube.unreadable import ControlFlow

STEPS_MAX = 3_000_000  # for one stage of a request, such as validation
PAUSE_EVERY = 2_000
EXCEEDED = "operation cancelled: actual cost limit exceeded"


class StepLimitExceeded(ControlFlow):
    """The work needs more steps than its counter allows."""

    def __init__(self) -> None:
        super().__init__(EXCEEDED)


@dataclass(slots=True)
class StepCounter:
    """The steps so far. `pause` is called regularly, so that other threads can run."""

    pause: Callable[[], None] = lambda: None
    spent: int = 0
    check_at: int = PAUSE_EVERY
    paid: dict[Any, Any] = field(default_factory=dict)
    limit: int | None = None  # instead of STEPS_MAX


_current: ContextVar[StepCounter | None] = ContextVar("steps", default=None)


@contextmanager
def counting(counter: StepCounter | None = None) -> Iterator[None]:
    """Charge the steps of this block to `counter`. The default is the enclosing block's counter, or else a new one."""
    token = _current.set(counter or _current.get() or StepCounter())
    try:
        yield
    finally:
        _current.reset(token)


def paid() -> dict[Any, Any]:
    """Return a cache that lasts as long as the counter. Unlike with a longer-lived one, a hit may save steps."""
    counter = _current.get()
    return {} if counter is None else counter.paid


def spend(steps: int) -> None:
    """Count steps, before they are taken or their memory is allocated. Raises StepLimitExceeded."""
    counter = _current.get()
    if counter is None:
        return
    counter.spent += steps
    if counter.spent > counter.check_at:
        limit = counter.limit or STEPS_MAX
        if counter.spent > limit:
            counter.spent = limit + 1
            raise StepLimitExceeded
        counter.check_at = min(counter.spent + PAUSE_EVERY, limit)
        counter.pause()
