"""Finds when the spec of a workload last changed. Objects do not say that, so it takes one query for each generation."""

from weakref import WeakKeyDictionary

from django.db.models import Q

from core.analysis.gaps.inventory import WORKLOADS
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.history import ROOT, Objects, path_of
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.times import parse_timestamp
from core.models import Revision

_known: WeakKeyDictionary[Objects, dict[tuple[str, int], float]] = WeakKeyDictionary()
"""The times of the current generations, by UID and generation. They are freed with the cluster's watch cache."""


def spec_times(view: ClusterView, workloads: list[Obj]) -> list[float]:
    """Return the cluster time at which each workload got its generation, or the oldest time that is still recorded."""
    before, times = _known.get(view.objects, {}), {}
    for workload in workloads:
        version = workload["metadata"]["uid"], workload["metadata"].get("generation", 1)
        times[version] = before.get(version) or _written_at(view.cluster.pk, workload, *version)
    _known[view.objects] = times
    return [times[each["metadata"]["uid"], each["metadata"].get("generation", 1)] for each in workloads]


def created_at(workload: Obj) -> float:
    """Return the cluster time at which a workload was created."""
    return parse_timestamp(workload["metadata"]["creationTimestamp"])


def _written_at(cluster_id: int, workload: Obj, uid: str, generation: int) -> float:
    if generation <= 1:
        return created_at(workload)
    path = ROOT + path_of(WORKLOADS[workload["kind"]], *key_of(workload))
    field = f'"generation":{generation}'
    has_generation = Q(value__contains=field + ",") | Q(value__contains=field + "}")
    versions = Revision.objects.filter(has_generation, cluster_id=cluster_id, key=path, value__contains=uid)
    return versions.order_by("revision").values_list("time", flat=True).first() or created_at(workload)
