"""Runs the workers' code in one thread on a scripted clock, without Redis, Celery or HTTP, so that counts repeat."""

import sys
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from itertools import count
from types import SimpleNamespace
from typing import Any
from unittest.mock import patch

from core.journal import Announcement, on_commit
from core.kubernetes.apiserver.server import ApiServer
from core.simulator.engine.history import checkpoints
from core.simulator.engine.loop.drive import Driver
from core.simulator.processes import driver_cache, tasks
from core.simulator.processes.timers import Subject
from core.simulator.processes.wakeups import needs_worker
from tests.support.wall_clock import ManualWallClock, wall_time_from

TICK = 0.25  # wall seconds between two turns of a cluster in a busy worker
BATCH_SECONDS = 0.004  # what a batch of API requests counts against time limits, in place of real time


class ScriptedWorker:
    """Replaces a worker's `Wakeups` and `Timers`, and the clocks that its time limits read."""

    def __init__(self, start: float) -> None:
        self.wall = ManualWallClock(start)
        self.monotonic = ManualWallClock(0.0)
        self.drives = 0
        self.changed: set[int] = set()  # the clusters with announced commits
        self._due: dict[Subject, float] = {}
        self._woken: dict[Subject, None] = {}
        self._driving: dict[Subject, None] = {}

    def tick(self) -> None:
        """Advance the clock, and drive until no cluster waits."""
        self.wall.advance(TICK)
        self.monotonic.advance(TICK)
        for subject in [subject for subject, due in self._due.items() if due <= self.wall()]:
            self.cancel(subject)
            self.try_wake(subject)
        while self._woken:
            self._driving, self._woken = self._woken, {}
            tasks.drive_all({cluster_id: [] for cluster_id in self._driving})

    def publish(self, announcement: Announcement) -> None:
        self.changed.add(announcement.cluster_id)
        if announcement.cluster_id not in self._driving and needs_worker(announcement):
            self.try_wake(announcement.cluster_id)

    def try_wake(self, cluster_id: int) -> None:
        self._woken[cluster_id] = None

    def end(self) -> None:
        self._driving = {}

    def set(self, subject: Subject, delay: float) -> None:
        self._due[subject] = self.wall() + delay

    def cancel(self, subject: Subject) -> None:
        self._due.pop(subject, None)

    @contextmanager
    def installed(self) -> Iterator[None]:
        drive, execute = Driver.drive, ApiServer.execute
        stagger, numbers = checkpoints.stagger, count(1)  # in place of IDs, which depend on earlier clusters

        def counted_drive(*arguments: Any, **options: Any) -> Any:
            self.drives += 1
            return drive(*arguments, **options)

        def timed_execute(*arguments: Any, **options: Any) -> Any:
            self.monotonic.advance(BATCH_SECONDS)
            return execute(*arguments, **options)

        with ExitStack() as stack:
            stack.enter_context(wall_time_from(self.wall))
            stack.enter_context(patch.object(Driver, "drive", counted_drive))
            stack.enter_context(patch.object(ApiServer, "execute", timed_execute))
            stack.enter_context(patch.multiple(tasks, line=lambda: self, timers=self))
            stack.enter_context(patch.object(checkpoints, "stagger", lambda _: stagger(next(numbers))))
            self._replace_stopwatches(stack)
            stack.callback(on_commit(self.publish))
            stack.callback(_drop_drivers)
            yield

    def _replace_stopwatches(self, stack: ExitStack) -> None:
        """Replace what the product's modules have imported from `time`. Libraries keep the machine's clocks."""
        clocks = {"monotonic": self.monotonic, "thread_time": self.monotonic}
        replacements = clocks | {"time": SimpleNamespace(**vars(time) | clocks)}
        originals = vars(time) | {"time": time}
        for module in [module for name, module in sys.modules.items() if name.startswith("core.")]:
            for name, replacement in replacements.items():
                if vars(module).get(name) is originals[name]:
                    stack.enter_context(patch.object(module, name, replacement))


def _drop_drivers() -> None:
    for key in list(driver_cache.drivers):
        driver_cache.let_go(key)
