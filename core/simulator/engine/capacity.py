"""Decides whether the instance is over capacity. Pure: `core.simulator.processes.load_monitor` takes the samples.

A sample shows *strain* if many clusters' clocks lose time, which means that the workers are behind, or if page requests
wait for a thread, which means that a web process is. Strained samples that follow each other closely form an episode. The
instance is overloaded once an episode has lasted longer than a burst, and until no process has seen strain for a while.
See decision 30.
"""

from collections.abc import Iterable
from dataclasses import dataclass

from core.models import Cluster
from core.simulator.engine import pacing

CLUSTERS_MIN = 10  # running clusters; with fewer, making students wait would not help
SLOW_SHARE = 0.5  # of the running clusters
PAGE_WAIT = 1.0  # wall seconds that page requests wait for a thread, on average
REQUESTS_MIN = 5  # in a sample, for that average to count
HYSTERESIS = 0.5  # the factor for SLOW_SHARE and PAGE_WAIT while the instance is overloaded

OVERLOADED_AFTER = 45.0  # wall seconds of strain; a start, or a rollout in a whole class, is over sooner
BREAK_MAX = 10.0  # wall seconds without strain that end an episode before it has become an overload
RECOVERED_AFTER = 20.0  # wall seconds without strain that end an overload
ABSENT_AFTER = 20.0  # wall seconds in which the workers have run no cluster, although a clock waits for them


@dataclass(frozen=True, slots=True)
class Sample:
    """What one web process has measured. `slow` counts the running clusters whose clocks lose time."""

    running: int
    slow: int
    requests: int = 0
    page_wait: float = 0.0

    def is_strained(self, *, is_overloaded: bool) -> bool:
        """Whether the workers or the web process are behind."""
        factor = HYSTERESIS if is_overloaded else 1.0
        are_clocks_slow = self.slow >= self.running * SLOW_SHARE * factor
        are_pages_slow = self.requests >= REQUESTS_MIN and self.page_wait >= PAGE_WAIT * factor
        return self.running >= CLUSTERS_MIN and (are_clocks_slow or are_pages_slow)


@dataclass(frozen=True, slots=True)
class Episode:
    """The wall times of the first and the last strained sample of the latest episode."""

    first: float = 0.0
    last: float = 0.0

    @property
    def calm_at(self) -> float:
        """When the instance counts as calm, unless another sample shows strain."""
        return self.last + RECOVERED_AFTER

    def is_overloaded(self, wall: float) -> bool:
        """Whether the instance is over capacity at the wall time `wall`."""
        return self.last - self.first >= OVERLOADED_AFTER and wall < self.calm_at

    def after(self, sample: Sample, wall: float) -> "Episode":
        """Return the latest episode after a sample that was taken at `wall`."""
        is_overloaded = self.is_overloaded(wall)
        if not sample.is_strained(is_overloaded=is_overloaded):
            return self
        continues = is_overloaded or wall - self.last <= BREAK_MAX
        return Episode(self.first, max(self.last, wall)) if continues else Episode(wall, wall)


def is_worker_absent(running: Iterable[Cluster], driven_at: float, wall: float) -> bool:
    """Return whether a clock waits and no worker runs. `driven_at` is the wall time at which any cluster last ran."""
    return wall - driven_at > ABSENT_AFTER and any(pacing.is_waiting(cluster, wall) for cluster in running)


def is_slow(cluster: Cluster, absent: bool, wall: float) -> bool:
    """Whether load keeps a running cluster's clock below real time, or below its own speed if that is lower.

    A clock that is set to 100× and reaches 20× only uses up spare capacity. `absent` is the result of `is_worker_absent`.
    """
    if absent and pacing.is_waiting(cluster, wall):
        return False
    return cluster.speed * (1 - cluster.lag_share(wall)) < min(cluster.speed, 1.0) * (1 - pacing.SLOW_FROM)
