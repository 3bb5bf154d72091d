"""Wake-ups, stream frames and periodic jobs in memory, for a process that is its own worker."""

import asyncio
from collections.abc import Iterable
from functools import cache
from math import inf
from time import monotonic
from weakref import WeakValueDictionary

from core.browser.loop import Pool, every
from core.journal import Announcement, on_commit
from core.lib.instance.broker import SWEEP_EVERY
from core.simulator import periodic
from core.simulator.processes import tasks
from core.simulator.processes.role_states import needs_worker
from core.simulator.processes.streams.client import Bridge
from core.simulator.processes.streams.frames import PING_EVERY, Frame

PERIODIC_JOBS = ("activity", "caches", "memory", "exam-timer", "exam-heartbeat")
POLL_SECONDS = 1.0  # between two checks whether a periodic job is due

_worker = Pool(is_essential=True)
_bridges: WeakValueDictionary[bytes, Bridge] = WeakValueDictionary()


class Wakeups:
    """The clusters that wait for a slice, with their frames."""

    def __init__(self) -> None:
        self._woken: dict[int, list[Frame]] = {}
        self._driven: dict[int, list[Frame]] = {}

    def publish(self, announcement: Announcement) -> None:
        """Wake a cluster after a commit, unless its own slice has made it."""
        if self.is_outside_change(announcement):
            self.try_wake(announcement.cluster_id)

    def is_outside_change(self, announcement: Announcement) -> bool:
        """Return whether something other than the cluster's own slice has changed it, such as a command or a click."""
        return needs_worker(announcement) and announcement.cluster_id not in self._driven

    def try_wake(self, cluster_id: int, frames: Iterable[Frame] = ()) -> None:
        """Drive the cluster soon."""
        if not self._woken:
            _worker.start(self._drive)
        self._woken.setdefault(cluster_id, []).extend(frames)

    def wake_all(self, cluster_ids: Iterable[int]) -> None:
        """Drive the clusters soon."""
        for cluster_id in cluster_ids:
            self.try_wake(cluster_id)

    def reply(self, frames: Iterable[Frame]) -> None:
        """Pass frames to the event loops of their streams."""
        for frame in frames:
            if (bridge := _bridges.get(frame.client)) and not bridge.loop.is_closed():
                bridge.loop.call_soon(bridge.deliver, frame)

    def note_sweep(self, wall: float) -> None:
        """Do nothing, because no other process reads the time of the last sweep."""

    def end(self) -> None:
        """Let commits wake the driven clusters again."""
        self._driven = {}

    def _drive(self) -> None:
        self._driven, self._woken = self._woken, {}
        tasks.drive_all(dict(self._driven))


class MemoryBridge(Bridge):
    """Passes frames to the worker in this process."""

    async def _send_waiting(self) -> None:
        _bridges[self.id] = self
        while self._outbox:
            line().try_wake(*self._outbox.popitem())

    async def _listen(self) -> None:
        while self.streams:
            await asyncio.sleep(PING_EVERY)
            self.ping()
        self._listener = None


class PeriodicJob(periodic.JobThread):
    """Runs as background work, and starts no thread."""

    def start(self) -> None:
        """Run the job whenever it is due."""
        every(POLL_SECONDS, self._run_if_due)

    def is_alive(self) -> bool:
        """Return True, because the job runs until the process ends."""
        return True

    def _run_if_due(self) -> None:
        if self._due <= monotonic():
            self._due = inf
            self._run_once()
            self.wake(self._period)


line = cache(Wakeups)  # returns the wake-ups of this process


def start() -> None:
    """Drive the clusters and run the periodic jobs from now on."""
    on_commit(line().publish)
    every(SWEEP_EVERY, tasks.sweep)
    for name in PERIODIC_JOBS:
        periodic.start(name)
