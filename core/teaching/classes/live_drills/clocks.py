"""Keeps the clusters of a live drill at one cluster time. Each function can be repeated after a crash.

A clock never goes back, so the clocks that are behind catch up with the one that is ahead. None waits for another:
a team that overloads its cluster cannot stop the room.
"""

from collections.abc import Sequence

from core.journal.actors import TEACHER
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle import suspension
from core.simulator.engine.loop import control
from core.simulator.engine.loop.clock_changes import catch_up, is_at_stop, stop_at

DRIFT_MAX = 0.25  # virtual seconds that a running clock can be behind before it is corrected


def run_together(clusters: Sequence[Cluster], end: float | None = None) -> None:
    """Keep all clusters awake, and run their clocks at 1×. With an `end`, each pauses at that virtual time."""
    is_resuming = any(cluster.paused for cluster in clusters)
    for cluster in clusters:
        suspension.touch(cluster)
        if cluster.clock_stop != end:
            stop_at(cluster, end, pauses=end is not None)
            cluster.refresh_from_db()
        if cluster.speed != 1:
            control.set_speed(cluster, 1, by=TEACHER)
        if cluster.paused and not is_at_stop(cluster):
            control.resume(cluster, by=TEACHER, keeps_stop=True)
    wall = WallClock().wall()
    latest = _latest_time(clusters, wall)
    tolerance = 0.0 if is_resuming else DRIFT_MAX
    for cluster in clusters:
        now = cluster.virtual_time(wall)
        if latest - now > tolerance and now < cluster.clock_limit:
            catch_up(cluster, latest, wall)


def have_ended(clusters: Sequence[Cluster], end: float | None) -> bool:
    """Return whether the workers have paused all clocks at the `end` of `run_together`."""
    return end is not None and all(cluster.paused and cluster.clock_base >= end for cluster in clusters)


def stop_together(clusters: Sequence[Cluster], end: float | None = None) -> None:
    """Pause all clocks at one time. If a worker is too far behind, its clock runs on and pauses at that time."""
    for cluster in clusters:
        is_catching_up = cluster.clock_stop not in (None, end)
        if not cluster.paused and not is_catching_up:
            control.pause(cluster, by=TEACHER)
    wall = WallClock().wall()
    latest = _latest_time(clusters, wall)
    for cluster in clusters:
        if cluster.virtual_time(wall) < latest:
            _bring_to(cluster, latest)
        if not cluster.paused and WallClock().now(cluster) >= latest:
            control.pause(cluster, by=TEACHER)


def _bring_to(cluster: Cluster, time: float) -> None:
    suspension.touch(cluster)
    if WallClock().now(cluster) < cluster.clock_limit:
        catch_up(cluster, time, WallClock().wall())
    if WallClock().now(cluster) < time:
        stop_at(cluster, time, pauses=True)
        if cluster.paused:
            control.resume(cluster, by=TEACHER, keeps_stop=True)


def _latest_time(clusters: Sequence[Cluster], wall: float) -> float:
    return max((cluster.virtual_time(wall) for cluster in clusters), default=0.0)
