"""Shares the queue positions of waiting jobs between web processes, because a page's poll can reach any of them."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from core.simulator.processes.shared_state import shared

POSITION_SECONDS = 20  # after which other web processes forget a position

_key: ContextVar[str] = ContextVar("position_key", default="")
_positions: dict[str, int] = {}


@contextmanager
def published_as(key: str) -> Iterator[None]:
    """Publish the positions of the jobs in this block under `key`."""
    token = _key.set(key)
    try:
        yield
    finally:
        _key.reset(token)


def publish(position: int) -> None:
    """Store the position of the current job. 0 means that it no longer waits."""
    key = _key.get()
    if key and position:
        _positions[key] = position
        shared().flag(f"{key}:position", POSITION_SECONDS, position)
    elif _positions.pop(key, 0):
        shared().flag(f"{key}:position", POSITION_SECONDS, 0)


def get(key: str) -> int:
    """Return a job's position, from 1, or 0 if none waits."""
    return _positions.get(key) or shared().get(f"{key}:position")
