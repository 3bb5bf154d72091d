"""The queue in which the writers of one SQLite file take turns.

SQLite has one writer for each database and makes the others poll with growing sleeps, which is unfair and slow to wake. So
they first queue on an advisory file lock, where the kernel wakes the next one at once.

The turn also keeps checkpoints and writes apart. Before version 3.51.3, SQLite can lose a commit if a checkpoint runs
during another connection's write (sqlite.org/wal.html, "The WAL-Reset Bug").

Processes take turns, and within a process's turn those of its threads that wait. A worker has one thread that writes, the
web process one for each person: were each to wait for the workers, the last of a class would wait for dozens of commits.
"""

import errno
import fcntl
import os
import threading
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from pathlib import Path
from time import monotonic

from core.lib.instance.waits import Waits, lock_waits

TOGETHER = 0.25  # wall seconds for which the threads of a process hand a turn on among themselves
ADVISORY_LOCKS = 32  # keys share this many locks, which limits the open files


class Line:
    """This process's place in the line before one database. flock is per open file, so its threads queue here."""

    def __init__(self, name: str) -> None:
        Path(name).parent.mkdir(0o700, exist_ok=True)
        self._next, self._turn = (os.open(f"{name}.{end}", os.O_RDWR | os.O_CREAT, 0o600) for end in ("next", "turn"))
        self._threads = threading.Lock()
        self._waiting: set[int] = set()
        self._writer: int | None = None
        self._until: float | None = None  # None: it is not this process's turn

    @contextmanager
    def turn(self, waits: Waits | None = None) -> Iterator[None]:
        """Wait for the turn, record the wait in `waits`, and hold the turn. It is reentrant."""
        me = threading.get_ident()
        if self._writer == me:
            yield
            return
        queued = monotonic()
        self._waiting.add(me)
        with self._threads:
            self._waiting.remove(me)
            self._until = self._until or self._queue()
            self._writer = me
            try:
                if waits:
                    waits.note(monotonic() - queued)
                yield
            finally:
                self._writer = None
                if not self._waiting or monotonic() > self._until:
                    self._until = None
                    fcntl.flock(self._turn, fcntl.LOCK_UN)

    @property
    def is_held(self) -> bool:
        """Whether this thread has the turn."""
        return self._writer == threading.get_ident()

    def close(self) -> None:
        """Close this process's descriptors of the lock files."""
        os.close(self._next)
        os.close(self._turn)

    def _queue(self) -> float:
        """Who waits holds the place of the next, so that whoever ends and wants another turn at once finds it taken."""
        fcntl.flock(self._next, fcntl.LOCK_EX)
        try:
            fcntl.flock(self._turn, fcntl.LOCK_EX)
        finally:
            fcntl.flock(self._next, fcntl.LOCK_UN)
        return monotonic() + TOGETHER


_lines: dict[str, Line] = {}


def turn_at(path: str) -> AbstractContextManager[None]:
    """Return the turn to write to the database at `path`."""
    try:
        return _line_at(path).turn(lock_waits)
    except OSError as error:
        if error.errno in (errno.EROFS, errno.EACCES):  # SQLite refuses the write, and says why
            return nullcontext()
        raise


def advisory_lock_at(path: str, key: int) -> AbstractContextManager[None]:
    """Return the lock for `key` in the database at `path`.

    A thread that has the turn to write gets no lock, because the lock's holder may be waiting for that turn.
    """
    if path in _lines and _lines[path].is_held:
        return nullcontext()
    try:
        return _line_at(f"{path}.locks/{key % ADVISORY_LOCKS}").turn()
    except OSError:  # such as a full disk, which must not prevent deleting a cluster
        return nullcontext()


def _line_at(name: str) -> Line:
    return _lines.get(name) or _lines.setdefault(name, Line(name))


def _forget_lines() -> None:
    """Make a fork open its own lock files. With its parent's descriptors, both would hold the lock at once."""
    while _lines:
        _lines.popitem()[1].close()


os.register_at_fork(after_in_child=_forget_lines)
