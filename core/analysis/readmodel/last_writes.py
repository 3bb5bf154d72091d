"""The last stored write of each API user, now or at an earlier revision.

Revisions have no database index on their actor, because every write would pay for it. Instead, each process reads a
cluster's revisions once, remembers their numbers by actor, and later reads only the new ones.

Lease renewals are left out. An Event counts only for a user that has written nothing else.
"""

from array import array
from bisect import bisect_right
from collections.abc import Iterator
from dataclasses import dataclass
from threading import Lock
from typing import Any
from weakref import WeakKeyDictionary

import orjson
from django.db.models import QuerySet

from core.analysis.readmodel.history import name_of
from core.journal.sentences import UPDATED_STATUS, wrote
from core.kubernetes.apiserver.store.retained import RetainedObjects
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.pods import node_of
from core.lib.kube.resources import LEASES
from core.lib.language import tr
from core.models import Cluster, Revision
from core.models.prepared import prepared

ROWS_AT_ONCE = 5000
IMPERSONATED = ""
"""Stands for a person who wrote under a component's name. Such a write is not that component's work."""


@dataclass(frozen=True, slots=True)
class StoredWrite:
    """One revision. `version` is 1 for a creation and 0 for a deletion.

    node            the node that this write assigned to a Pod
    is_marking      it set the deletion timestamp
    is_status_only  it changed nothing but the status
    """

    revision: int
    time: float
    actor: str
    resource: str
    kind: str
    name: str
    version: int
    node: str = ""
    is_marking: bool = False
    is_status_only: bool = False

    @property
    def subject(self) -> str:
        """The object that was written, such as `Deployment web`."""
        return f"{self.kind} {self.name.removeprefix('default/')}"

    @property
    def text(self) -> str:
        """What the write did, without its actor."""
        name, subject = self.name.removeprefix("default/"), self.subject
        if self.is_marking:
            return tr("marked {subject} for deletion", subject=subject)
        if self.node:
            return tr("bound {subject} to {node}", subject=subject, node=self.node)
        if self.is_status_only:
            return tr(UPDATED_STATUS, subject=subject)
        return wrote(self.kind, name, self.version)


def last_writes(cluster_id: int, cache: WatchCache, revision: int) -> dict[str, StoredWrite]:
    """Return each user's last write up to `revision`. All times of a cluster share one index."""
    present = cache.present if isinstance(cache, RetainedObjects) else cache
    index = _indexes.get(present) or _indexes.setdefault(present, _WriteIndex(cluster_id))
    with index.lock:
        index.read_up_to(revision)
        return index.last_writes(revision)


