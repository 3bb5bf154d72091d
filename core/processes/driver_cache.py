"""The drivers that a worker keeps in memory between slices, with their streams and CPU shares."""

import time
from collections import OrderedDict
from typing import Any

from core.engine import memory
from core.engine.clock import WallClock
from core.engine.loop.drive import Driver
from core.engine.loop.host import Host
from core.models import RoleState
from core.models.prepared import prepared_cursor
from core.processes.cpu_shares import CpuShares
from core.processes.request_totals import share_counts
from core.processes.role_states import owner, unnoted
from core.processes.streams.worker import Relay

HOSTS_MAX = 256  # clusters whose caches one worker keeps: the largest class, and what else there is

WALL_SHARE = 0.2  # of a slice's time, which therefore ends after five times its length at the latest
STANDING = (
    "SELECT c.paused, c.asleep, s.owner FROM core_cluster c"
    " LEFT JOIN core_rolestate s ON s.cluster_id = c.id AND s.role = %s WHERE c.id = %s"
)
drivers: OrderedDict[tuple[int, str], Driver] = OrderedDict()
relays: dict[tuple[int, str], Relay] = {}
unfinished: set[tuple[int, str]] = set()  # the roles that used up their last slice
shares = CpuShares()


def slice_time() -> float:
    """Return the seconds that a slice counts: mostly CPU time, so that waiting for other writers does not use it up."""
    return (1 - WALL_SHARE) * time.thread_time() + WALL_SHARE * time.monotonic()


def standing_of(cluster_id: int, role: str) -> tuple[Any, ...]:
    """Return whether the cluster is paused (None if it is gone), when it was suspended, and the role's owner."""
    with prepared_cursor() as cursor:
        cursor.execute(STANDING, [role, cluster_id])
        return cursor.fetchone() or (None, None, "")


def driver_of(cluster_id: int, role: str, *, is_opening: bool = False) -> Driver | None:
    """The warm driver of this process, or a new one. None while the cluster is asleep or gone, and while it is paused
    unless a stream is open or opening."""
    key = (cluster_id, role)
    paused, asleep, claimed_by = standing_of(cluster_id, role)
    if paused is None or asleep is not None:
        let_go(key)
        return None
    if paused and not is_opening:
        if key in drivers and claimed_by == owner():
            drivers[key].flush()
        if relays.get(key) and claimed_by != owner():  # a step has taken the role
            let_go(key)
        return drivers[key] if relays.get(key) else None
    driver = drivers.get(key)
    if driver is None or claimed_by != owner():
        let_go(key)
        let_go_of_others()
        driver = drivers[key] = Driver(Host(cluster_id, (role,), WallClock(), owner()), slice_time)
        share_counts(driver.host.server)
        if len(drivers) > HOSTS_MAX:
            let_go(next(iter(drivers)))
    drivers.move_to_end(key)
    return driver


def let_go(key: tuple[int, str]) -> None:
    """Drop the caches of a cluster, and end its streams."""
    unfinished.discard(key)
    shares.forget(key)
    if (relay := relays.pop(key, None)) is not None:
        relay.abandon()
    if (driver := drivers.pop(key, None)) is not None:
        unnoted.pop(driver, None)
        memory.dropped()


def let_go_of_others() -> None:
    """Drop the caches of clusters that another worker drives by now, or nobody: their next wake-ups go elsewhere."""
    mine = set(RoleState.objects.filter(owner=owner()).values_list("cluster_id", "role"))
    for key in drivers.keys() - mine:
        let_go(key)
