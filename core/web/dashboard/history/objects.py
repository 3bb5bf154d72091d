"""Reads the lanes of API objects from their revisions."""

from collections.abc import Iterator, Sequence
from typing import Any

import orjson
from django.db.models import Count, Max, Min, QuerySet

from core.analysis.why.subjects import address_of
from core.lib.kube import unreadable
from core.lib.kube.objects import Key, controller_of, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.resources import CHATTER
from core.models import Revision
from core.models.paging import paged
from core.simulator.engine.history.past import revision_at
from core.web.dashboard.feed.timeline import is_heartbeat
from core.web.dashboard.history.states import DELETED, STATES, UNREADABLE, state_of
from core.web.dashboard.lanes import Change, Lane, Period

OBJECTS_MAX = 1000
REVISIONS_MAX = 20_000
PAGE = 500  # values in one SQL `IN`
ROWS = 200  # in the result of one query
WITHOUT_LANE = (*CHATTER, "endpoints", "")  # Endpoints repeat the EndpointSlices, and "" is no object
COLUMNS = ("key", "resource", "revision", "version", "time", "actor", "cause", "value")


def object_lanes(period: Period) -> tuple[list[Lane], int]:
    """Return the lanes, and the number of changed objects that exceed the limits.

    Every object that changed has a lane, and so has every Pod, node, workload and volume while there is room.
    """
    first, last = (revision_at(period.cluster, time) for time in (period.start, period.end))
    rows = Revision.objects.filter(cluster=period.cluster).exclude(resource__in=WITHOUT_LANE)
    during = rows.filter(revision__gt=first, revision__lte=last)
    keys, omitted = _changed_keys(during)
    before = rows.filter(revision__lte=first).values_list("key", "resource").annotate(newest=Max("revision"))
    initial = [newest for key, _, newest in before if key in keys]
    unchanged = [newest for key, resource, newest in before if key not in keys and resource in STATES]
    if not omitted:
        initial += sorted(unchanged, reverse=True)[: OBJECTS_MAX - len(keys)]
    builder = _LaneBuilder(period)
    for row in rows_with(rows, "revision", initial, COLUMNS):
        builder.add(row, is_initial=True)
    for row in rows_with(during, "key", sorted(keys), COLUMNS):
        builder.add(row, is_initial=False)
    return builder.finish(), omitted


def rows_with(rows: QuerySet[Revision], column: str, values: Sequence[Any], columns: Sequence[str]) -> Iterator[Any]:
    """Yield the rows whose `column` has one of the values. The rows of one value come oldest first."""
    for start in range(0, len(values), PAGE):
        page = rows.filter(**{f"{column}__in": values[start : start + PAGE]})
        yield from paged(page, "revision", columns, ROWS)


def _changed_keys(during: QuerySet[Revision]) -> tuple[set[str], int]:
    """Choose the objects within the limits. Each resource gets its turn, so Pods cannot crowd out their owners."""
    counted = during.values_list("key", "resource").annotate(count=Count("pk"), first=Min("revision"))
    places: dict[str, int] = {}
    ranked = []
    for key, resource, count, _ in counted.order_by("-count", "first"):
        places[resource] = places.get(resource, 0) + 1
        ranked.append((places[resource], key, count))
    keys, room = set(), REVISIONS_MAX
    for _, key, count in sorted(ranked)[:OBJECTS_MAX]:
        if count <= room:
            keys.add(key)
            room -= count
    return keys, len(ranked) - len(keys)


class _LaneBuilder:
    def __init__(self, period: Period) -> None:
        self.period = period
        self.lanes: list[Lane] = []
        self.existing: dict[str, Lane] = {}  # by etcd key; an object that is created again gets a new lane
        self.owners: dict[str, tuple[str, str]] = {}  # UID → the UID and the key of its controller

    def add(self, row: tuple[Any, ...], *, is_initial: bool) -> None:
        path, resource, revision, version, time, actor, cause, value = row
        at = self.period.seconds(max(time, self.period.start))
        if value is None:
            if deleted := self.existing.pop(path, None):
                deleted.changes.append(Change(at, *DELETED, False, actor, revision, cause))
            return
        obj = orjson.loads(value)
        key = key_of(obj)
        if path not in self.existing:
            uid, owner = obj["metadata"].get("uid", path), "" if resource == "nodes" else str(key)
            self.existing[path] = Lane(uid, obj.get("kind", resource), key.name, address_of(resource, key), owner)
            self.lanes.append(self.existing[path])
        lane = self.existing[path]
        try:
            lane.node = key.name if resource == "nodes" else node_of(obj) if resource == "pods" else ""
            if controller := controller_of(obj):
                self.owners[lane.id] = controller["uid"], str(Key(key.namespace, controller["name"]))
            state, tone = state_of(resource, obj, version)
        except Exception as error:
            unreadable.report(error, obj)
            state, tone = UNREADABLE
        if is_initial:
            lane.changes.append(Change(at, state, tone, is_initial=True))
        elif not (is_heartbeat(resource, actor) and lane.changes and lane.changes[-1].state == state):
            lane.changes.append(Change(at, state, tone, False, actor, revision, cause))

    def finish(self) -> list[Lane]:
        for lane in self.lanes:
            uid, seen = lane.id, set()
            while uid in self.owners and uid not in seen:  # owner references can form a cycle
                seen.add(uid)
                uid, lane.owner = self.owners[uid]
        return self.lanes
