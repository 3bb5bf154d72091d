"""Finds when the spec of a workload last changed. Objects do not record that, so it takes one query for each generation."""

from weakref import WeakKeyDictionary

from django.db.models import Q, QuerySet, Value
from django.db.models.functions import StrIndex
from django.db.models.lookups import GreaterThan

from core.analysis.gaps.inventory import WORKLOADS
from core.analysis.readmodel.history import ROOT, path_of
from core.kubernetes.apiserver.store.retained import RetainedObjects
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.times import parse_timestamp
from core.models import Revision
from core.models.prepared import prepared

KNOWN_MAX = 1000  # generations of one cluster

_known: WeakKeyDictionary[WatchCache, dict[tuple[int, str, int], float]] = WeakKeyDictionary()
"""The times that have been read, which the past shares with the present. They are freed with the watch cache."""


def spec_changed_at(objects: WatchCache, workload: Obj) -> float:
    """Return the cluster time at which a workload got its generation, or the oldest time that is still recorded."""
    uid, generation = workload["metadata"]["uid"], workload["metadata"].get("generation", 1)
    if generation <= 1:
        return created_at(workload)
    present = objects.present if isinstance(objects, RetainedObjects) else objects
    known = _known.setdefault(present, {})
    version = present.loaded_at, uid, generation  # after a reset, the same generation can have another time
    time = known.get(version) or _written_at(present.cluster_id, workload, uid, generation)
    if len(known) >= KNOWN_MAX:
        known.clear()
    known[version] = time
    return time


def created_at(workload: Obj) -> float:
    """Return the cluster time at which a workload was created."""
    return parse_timestamp(workload["metadata"]["creationTimestamp"])


def _written_at(cluster_id: int, workload: Obj, uid: str, generation: int) -> float:
    path = ROOT + path_of(WORKLOADS[workload["kind"]], *key_of(workload))
    field = f'"generation":{generation}'
    first = _first_time(cluster_id, path, uid, field + ",", field + "}")
    return first[0][0] if first else created_at(workload)


@prepared
def _first_time(cluster_id: int, path: str, uid: str, field: str, last_field: str) -> QuerySet[Revision, tuple[float]]:
    """Select the time of the first version whose JSON has the UID, and either form of the field."""
    has_field = _contains(field) | _contains(last_field)
    versions = Revision.objects.filter(has_field, _contains(uid), cluster_id=cluster_id, key=path)
    return versions.order_by("revision").values_list("time")[:1]


def _contains(text: str) -> Q:
    """The lookup `contains` rewrites its argument, so a prepared query cannot use it."""
    return Q(GreaterThan(StrIndex("value", Value(text)), 0))
