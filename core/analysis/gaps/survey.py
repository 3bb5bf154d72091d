"""Finds all gaps of a cluster in one pass, and what holds each of them up."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cache
from weakref import WeakKeyDictionary

from core.analysis.gaps.availability import loop_unavailability, outage, unreachable_nodes
from core.analysis.gaps.endpoints import endpoint_gaps
from core.analysis.gaps.garbage import garbage_gaps
from core.analysis.gaps.inventory import WORKLOADS, Inventory, is_top_level
from core.analysis.gaps.memo import Entries, Memo
from core.analysis.gaps.model import Gap, GapKind, ReplicaCounts
from core.analysis.gaps.nodes import heartbeats, node_gaps
from core.analysis.gaps.pods import pod_gaps
from core.analysis.gaps.rules import rule_gaps
from core.analysis.gaps.workloads import compare
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import Obj, key_of
from core.lib.language import language

ORDER = {kind: index for index, kind in enumerate(GapKind)}
COUNTED = frozenset({GapKind.REPLICA_SETS, GapKind.PODS, GapKind.BINDING, GapKind.START, GapKind.STOP})
"""The kinds of gap that `kubectl get` shows as counts. An exercise that hides anything has only these, and a role's."""

_memos: WeakKeyDictionary[WatchCache, Entries] = WeakKeyDictionary()
"""The results of each cluster's last pass. They are freed with its watch cache."""


@dataclass(frozen=True, slots=True)
class Survey:
    """A cluster's top-level workloads with their counts, and its gaps in the order of `GapKind`."""

    workloads: list[tuple[Obj, ReplicaCounts]]
    gaps: list[Gap]


def gaps_of(view: ClusterView) -> list[Gap]:
    """Return the gaps of a view, in the order in which a change passes through the loops."""
    return survey_of(view).gaps


def survey_of(view: ClusterView) -> Survey:
    """Return the survey of a view. It holds only names, so it needs no Secret filter.

    It is computed once for each language, because `held_by` has a translated name.
    """
    original = view.unfiltered or view
    surveys: dict[str, Survey] = original.derived.setdefault(Survey, {})
    if language() not in surveys:
        surveys[language()] = _survey(original)
    return surveys[language()]


@isolating
def replica_counts(view: ClusterView, workload: Obj) -> ReplicaCounts:
    """Count the Pods of a Deployment, ReplicaSet, ReplicationController, StatefulSet, DaemonSet or Job."""
    original = view.unfiltered or view
    if original is not view:  # the filter can mask a part of the template
        workload = original.objects.get(WORKLOADS[workload["kind"]], *key_of(workload)) or workload
    return compare(inventory_of(original), workload, _memo_of(original)).counts


def inventory_of(view: ClusterView) -> Inventory:
    """Return the indexes of a view's objects, which all of its readers share."""
    inventory: Inventory = view.derived.setdefault(Inventory, Inventory(view.objects))
    return inventory


def _memo_of(view: ClusterView) -> Memo:
    return Memo(_memos.get(view.objects) if isinstance(view.objects, WatchCache) else None)


@isolating
def _survey(view: ClusterView) -> Survey:
    inventory, memo = inventory_of(view), _memo_of(view)
    compared = [(workload, compare(inventory, workload, memo)) for workload in inventory.workloads()]
    gaps = [comparison.gap for _, comparison in compared if comparison.gap]
    gaps += garbage_gaps(inventory)
    gaps += (gap for gap in pod_gaps(inventory, memo) if not gap.node or gap.component in view.parts)
    if view.hidden:
        gaps = [gap for gap in gaps if gap.kind in COUNTED]
        gaps += _own_work(view, inventory, memo)
    else:
        gaps += endpoint_gaps(inventory, memo)
        gaps += () if view.is_past else rule_gaps(view, inventory, memo)
        gaps += node_gaps(inventory, overdue_nodes(view), memo)
        gaps = _with_holders(view, gaps)
    if isinstance(view.objects, WatchCache):
        _memos[view.objects] = memo.entries
    gaps.sort(key=lambda gap: (ORDER[gap.kind], gap.key, gap.node))
    return Survey([(workload, each.counts) for workload, each in compared if is_top_level(workload)], gaps)


def _own_work(view: ClusterView, inventory: Inventory, memo: Memo) -> Iterator[Gap]:
    """Yield the gaps that are not counts, but that the user has to close. They point at no hidden component."""
    if ManualRole.ENDPOINT_SLICE in view.manual_roles:
        yield from endpoint_gaps(inventory, memo)
    if ManualRole.NODE_LIFECYCLE in view.manual_roles:
        yield from node_gaps(inventory, overdue_nodes(view), memo)


def overdue_nodes(view: ClusterView) -> frozenset[str]:
    """An old Lease reveals nothing about its node while no Lease is renewed.

    That happens during an outage of the API server or etcd, and when a busy server's clock runs ahead of the components.
    """
    found = heartbeats(view.objects, view.now)
    if not found.overdue or outage(view):
        return frozenset()
    return found.outlived | (found.overdue & unreachable_nodes(view))


def _with_holders(view: ClusterView, gaps: list[Gap]) -> list[Gap]:
    holder = cache(lambda component, loop: loop_unavailability(view, component, loop))
    return [replace(gap, held_by=held) if (held := holder(gap.component, gap.loop)) else gap for gap in gaps]
