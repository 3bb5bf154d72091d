"""The sources of virtual time: the wall clock for a running cluster, and a manual clock for steps, tests and replays.

A new cluster's virtual time starts at the wall clock. The two drift apart while the cluster is paused or suspended, or
runs at a speed other than 1. Never compare a time from one with a time from the other.
"""

import time
from collections.abc import Callable
from typing import ClassVar, Protocol

from core.models import Cluster

SPEEDS = (0.05, 100.0)
"""The least and the most virtual seconds a second."""


class Clock(Protocol):
    """What time it is: the wall's outside of tests, one that is set by hand in them."""

    def now(self, cluster: Cluster) -> float:
        """The cluster's virtual time, in seconds since the Unix epoch."""

    def wall(self) -> float:
        """Seconds since the Unix epoch as people's clocks have it: who looks, what a token is good for."""


class WallClock:
    """Virtual time follows the wall clock, at the cluster's speed."""

    source: ClassVar[Callable[[], float]] = time.time
    """The only place where the simulator reads the machine's clock. Tests replace it."""

    def now(self, cluster: Cluster) -> float:
        """By the cluster's own pace, which people set."""
        return cluster.virtual_time(wall_time())

    def wall(self) -> float:
        """Of this machine."""
        return wall_time()

    def offset(self, cluster: Cluster) -> int:
        """Return the whole seconds that the wall clock is ahead of the cluster's time
        (`core.kubernetes.apiserver.clientclock`)."""
        wall = wall_time()
        return round(wall - cluster.virtual_time(wall))


def wall_time() -> float:
    """Return the wall clock's time, in seconds since the Unix epoch."""
    return WallClock.source()


class ManualClock:
    """Virtual time is what it was set to; the driver moves it from event to event.

    wall   the wall clock, where people are about: a step in a running system. Without it, in tests and replays, the virtual
           time is the only one there is, so that they repeat.
    """

    def __init__(self, start: float, wall: Callable[[], float] | None = None) -> None:
        self.time = start
        self._wall = wall

    def now(self, cluster: Cluster) -> float:
        """The same for every cluster."""
        return self.time

    def wall(self) -> float:
        """That of the clusters, unless the test keeps one apart."""
        return self.time if self._wall is None else self._wall()
