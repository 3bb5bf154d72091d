"""Timers that wake a cluster after a short delay, inside one worker process.

They run in a thread. A Celery countdown would stay unacknowledged in the worker and be delivered twice after the visibility
timeout. If the process exits, its timers are lost, and the sweep finds the overdue clusters.
"""

import heapq
import threading
from collections.abc import Callable
from time import monotonic

LOOKAHEAD = 30.0  # wall seconds: a worker's timers handle shorter delays, and the sweep handles longer ones

Subject = int  # a cluster's ID


class Timers:
    """At most one timer per subject. Calls `callback` from its own thread with the subjects whose timers have expired."""

    def __init__(self, callback: Callable[[list[Subject]], None]) -> None:
        self._callback = callback
        self._due: dict[Subject, float] = {}
        self._heap: list[tuple[float, Subject]] = []
        self._changed = threading.Condition()
        self._thread: threading.Thread | None = None

    def set(self, subject: Subject, delay: float) -> None:
        """Set the subject's timer to expire in `delay` wall seconds, replacing any earlier one."""
        due = monotonic() + delay
        with self._changed:
            self._due[subject] = due
            heapq.heappush(self._heap, (due, subject))
            if self._thread is None:
                self._thread = threading.Thread(target=self._run, name="timers", daemon=True)
                self._thread.start()
            if self._heap[0] == (due, subject):
                self._changed.notify()

    def cancel(self, subject: Subject) -> None:
        """Cancel the subject's timer, if it has one."""
        with self._changed:
            self._due.pop(subject, None)

    def _run(self) -> None:
        while True:
            with self._changed:
                while not self._heap or self._heap[0][0] > monotonic():
                    self._changed.wait(self._heap[0][0] - monotonic() if self._heap else None)
                expired = self._pop_expired()
            if expired:
                self._callback(expired)

    def _pop_expired(self) -> list[Subject]:
        expired = []
        while self._heap and self._heap[0][0] <= monotonic():
            due, subject = heapq.heappop(self._heap)
            if self._due.get(subject) == due:  # otherwise it was replaced or canceled
                del self._due[subject]
                expired.append(subject)
        return expired
