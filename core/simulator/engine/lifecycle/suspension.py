"""Suspends idle clusters, so that they use no CPU time or memory.

The clock of a suspended cluster is stopped: no Lease expires, no CronJob is late, and a chaos experiment waits. No
worker drives it, and every process drops its caches of it (`Announcement.is_idle`). Any access calls `touch`, which
resumes it: a page, a WebSocket, kubectl or a command. A dashboard counts as activity while it is in the foreground, and
a watch while it is open.

While the host is off or asleep, no worker reports progress, so the clocks wait (`core.simulator.engine.pacing`).
"""

from collections.abc import Callable, Collection
from contextlib import suppress
from math import inf

from django.conf import settings
from django.db.models import QuerySet

from core.journal import announce
from core.journal.events import ClockSet
from core.kubernetes.etcd import Group
from core.lib.instance.peers import peers
from core.models import Cluster
from core.models.cluster import CLOCK_FIELDS
from core.models.prepared import prepared
from core.models.refusals import NotWritable
from core.models.turns import turn
from core.simulator.engine.clock import WallClock

GUESTS_SLEEP = 600.0  # wall seconds without anybody; other clusters sleep only if a setting says after how long
NOTED_EVERY = 10.0  # wall seconds between two notes that somebody is here

_active: set[int] = set()  # the clusters that wait for `store_activity`


def touch(cluster: Cluster) -> None:
    """Record activity, and resume the cluster if it is suspended. A read-only database is not an error."""
    wall = WallClock().wall()
    with suppress(NotWritable):
        if cluster.asleep is not None:
            _turn(cluster, lambda row: row.asleep is not None, falls=False)
        if peers.instance and NOTED_EVERY < wall - cluster.touched < idle_timeout(cluster) / 2:
            _active.add(cluster.pk)  # in a web process, so that a read waits for no write
        elif wall - cluster.touched > NOTED_EVERY:
            with turn():
                Cluster.objects.filter(pk=cluster.pk).update(touched=wall)
            cluster.touched = wall


def store_activity() -> None:
    """Record the activity that `touch` has deferred."""
    if cluster_ids := set(_active):
        with suppress(NotWritable), turn():
            Cluster.note(cluster_ids, touched=WallClock().wall())
        _active.difference_update(cluster_ids)


def keep_awake(cluster_id: int) -> None:
    """Call `touch` by cluster ID. The cluster may have been deleted."""
    with suppress(Cluster.DoesNotExist):
        touch(Cluster.read(cluster_id))


def touch_all(cluster_ids: Collection[int]) -> None:
    """Record activity in several clusters with one write. Raises NotWritable."""
    with turn():
        Cluster.note(cluster_ids, touched=WallClock().wall())
    for cluster in Cluster.objects.filter(pk__in=cluster_ids).exclude(asleep=None):
        keep_awake(cluster.pk)


def suspend(cluster: Cluster) -> None:
    """Suspend the cluster now, even if it was just used."""
    _turn(cluster, lambda row: row.asleep is None, falls=True)


@prepared
def _awake() -> QuerySet[Cluster]:
    return Cluster.objects.filter(asleep=None).defer("created_at", "signing_key", "admission", "etcd")


def suspend_idle() -> list[Cluster]:
    """Suspend the clusters that are idle. Return all that were awake, as they are now."""
    wall, clusters = WallClock().wall(), _awake()
    for cluster in clusters:
        if is_idle(cluster, wall):
            _turn(cluster, lambda row: is_idle(row, wall), falls=True)  # somebody may have come meanwhile
    return clusters


def is_idle(cluster: Cluster, wall: float) -> bool:
    """Return whether the cluster's idle timeout has passed. Creating it or changing its clock counts as activity."""
    last = max(cluster.touched, cluster.clock_anchor)
    return cluster.asleep is None and wall - last > idle_timeout(cluster)


def idle_timeout(cluster: Cluster) -> float:
    """Return the cluster's idle timeout in wall seconds."""
    return min(GUESTS_SLEEP if cluster.guest else inf, settings.SLEEP_AFTER)


def _turn(cluster: Cluster, is_wanted: Callable[[Cluster], bool], *, falls: bool) -> None:
    """Have it fall asleep or wake, if `is_wanted` still holds when its row is ours."""
    wall = WallClock().wall()
    with Group(cluster.pk, WallClock().now).transaction() as transaction:
        row = transaction.cluster
        if is_turned := is_wanted(row):
            row.anchor(wall)
            row.asleep = wall if falls else None
            row.topology += 1
            row.save(update_fields=["asleep", "topology", *CLOCK_FIELDS])
            transaction.record(ClockSet(row.paused, row.speed, asleep=falls))
    if is_turned:
        announce(transaction, topology=True)
    cluster.refresh_from_db()
