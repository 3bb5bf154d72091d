"""Announces commits from a thread of its own, so that no response waits for Redis.

The first commit after a quiet time is announced at once. Later ones gather during a pause, and become one announcement
for each cluster. The pause grows while commits keep coming, because each announcement costs the workers a drive. If the
process dies, the sweep makes up for what was not sent.
"""

import atexit
import threading
import time
from collections.abc import Callable
from itertools import chain, repeat

from core.journal import Announcement

PAUSE = 0.015  # wall seconds after the first announcement of a series
PAUSE_FACTORS = (1, 1, 2, 2, 4)  # for each announcement of a series; the last one repeats

Commits = tuple[Announcement, bool]  # of one cluster, and whether they wake its worker
Send = Callable[[list[Commits]], None]


class Publisher:
    """Calls `send` from its thread with what was `put`, merged for each cluster."""

    def __init__(self, send: Send, pause: float = PAUSE) -> None:
        self._send = send
        self._pause = pause
        self._pending: dict[int, Commits] = {}
        self._changed = threading.Condition()
        self._sending = threading.Lock()
        self._thread: threading.Thread | None = None

    def put(self, announcement: Announcement, *, wake: bool) -> None:
        """Say it soon, together with what else is said of the cluster until then. Never waits for anybody."""
        with self._changed:
            if (before := self._pending.get(announcement.cluster_id)) is not None:
                announcement, wake = merged(before[0], announcement), before[1] or wake
            self._pending[announcement.cluster_id] = announcement, wake
            if self._thread is None:
                self._thread = threading.Thread(target=self._run, name="publisher", daemon=True)
                self._thread.start()
                atexit.register(self.flush)
            self._changed.notify()

    def flush(self) -> None:
        """Send what is pending from here, after what is being sent: a short-lived process ends sooner than its thread."""
        with self._sending:
            with self._changed:
                pending, self._pending = self._pending, {}
            if pending:
                self._send(list(pending.values()))

    def _run(self) -> None:
        while True:
            with self._changed:
                while not self._pending:
                    self._changed.wait()
            for factor in chain(PAUSE_FACTORS, repeat(PAUSE_FACTORS[-1])):
                self.flush()
                time.sleep(self._pause * factor)
                if not self._pending:
                    break


def merged(one: Announcement, other: Announcement) -> Announcement:
    """Both in one: as far as the newer, about the resources of both."""
    return Announcement(
        one.cluster_id,
        max(one.revision, other.revision),
        max(one.seq, other.seq),
        one.resources | other.resources,
        one.topology or other.topology,
        other.asleep,
    )
