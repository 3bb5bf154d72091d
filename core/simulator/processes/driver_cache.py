"""The drivers that a worker keeps in memory between slices, with their streams and CPU shares."""

import time
from collections import OrderedDict
from typing import Any

from core.models import RoleState
from core.models.prepared import prepared_cursor
from core.simulator.engine import memory
from core.simulator.engine.clock import WallClock
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.processes.cpu_shares import CpuShares
from core.simulator.processes.request_totals import share_counts
from core.simulator.processes.role_states import owner, unnoted
from core.simulator.processes.sizing import HOSTS_MAX
from core.simulator.processes.streams.worker import Relay

WALL_SHARE = 0.2  # of a slice's time, which therefore ends after five times its length at the latest
STANDING = (
    "SELECT c.paused, c.asleep, s.owner FROM core_cluster c"
    " LEFT JOIN core_rolestate s ON s.cluster_id = c.id WHERE c.id = %s"
)
drivers: OrderedDict[int, Driver] = OrderedDict()
relays: dict[int, Relay] = {}
unfinished: set[int] = set()  # the clusters that used up their last slice
shares = CpuShares()


def slice_time() -> float:
    """Return the seconds that a slice counts: mostly CPU time, so that waiting for other writers does not use it up."""
    return (1 - WALL_SHARE) * time.thread_time() + WALL_SHARE * time.monotonic()


def standing_of(cluster_id: int) -> tuple[Any, ...]:
    """Return whether the cluster is paused (None if it is gone), when it was suspended, and its owner."""
    with prepared_cursor() as cursor:
        cursor.execute(STANDING, [cluster_id])
        return cursor.fetchone() or (None, None, "")


def driver_of(cluster_id: int, *, is_opening: bool = False) -> Driver | None:
    """The warm driver of this process, or a new one. None while the cluster is asleep or gone, and while it is paused
    unless a stream is open or opening."""
    paused, asleep, claimed_by = standing_of(cluster_id)
    if paused is None or asleep is not None:
        let_go(cluster_id)
        return None
    if paused and not is_opening:
        if cluster_id in drivers and claimed_by == owner():
            drivers[cluster_id].flush()
        if relays.get(cluster_id) and claimed_by != owner():  # a step has taken the cluster
            let_go(cluster_id)
        return drivers[cluster_id] if relays.get(cluster_id) else None
    driver = drivers.get(cluster_id)
    if driver is None or claimed_by != owner():
        let_go(cluster_id)
        let_go_of_others()
        driver = drivers[cluster_id] = Driver(Host(cluster_id, WallClock(), owner()), slice_time)
        share_counts(driver.host.server)
        if len(drivers) > HOSTS_MAX:
            let_go(next(iter(drivers)))
    drivers.move_to_end(cluster_id)
    return driver


def let_go(cluster_id: int) -> None:
    """Drop the caches of a cluster, and end its streams."""
    unfinished.discard(cluster_id)
    shares.forget(cluster_id)
    if (relay := relays.pop(cluster_id, None)) is not None:
        relay.abandon()
    if (driver := drivers.pop(cluster_id, None)) is not None:
        unnoted.pop(driver, None)
        memory.dropped()


def let_go_of_others() -> None:
    """Drop the caches of clusters that another worker drives by now, or nobody: their next wake-ups go elsewhere."""
    mine = set(RoleState.objects.filter(owner=owner()).values_list("cluster_id", flat=True))
    for cluster_id in drivers.keys() - mine:
        let_go(cluster_id)
