"""Cluster time waits for its worker, so that the load of the host never looks like a fault of the cluster.

The worker reports once in ten virtual seconds that it has done what was due, which lets the clock run until five seconds
after its next report (`Cluster.clock_limit`). A worker that is slow, stopped or absent does not report, and every reader of
the row sees the clock stop there. A killed or paused component has nothing due, so it does not hold the clock.

A report is one UPDATE, usually in the transaction that renews the Leases. See decision 32.
"""

from operator import itemgetter

from core.models import Cluster
from core.models.cluster import CLOCK_FIELDS, limit_after
from core.models.store import store
from core.models.write_buffer import Table

SLOW_FROM = 0.1  # the share of time that the clock has to lose before users are told
WAITING_FROM = 1.0  # wall seconds that the clock has to be held before it counts as stopped

UPDATE = f"UPDATE core_cluster SET {', '.join(f'{name} = %s' for name in CLOCK_FIELDS)} WHERE id = %s"
CLOCKS = Table("core_cluster", UPDATE, key=itemgetter(-1))


def is_report_due(cluster: Cluster, progress: float) -> bool:
    """Whether reporting `progress` would let the clock run further."""
    return cluster.worker_until is None or cluster.worker_until < limit_after(progress)


def report(cluster: Cluster, wall: float, progress: float) -> None:
    """Store that the worker has done all that was due before the virtual time `progress`. `cluster` is the locked row."""
    cluster.extend_clock(wall, progress)
    _save(cluster)


def _save(cluster: Cluster) -> None:
    store.write(CLOCKS, [(*(getattr(cluster, name) for name in CLOCK_FIELDS), cluster.pk)])


def begin(cluster: Cluster, wall: float) -> None:
    """Limit the clock of a new or restored cluster, so that it waits for its first worker too."""
    cluster.limit_clock(wall)
    _save(cluster)


def is_waiting(cluster: Cluster, wall: float) -> bool:
    """Return whether the clock has stopped to wait for the worker, rather than only being slow."""
    return cluster.held_for(wall) >= WAITING_FROM


def actual_speed(cluster: Cluster, wall: float) -> float:
    """The speed of the clock in the last few seconds, to two digits; the chosen speed if it is close to that."""
    if cluster.stands or is_waiting(cluster, wall):
        return 0.0
    lag = cluster.lag_share(wall)
    return cluster.speed if lag < SLOW_FROM else float(f"{cluster.speed * (1 - lag):.2g}")