class _WriteIndex:
    """The stored revisions of one cluster, in ascending order, by their actor and by whether they are Events."""

    def __init__(self, cluster_id: int) -> None:
        self.lock = Lock()
        self._cluster_id = cluster_id
        self._clear()

    def _clear(self) -> None:
        self._revisions: dict[tuple[str, bool], array[int]] = {}
        self._described: dict[int, StoredWrite] = {}
        self._newest_row: tuple[Any, ...] | None = None
        self._read = 0
        self._forgotten = 0

    def read_up_to(self, revision: int) -> None:
        """Add the new revisions. A reset or a restored checkpoint replaces rows, so the index then starts again."""
        if self._newest_row and _newest_row(self._cluster_id, self._read) != [self._newest_row]:
            self._clear()
        forgotten = next((last for (last,) in _forgotten(self._cluster_id)), 0)
        if forgotten != self._forgotten:
            self._read_survivors(min(forgotten, self._read))
            self._forgotten = forgotten
        newest = _newest_row(self._cluster_id, revision) if revision > self._read else []
        if not newest:
            return
        for key, number in self._rows(self._read, newest[0][0]):
            self._revisions.setdefault(key, array("q")).append(number)
        self._newest_row = newest[0]
        self._read = newest[0][0]

    def _read_survivors(self, last: int) -> None:
        """Retention keeps only the newest version of each key up to `last`."""
        survivors: dict[tuple[str, bool], array[int]] = {}
        for key, number in self._rows(0, last):
            survivors.setdefault(key, array("q")).append(number)
        for key, numbers in self._revisions.items():
            survivors.setdefault(key, array("q")).extend(numbers[bisect_right(numbers, last) :])
        self._revisions = survivors

    def _rows(self, after: int, last: int) -> Iterator[tuple[tuple[str, bool], int]]:
        while rows := _authors(self._cluster_id, after, last):
            for number, actor, resource, cause in rows:
                yield (_author(actor, cause), resource == "events"), number
            after = rows[-1][0]

    def last_writes(self, revision: int) -> dict[str, StoredWrite]:
        """Return each user's last write up to `revision`. Only a write that the previous call lacked costs a query."""
        newest: dict[str, int] = {}
        for (actor, is_event), numbers in self._revisions.items():
            count = bisect_right(numbers, revision)
            if count and not (is_event and actor in newest):
                newest[actor] = numbers[count - 1]
        new = [number for number in newest.values() if number not in self._described]
        known = self._described | {write.revision: write for number in new for write in self._describe(number)}
        self._described = {number: known[number] for number in newest.values() if number in known}
        return {actor: known[number] for actor, number in newest.items() if number in known}

    def _describe(self, revision: int) -> Iterator[StoredWrite]:
        for time, actor, resource, key, version, value, previous in _row(self._cluster_id, revision):
            earlier = next((row[5] for row in _row(self._cluster_id, previous)), None) if previous else None
            name = name_of(key, resource)
            try:
                kind = orjson.loads(value or earlier or "{}").get("kind") or resource
                changes = _changes(orjson.loads(earlier), orjson.loads(value)) if earlier and value else {}
            except Exception as error:
                unreadable.report(error, f"{resource} {name}")
                kind, changes = resource, {}
            yield StoredWrite(revision, time, actor, resource, kind, name, version, **changes)


_indexes: WeakKeyDictionary[WatchCache, _WriteIndex] = WeakKeyDictionary()


def _author(actor: str, cause: int) -> str:
    return IMPERSONATED if cause < 0 and actor.startswith("system:") else actor


def _changes(before: Obj, after: Obj) -> dict[str, Any]:
    is_bound_now = after.get("kind") == "Pod" and not node_of(before)
    has_new_status = before.get("status") != after.get("status")
    return {
        "node": node_of(after) if is_bound_now else "",
        "is_marking": is_deleting(after) and not is_deleting(before),
        "is_status_only": has_new_status and _without_status(before) == _without_status(after),
    }


def _without_status(obj: Obj) -> Obj:
    return obj | {"status": None, "metadata": obj["metadata"] | {"resourceVersion": None, "managedFields": None}}


@prepared
def _forgotten(cluster_id: int) -> QuerySet[Cluster, tuple[int]]:
    return Cluster.objects.filter(pk=cluster_id).values_list("forgotten")


@prepared
def _newest_row(cluster_id: int, revision: int) -> QuerySet[Revision, Any]:
    rows = Revision.objects.filter(cluster_id=cluster_id, revision__lte=revision)
    return rows.order_by("-revision").values_list("revision", "id", "time", "key")[:1]


@prepared
def _authors(cluster_id: int, after: int, last: int) -> QuerySet[Revision, Any]:
    rows = Revision.objects.filter(cluster_id=cluster_id, revision__gt=after, revision__lte=last)
    rows = rows.exclude(resource=LEASES).order_by("revision")
    return rows.values_list("revision", "actor", "resource", "cause")[:ROWS_AT_ONCE]


@prepared
def _row(cluster_id: int, revision: int) -> QuerySet[Revision, Any]:
    rows = Revision.objects.filter(cluster_id=cluster_id, revision=revision)
    return rows.values_list("time", "actor", "resource", "key", "version", "value", "prev_revision")[:1]
