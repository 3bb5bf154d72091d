"""Ends a worker process whose task hangs, so that the supervisor restarts it and its other clusters are driven again.

Celery's solo pool does not enforce `task_time_limit`. SIGALRM with its default action does, on every POSIX system, even
when the task hangs in C code that holds the interpreter lock. The stacks of all threads go to the log first.
"""

import faulthandler
import signal
import sys
from collections.abc import Iterator
from contextlib import contextmanager


class Watchdog:
    """Does nothing until it is enabled, so tasks can also be called outside a worker."""

    def __init__(self) -> None:
        self._seconds = 0.0

    def enable(self, seconds: float) -> None:
        """Allow each task `seconds` of wall time. Call it from the main thread."""
        signal.setitimer(signal.ITIMER_REAL, 0)  # a timer survives exec
        signal.signal(signal.SIGALRM, signal.SIG_DFL)
        faulthandler.register(signal.SIGALRM, sys.__stderr__ or sys.stderr, chain=True)
        self._seconds = seconds

    @contextmanager
    def watching(self) -> Iterator[None]:
        """End the process if the block takes too long. The time in a nested block counts only for that block."""
        if not self._seconds:
            yield
            return
        outer, _ = signal.setitimer(signal.ITIMER_REAL, self._seconds)
        try:
            yield
        finally:
            signal.setitimer(signal.ITIMER_REAL, outer)
