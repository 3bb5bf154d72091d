"""Decides whether the instance has room for more students. Pure: `core.simulator.processes.load_monitor` takes the samples.

A sample shows *strain* if many clusters' clocks lose time, which means that the workers are behind, or if work waits in a
web process. Strained samples that follow each other closely form an episode, and a long episode is an overload.

Admission is a token bucket. Strain empties it, and it refills slowly at first, because a student's load shows only some
seconds after the admission. See decision 30.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from math import inf

from core.models import Cluster
from core.simulator.engine import pacing

CLUSTERS_MIN = 10  # running clusters; with fewer, making students wait would not help
SLOW_SHARE = 0.3  # of the running clusters
PAGE_WAIT = 0.5  # wall seconds that page requests wait for a thread, on average
LOCK_WAIT = 0.25  # wall seconds that writes wait for SQLite's lock, on average
LOOP_WAIT = 0.1  # wall seconds that responses wait for the event loop, on average
REQUESTS_MIN = 3  # requests or writes in a sample, for their average to count
HYSTERESIS = 0.5  # the factor for these thresholds while the instance is overloaded

SAMPLE_EVERY = 1.0  # wall seconds, while students arrive or CLUSTERS_MIN clusters run
WINDOW = 5  # the latest samples of one web process
STRAINED_MIN = 3  # of those; fewer are a single stall, such as a backup

HOLD_MIN = 4.0  # wall seconds after strain in which no student is admitted
HOLD_SHARE = 0.5  # of the episode's length, if that is longer; at most RECOVERED_AFTER
RAMP = 20.0  # wall seconds after the hold in which the rate rises from zero to RATE
RATE = 1.0  # students a second, for each core
BURST = 50  # students at once for each core, less the running clusters
BURST_MIN = 8  # students at once for each core, however many clusters run
POLL_MIN, POLL_MAX = 1, 20  # wall seconds between two requests of a waiting page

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
    writes: int = 0
    lock_wait: float = 0.0
    loop_wait: float = 0.0

    @property
    def pressure(self) -> float:
        """The highest ratio of a measurement to its threshold."""
        ratios = [self.slow / max(self.running, 1) / SLOW_SHARE]
        if self.requests >= REQUESTS_MIN:
            ratios += [self.page_wait / PAGE_WAIT, self.loop_wait / LOOP_WAIT]
        if self.writes >= REQUESTS_MIN:
            ratios.append(self.lock_wait / LOCK_WAIT)
        return max(ratios)

    def is_strained(self, *, is_overloaded: bool) -> bool:
        """Whether the workers or the web process are behind."""
        return self.running >= CLUSTERS_MIN and self.pressure >= (HYSTERESIS if is_overloaded else 1.0)


def is_strain_confirmed(samples: Sequence[Sample], *, is_overloaded: bool) -> bool:
    """Whether the last of a web process's samples shows strain, and enough of those before it do too."""
    strained = [sample.is_strained(is_overloaded=is_overloaded) for sample in samples][-WINDOW:]
    return strained[-1] and sum(strained) >= STRAINED_MIN


@dataclass(frozen=True, slots=True)
class Episode:
    """The wall times of the first and the last strained sample of the latest episode."""

    first: float = 0.0
    last: float = 0.0

    @property
    def calm_at(self) -> float:
        """When the instance counts as calm, unless another sample shows strain."""
        return self.last + RECOVERED_AFTER

    @property
    def admits_at(self) -> float:
        """When admission resumes, unless another sample shows strain."""
        hold = max(HOLD_MIN, HOLD_SHARE * (self.last - self.first))
        return min(self.last + hold, self.calm_at)

    def is_overloaded(self, wall: float) -> bool:
        """Whether the instance is over capacity at the wall time `wall`."""
        return self.last - self.first >= OVERLOADED_AFTER and wall < self.calm_at

    def after(self, sample: Sample, wall: float) -> Episode:
        """Return the latest episode after a sample that was taken at `wall`."""
        is_overloaded = self.is_overloaded(wall)
        if not sample.is_strained(is_overloaded=is_overloaded):
            return self
        continues = is_overloaded or wall - self.last <= BREAK_MAX
        return Episode(self.first, max(self.last, wall)) if continues else Episode(wall, wall)


@dataclass(frozen=True, slots=True)
class Admission:
    """The token bucket. It held `allowance` tokens after the last admission, at the wall time `admitted_at`."""

    episode: Episode
    allowance: float
    admitted_at: float
    running: int
    cores: int
    running_max: float = inf

    def tokens(self, place: int, wall: float) -> float:
        """Return the tokens for the line up to `place`. That student may start if there is one for each place.

        The tokens of those ahead do not count against the bucket's size, so students who have left cannot block the line.
        """
        if self.running >= self.running_max:
            return 0.0
        kept = self.allowance if self.admitted_at > self.episode.last else 0.0
        added = max(0.0, self._issued(wall) - self._issued(self.admitted_at))
        size = max(BURST * self.cores - self.running, BURST_MIN * self.cores)
        return min(kept + added, size + place - 1)

    def retry_after(self, place: int, wall: float) -> int:
        """Return the seconds until the earliest turn of this place, between POLL_MIN and POLL_MAX."""
        delays = range(POLL_MIN, POLL_MAX)
        return next((delay for delay in delays if self.tokens(place, wall + delay) >= place), POLL_MAX)

    def _issued(self, wall: float) -> float:
        """Return the integral of the rate since the hold ended."""
        seconds = max(0.0, wall - self.episode.admits_at)
        rising = min(seconds, RAMP)
        return RATE * self.cores * (rising**2 / (2 * RAMP) + seconds - rising)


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
