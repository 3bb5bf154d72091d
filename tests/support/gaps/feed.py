"""Reads the gaps as the dashboard receives them."""

from core.lib.kube.objects import Obj
from core.web.dashboard.feed.snapshot import snapshot
from tests.support.wall_clock import stop_wall_clock
from tests.support.world import World


def snapshot_of(world: World) -> Obj:
    """Return the feed's snapshot. The feed follows the wall clock, so set that to the world's time."""
    world.cluster.refresh_from_db()
    world.cluster.anchor(stop_wall_clock().time, now=world.now)
    world.cluster.save(update_fields=["clock_base", "clock_anchor"])
    return snapshot(world.host.server)


def open_gaps(world: World) -> list[Obj]:
    """Return `status.gaps.open` of the feed's snapshot."""
    gaps: list[Obj] = snapshot_of(world)["status"]["gaps"]["open"]
    return gaps
