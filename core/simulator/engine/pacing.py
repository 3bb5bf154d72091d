"""Cluster time waits for the slowest role, so that the load of the host never looks like a fault of the cluster.

Each role reports once in ten virtual seconds that it has done what was due, which lets the clock run until five seconds
after its next report (`Cluster.clock_limit`). A worker that is slow, stopped or absent does not report, and every reader of
the row sees the clock stop there. A killed or paused component has nothing due, so it does not hold the clock.

A report is one UPDATE, usually in the transaction that renews the role's Leases. See decision 32.
"""

from operator import itemgetter

from core.models import Cluster
from core.models.cluster import CLOCK_FIELDS, UNTIL_FIELDS, limit_after
from core.models.store import store
from core.models.write_buffer import Table

SLOW_FROM = 0.1  # the share of time that the clock has to lose before users are told
WAITING_FROM = 1.0  # wall seconds that the clock has to be held before it counts as stopped

UPDATE = f"UPDATE core_cluster SET {', '.join(f'{name} = %s' for name in CLOCK_FIELDS)} WHERE id = %s"
CLOCKS = Table("core_cluster", UPDATE, key=itemgetter(-1))


def is_report_due(cluster: Cluster, roles: tuple[str, ...], progress: float) -> bool:
    """Whether reporting `progress` for `roles` would let the clock run further."""
    limit = limit_after(progress)
    return any((until := cluster.until(role)) is None or until < limit for role in roles)


def report(cluster: Cluster, wall: float, roles: tuple[str, ...], progress: float) -> None:
    """Store that `roles` have done all that was due before the virtual time `progress`. `cluster` is the locked row."""
    cluster.extend_clock(wall, roles, progress)
    store.write(CLOCKS, [(*(getattr(cluster, name) for name in CLOCK_FIELDS), cluster.pk)])


def begin(cluster: Cluster, wall: float) -> None:
    """Limit the clock of a new or restored cluster, so that it waits for its first workers too."""
    report(cluster, wall, (), cluster.virtual_time(wall))


def waiting_for(cluster: Cluster, wall: float) -> list[str]:
    """The roles that have stopped the clock; none if it is only slow."""
    if cluster.held_for(wall) < WAITING_FROM:
        return []
    return [role for role in UNTIL_FIELDS if (cluster.until(role) or 0.0) <= cluster.clock_limit]


def actual_speed(cluster: Cluster, wall: float) -> float:
    """The speed of the clock in the last few seconds, to two digits; the chosen speed if it is close to that."""
    if cluster.stands or waiting_for(cluster, wall):
        return 0.0
    lag = cluster.lag_share(wall)
    return cluster.speed if lag < SLOW_FROM else float(f"{cluster.speed * (1 - lag):.2g}")
