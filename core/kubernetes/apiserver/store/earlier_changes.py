"""Fills the window of a new watch cache from the revision log.

A client can list at one web process, and then watch at another that has only just loaded the cluster.
"""

from collections.abc import Iterator
from typing import Any

from django.db.models import OuterRef, QuerySet, Subquery

from core.kubernetes.apiserver.store.stored import Stored
from core.kubernetes.apiserver.store.watchcache import Event, WatchCache, place_of
from core.models import Cluster, Revision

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
    log = Revision.objects.filter(cluster_id=cluster_id)
    previous = Subquery(log.filter(revision=OuterRef("prev_revision")).values("value")[:1])
    rows = log.filter(revision__gt=oldest, revision__lte=newest).annotate(previous=previous).order_by("-revision")
    for row in _in_portions(rows):
        revision = row.revision or 0
        then = Stored(row.previous.encode(), row.prev_revision) if row.previous else None
        origin = revision, row.actor, row.cause, row.time
        if row.value and (then or not row.prev_revision):
            now = Stored(row.value.encode(), revision)
            yield Event("MODIFIED" if then else "ADDED", *place_of(row.key), now, then, *origin)
        elif then:
            yield Event("DELETED", *place_of(row.key), then.gone(revision), then, *origin)
        else:
            return


def _in_portions(rows: QuerySet[Any]) -> Iterator[Any]:
    for start in range(0, CHANGES_MAX, PORTION):
        yield from rows[start : start + PORTION]
