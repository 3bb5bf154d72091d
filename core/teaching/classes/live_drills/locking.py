"""Lets one request or job at a time change a live drill's state or its set of clusters."""

from collections.abc import Iterator
from contextlib import contextmanager

from core.models import LiveDrill
from core.teaching.runs.start_lock import start_lock


@contextmanager
def locked(live: LiveDrill) -> Iterator[None]:
    """Hold the lock, and read the row again. The lock is not reentrant. Raises LiveDrill.DoesNotExist."""
    with start_lock("live-drill", live.pk):
        live.refresh_from_db()
        yield
