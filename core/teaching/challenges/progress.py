"""How far a challenge is, and the failed requests so far of its cluster and of the copy.

All of it follows from the cluster's clock and journal. So it survives a reload and a restart,
and no request has to arrive for the challenge to end.
"""

from dataclasses import dataclass
from enum import StrEnum

from core.models import ChallengeRun, ChaosExperiment, Cluster
from core.simulator.engine.clock import WallClock
from core.teaching.challenges.catalog import challenge_named
from core.teaching.challenges.counts import Counts, read_counts

LAG_MAX = 5  # virtual seconds for which the chart waits for late counts
FIRST_COUNT_MAX = 3  # virtual seconds in which the first requests end


class Phase(StrEnum):
    """The cluster of a LOST run no longer has the challenge's history."""

    READY = "ready"
    RUNNING = "running"
    PAUSED = "paused"
    FINISHED = "finished"
    EXPLORING = "exploring"
    LOST = "lost"


@dataclass(frozen=True, slots=True)
class Progress:
    """`elapsed` is in virtual seconds. Both counts cover the same seconds of the past."""

    phase: Phase
    elapsed: float
    player: Counts
    kubernetes: Counts

    @property
    def is_over(self) -> bool:
        """Whether the counts are final."""
        return self.phase in (Phase.FINISHED, Phase.EXPLORING)


def end_of(run: ChallengeRun) -> float:
    """Return the virtual time at which the challenge ends."""
    return run.began + challenge_named(run.challenge).seconds


def progress_of(run: ChallengeRun, now: float | None = None) -> Progress:
    """Return the progress at the cluster's present, or at the virtual time `now`."""
    challenge, cluster = challenge_named(run.challenge), Cluster.read(run.cluster_id)
    elapsed = (WallClock().now(cluster) if now is None else now) - run.began
    phase = _phase(cluster, elapsed, challenge.seconds)
    player = read_counts(cluster.pk, challenge, run.began)
    if _is_lost(run, player):
        phase, elapsed = Phase.LOST, 0
    is_over = phase in (Phase.FINISHED, Phase.EXPLORING)
    counted = challenge.seconds if is_over else _counted_seconds(player, elapsed)
    elapsed = min(elapsed, challenge.seconds)
    return Progress(phase, elapsed, player.until(counted), Counts(run.kubernetes).until(counted))


def _phase(cluster: Cluster, elapsed: float, seconds: int) -> Phase:
    """At the stop, a challenge runs until the worker has caught up and paused the clock."""
    if elapsed > seconds:
        return Phase.EXPLORING
    if not cluster.paused:
        return Phase.RUNNING
    if elapsed == seconds:
        return Phase.FINISHED
    return Phase.PAUSED if elapsed > 0 else Phase.READY


def _counted_seconds(player: Counts, elapsed: float) -> int:
    """Leave out the newest counted second, which can still get more failures."""
    newest = max((second for second, sent in enumerate(player.sent) if sent), default=0)
    return min(int(elapsed), max(newest, int(elapsed) - LAG_MAX))


def _is_lost(run: ChallengeRun, player: Counts) -> bool:
    """A saved checkpoint has no chaos experiment, and retention drops old journal entries."""
    if not ChaosExperiment.objects.filter(cluster=run.cluster_id, began=run.began).exists():
        return True
    oldest = run.cluster.journal.order_by("seq").values_list("time", flat=True).first()
    has_first_counts = any(player.sent[:FIRST_COUNT_MAX])
    return not has_first_counts and oldest is not None and oldest > run.began + FIRST_COUNT_MAX
