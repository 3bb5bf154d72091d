"""Fills the window of a new watch cache from the revision log.

A client can list at one web process, and then watch at another that has only just loaded the cluster.
"""

from collections.abc import Iterator
from typing import Any

from django.db.models import OuterRef, QuerySet, Subquery

from core.kubernetes.apiserver.store.stored import Stored
from core.kubernetes.apiserver.store.watchcache import Event, WatchCache, place_of
from core.models import Cluster, Revision
from core.models.prepared import prepared

CHANGES_MAX = 128
PORTION = 32  # changes read at once, because each can have megabytes
BYTES_MAX = 512 << 10


def fill_window(cache: WatchCache) -> None:
    """Add the latest changes to the window of a cache that no other thread uses yet."""
    for event in _events_until(cache.cluster_id, cache.window_start):
        if event.revision != cache.window_start or cache.window_bytes > BYTES_MAX:
            return
        cache.window.appendleft(event)
        cache.window_bytes += event.size
        cache.window_start -= 1


def _events_until(cluster_id: int, newest: int) -> Iterator[Event]:
    """Yield the newest first, as far as the log has both versions of the object."""
    oldest = max(Cluster.read(cluster_id).compacted, newest - CHANGES_MAX)
    for key, value, previous, prev_revision, *origin in _in_portions(cluster_id, oldest, newest):
        revision = origin[0]
        then = Stored(previous.encode(), prev_revision) if previous else None
        if value and (then or not prev_revision):
            now = Stored(value.encode(), revision)
            yield Event("MODIFIED" if then else "ADDED", *place_of(key), now, then, *origin)
        elif then:
            yield Event("DELETED", *place_of(key), then.gone(revision), then, *origin)
        else:
            return


def _in_portions(cluster_id: int, oldest: int, newest: int) -> Iterator[Any]:
    for last in range(newest, oldest, -PORTION):
        yield from _changes(cluster_id, max(oldest, last - PORTION), last)


@prepared
def _changes(cluster_id: int, after: int, last: int) -> QuerySet[Revision, Any]:
    log = Revision.objects.filter(cluster_id=cluster_id)
    previous = Subquery(log.filter(revision=OuterRef("prev_revision")).values("value")[:1])
    rows = log.filter(revision__gt=after, revision__lte=last).annotate(previous=previous).order_by("-revision")
    return rows.values_list("key", "value", "previous", "prev_revision", "revision", "actor", "cause", "time")
