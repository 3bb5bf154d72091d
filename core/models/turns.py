"""Whose turn it is to write.

SQLite has one writer per database and makes the others poll with growing sleeps, which is unfair and slow to wake; so they
first queue on an advisory file lock, where the kernel wakes the next one at once. It is an accelerator only: correctness is
BEGIN IMMEDIATE's. PostgreSQL locks rows, and needs none of this.

Processes take turns, and within a process's turn those of its threads that wait. A worker has one thread that writes, the
web process one for each person: were each to wait for both workers, the last of a class would wait for eighty sections.
"""

import fcntl
import os
import threading
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from time import monotonic

from django.db import DEFAULT_DB_ALIAS, connections

from core.models.refusals import naming_refusals

TOGETHER = 0.25  # wall seconds for which the threads of a process hand a turn on among themselves


class Line:
    """This process's place in the line before one database. flock is per open file, so its threads queue here."""

    def __init__(self, name: str) -> None:
        self._next, self._turn = (os.open(f"{name}.{end}", os.O_RDWR | os.O_CREAT, 0o600) for end in ("next", "turn"))
        self._threads = threading.Lock()
        self._waiting: set[int] = set()
        self._writer: int | None = None
        self._until: float | None = None  # None: it is not this process's turn

    @contextmanager
    def turn(self) -> Iterator[None]:
        """Wait for it, and have it. Who has it already keeps it."""
        me = threading.get_ident()
        if self._writer == me:
            yield
            return
        self._waiting.add(me)
        with self._threads:
            self._waiting.remove(me)
            self._until = self._until or self._queue()
            self._writer = me
            try:
                yield
            finally:
                self._writer = None
                if not self._waiting or monotonic() > self._until:
                    self._until = None
                    fcntl.flock(self._turn, fcntl.LOCK_UN)

    def _queue(self) -> float:
        """Who waits holds the place of the next, so that whoever ends and wants another turn at once finds it taken."""
        fcntl.flock(self._next, fcntl.LOCK_EX)
        try:
            fcntl.flock(self._turn, fcntl.LOCK_EX)
        finally:
            fcntl.flock(self._next, fcntl.LOCK_UN)
        return monotonic() + TOGETHER


_lines: dict[str, Line] = {}


@contextmanager
def turn() -> Iterator[None]:
    """A writer's turn. Small writes outside of any critical section take it too: who jumps the queue makes others poll.

    Raises NotWritable when the database takes no writes.
    """
    with naming_refusals():
        line = _line()
        with line.turn() if line else nullcontext():
            yield


def _line() -> Line | None:
    """None for who need not queue: within a transaction one is the writer already."""
    database = connections[DEFAULT_DB_ALIAS]
    name = str(database.settings_dict["NAME"])
    if database.vendor != "sqlite" or "memory" in name or database.in_atomic_block:
        return None
    return _lines.get(name) or _lines.setdefault(name, Line(name))
