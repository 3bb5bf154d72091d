"""How long the work of this process waits for shared resources. The load monitor reads and resets the totals."""

import threading


class Waits:
    """The waits for one resource since the last sample."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._count, self._seconds = 0, 0.0

    def note(self, seconds: float) -> None:
        """Count one wait. It drops the wait instead of blocking, because a fork can inherit the lock while it is held."""
        if self._lock.acquire(blocking=False):
            self._count += 1
            self._seconds += seconds
            self._lock.release()

    def take(self) -> tuple[int, float]:
        """Return the number of waits and their average, and start again."""
        with self._lock:
            count, seconds, self._count, self._seconds = self._count, self._seconds, 0, 0.0
        return count, seconds / max(count, 1)


page_waits = Waits()  # of a request, for a thread
lock_waits = Waits()  # of a write, for SQLite's lock
loop_waits = Waits()  # of a finished response, for the event loop
