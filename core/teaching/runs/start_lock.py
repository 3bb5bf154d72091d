"""Keeps one person's parallel requests from starting the same exercise twice.

A start can take seconds, so it cannot hold a transaction. The kernel releases a file lock if the process dies.
"""

import fcntl
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from django.conf import settings

from core import background

LOCKS = 256  # files for each role; people whose IDs share one only wait for each other


@contextmanager
def start_lock(role: str, person_id: int) -> Iterator[None]:
    """Wait for the lock of a student or a user, and hold it."""
    folder = Path(settings.DATA_DIR) / "locks"
    folder.mkdir(parents=True, exist_ok=True)
    with (folder / f"{role}-{person_id % LOCKS}").open("w") as file, background.exclusive():
        fcntl.flock(file, fcntl.LOCK_EX)
        yield
