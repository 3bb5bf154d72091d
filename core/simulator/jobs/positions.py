"""Shares the queue positions of waiting jobs between web processes, because a page's poll can reach any of them."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from core.simulator.processes.shared_state import shared

POSITION_SECONDS = 20  # after which other web processes forget a position
QUEUE, ATTEMPT = "position", "attempt"  # in the queue, and among the attempts of a running search
SCENE = "scene"  # of a demo that is being exported
PERCENT = "percent"  # of a recording that is being created
STAGE = "stage"  # of an import, as a sentence
STAGE_SECONDS = 120

_key: ContextVar[str] = ContextVar("position_key", default="")
_positions: dict[str, int] = {}
_stages: dict[str, str] = {}


@contextmanager
def published_as(key: str) -> Iterator[None]:
    """Publish the positions of the jobs in this block under `key`."""
    token = _key.set(key)
    try:
        yield
    finally:
        _key.reset(token)


def publish(position: int, kind: str = QUEUE) -> None:
    """Store a position of the current job. 0 means that it no longer has one."""
    key = f"{_key.get()}:{kind}"
    if _key.get() and position:
        _positions[key] = position
        shared().flag(key, POSITION_SECONDS, position)
    elif _positions.pop(key, 0):
        shared().flag(key, POSITION_SECONDS, 0)


def get(key: str, kind: str = QUEUE) -> int:
    """Return a job's position, from 1, or 0 if it has none."""
    return _positions.get(f"{key}:{kind}") or shared().get(f"{key}:{kind}")


def publish_stage(sentence: str) -> None:
    """Store what the current job does, in English. An empty sentence means that it has ended."""
    if not _key.get():
        return
    key = f"{_key.get()}:{STAGE}"
    if sentence:
        _stages[key] = sentence
    else:
        _stages.pop(key, None)
    shared().flag(key, STAGE_SECONDS, sentence)


def stage(key: str) -> str:
    """Return the sentence of a job, or an empty string."""
    return _stages.get(f"{key}:{STAGE}") or shared().text(f"{key}:{STAGE}")
