"""Drives a cluster on a wall clock that the test advances."""

import pytest

from core.lib.kube.objects import is_true
from core.lib.kube.resources import LEASES
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.faults import act
from tests.support.wall_clock import stop_wall_clock
from tests.support.world import START, World


class Workers:
    """A worker's driver, on a wall clock that the test moves."""

    def __init__(self, speed, nodes=2):
        self.world = World(workers=nodes)
        self.pk, self.wall = self.world.cluster.pk, stop_wall_clock()
        Cluster.objects.filter(pk=self.pk).update(speed=speed, clock_base=START, clock_anchor=self.wall.time)
        self.driver = Driver(Host(self.pk, WallClock(), "worker"))
        self.run(0)

    def now(self, cluster):
        return cluster.virtual_time(self.wall.time)

    @property
    def row(self):
        return Cluster.read(self.pk)

    @property
    def elapsed(self):
        return self.now(self.row) - START

    def run(self, seconds, steps=1):
        """Let wall time pass, and drive after each step. Driving never moves the clock, in either direction."""
        for _ in range(steps):
            self.wall.time += seconds / steps
            before = self.elapsed
            self.driver.drive()
            assert self.elapsed == pytest.approx(before, abs=1e-4)

    def act(self, verb, target):
        act(self.row, verb, target, now=self.now)

    def assert_healthy(self):
        assert [is_true(node, "Ready") for node in self.world.all("nodes")] == [True, True]
        assert not [event for event in self.world.all("events") if event["reason"] == "NodeNotReady"]
        assert [lease["spec"]["leaseTransitions"] for lease in self.world.all(LEASES, "kube-system")] == [0, 0]
