"""Runs a cluster as an instance does, but in one thread and on a simulated wall clock.

Unlike in `tests.support.world`, the worker has a `WallClock`, and runs a slice only when a timer, a commit or the sweep
wakes it.
"""

import itertools
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, nullcontext
from dataclasses import dataclass
from math import ceil, inf
from random import Random
from typing import Any
from unittest.mock import patch

from django.db import connection, transaction
from django.test import override_settings

from core.journal import Announcement, on_announcement
from core.lib.instance.broker import SWEEP_EVERY
from core.models import Cluster
from core.models.store import store
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation import clusters
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.fence import Fenced
from core.simulator.engine.loop.host import Host
from core.simulator.processes.wakeups import needs_worker
from tests.support.wall_clock import wall_time_from
from tests.support.world import START

ROUNDS = 4  # the fewest turns that the worker gets during a wait
LATENCY_MAX = 2.0  # wall seconds between two turns
TRANSACTION_SECONDS = 0.004  # so that a long slice commits several times
INSTANT = 0.002  # wall seconds that separate a step from what came before, so that times tell their order


class Killed(BaseException):
    """Ends a worker. Like SIGKILL, it bypasses the product's error handling."""


@dataclass
class Kill:
    """A database wrapper that kills a worker at a later write: before it, or right after its transaction commits."""

    writes_left: int
    after_commit: bool

    def __call__(self, execute: Callable[..., Any], sql: str, *arguments: Any) -> Any:
        if sql.startswith(("INSERT", "UPDATE", "DELETE")):
            self.writes_left -= 1
            if self.writes_left == 0 and self.after_commit:
                transaction.on_commit(self._kill)
            elif self.writes_left == 0:
                self._kill()
        return execute(sql, *arguments)

    def _kill(self) -> None:
        raise Killed


class Instance:
    """One cluster and its worker."""

    cluster: Cluster
    started: float  # the virtual time at which the history began

    def __init__(self, random: Random) -> None:
        self.random = random
        self.wall = START
        self.driver: Driver | None = None
        self.kill: Kill | None = None
        self.killed = 0
        self._due = inf  # wall time
        self._owners = itertools.count()

    @property
    def now(self) -> float:
        """The cluster's virtual time."""
        self.cluster.reread()
        return self.cluster.virtual_time(self.wall)

    def switch_to(self, cluster: Cluster) -> None:
        """Run this cluster from now on, with a new worker."""
        self.cluster = cluster
        self.restart()

    def restart(self) -> None:
        """Drop all memory of the worker."""
        self.driver = None
        self._due = self.wall

    def run(self, seconds: float) -> None:
        """Let wall time pass. In a longer wait, the worker responds later, as on a busy server, which saves CPU time."""
        rounds = max(ROUNDS, ceil(seconds / LATENCY_MAX))
        for _ in range(rounds):
            self.wall += seconds / rounds
            if self._due <= self.wall:
                self._run_slice()
        self.wall += INSTANT

    def wake(self, announcement: Announcement) -> None:
        """Wake the worker if a commit concerns it."""
        if needs_worker(announcement):
            self._due = min(self._due, self.wall)

    def _run_slice(self) -> None:
        if self.cluster.asleep is not None:
            self.driver = None
            self._due = inf
            return
        try:
            with connection.execute_wrapper(self.kill) if self.kill else nullcontext():
                self._drive()
        except Fenced:
            self.restart()
        except Killed:
            self.killed += 1
            self.driver = self.kill = None
            self._due = self.wall + SWEEP_EVERY

    def _drive(self) -> None:
        if self.driver is None:
            self.driver = Driver(Host(self.cluster.pk, WallClock(), f"worker-{next(self._owners)}"))
        with store.slice(self.cluster.pk):
            due = self.driver.drive().next_due
        delay = self.driver.host.cluster.wall_delay(due, self.wall) if due else inf
        self._due = self.wall + min(delay, self.driver.detail_delay())


@contextmanager
def running(random: Random) -> Iterator[Instance]:
    """Yield an instance whose clock replaces the wall clock, and delete all clusters afterward."""
    instance, ticks = Instance(random), itertools.count()
    with ExitStack() as stack:
        stack.enter_context(override_settings(HELM="", KUBECTL=""))
        stack.enter_context(wall_time_from(lambda: instance.wall))
        stack.enter_context(patch("core.models.unit_of_work.monotonic", lambda: next(ticks) * TRANSACTION_SECONDS))
        # A cluster's ID depends on the histories that ran before.
        stack.enter_context(patch("core.simulator.engine.history.checkpoints.stagger", lambda cluster_id: 0.0))
        stack.callback(on_announcement(instance.wake))
        stack.callback(_delete_clusters)
        yield instance


def _delete_clusters() -> None:
    for cluster in Cluster.objects.all():
        clusters.delete(cluster)
