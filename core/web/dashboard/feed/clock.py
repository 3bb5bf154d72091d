"""What the page knows of a cluster's clock."""

from math import inf
from typing import Any

from core.models import Cluster
from core.simulator.engine import pacing
from core.simulator.engine.clock import WallClock


def clock_of(cluster: Cluster) -> dict[str, Any]:
    """`until` is the virtual time at which the page's clock has to stop too. `actual` is the real speed while it is below
    the chosen one, else None."""
    clock: dict[str, Any] = {"speed": cluster.speed, "paused": cluster.stands, "asleep": cluster.asleep is not None}
    if cluster.clock_limit == inf:
        return clock
    actual = pacing.actual_speed(cluster, WallClock().wall())
    is_slow = actual < cluster.speed and not cluster.stands
    return clock | {"until": cluster.clock_limit, "actual": actual if is_slow else None}
