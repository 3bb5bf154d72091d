"""Describes a gap in a short phrase, which follows the name of the workload, Service or node."""

from core.analysis.gaps.inventory import JOBS
from core.analysis.gaps.model import Gap, GapKind, Reason
from core.lib.language import tr, trn


def describe(gap: Gap) -> str:
    """Return a translated phrase for a card, such as `wants 7, has 3`."""
    if gap.reason is Reason.OWNER_DELETED:
        return _remains(gap)
    return PHRASES[gap.kind](gap)


def _remains(gap: Gap) -> str:
    if gap.kind is GapKind.REPLICA_SETS:
        return trn("deleted, but {count} ReplicaSet remains", "deleted, but {count} ReplicaSets remain", gap.actual)
    if gap.kind is GapKind.PODS:
        return trn("deleted, but {count} Pod remains", "deleted, but {count} Pods remain", gap.actual)
    if gap.kind is GapKind.ENDPOINTS:
        return trn("deleted, but its EndpointSlice remains", "deleted, but its EndpointSlices remain", gap.actual)
    return tr("deleted, but its rules remain")


def _replica_sets(gap: Gap) -> str:
    if gap.reason is Reason.ABSENT:
        return tr("new template has no ReplicaSet yet") if gap.stale else tr("has no ReplicaSet yet")
    if gap.reason is Reason.TEMPLATE and gap.actual < gap.desired:
        return tr("wants {desired}, new ReplicaSet is at {actual}", desired=gap.desired, actual=gap.actual)
    if gap.reason is Reason.TEMPLATE:
        return tr("old ReplicaSet is not scaled down yet")
    return tr("wants {desired}, ReplicaSet is at {actual}", desired=gap.desired, actual=gap.actual)


def _pods(gap: Gap) -> str:
    if gap.reason is Reason.TEMPLATE:
        return trn("{count} Pod has the old template", "{count} Pods have the old template", len(gap.stale))
    if gap.reason is Reason.SURPLUS:
        return trn("{count} Pod must be replaced", "{count} Pods must be replaced", len(gap.stale))
    if gap.reason is Reason.UNSELECTED:
        return trn("must release {count} Pod", "must release {count} Pods", len(gap.stale))
    if gap.reason is Reason.UNFINISHED:
        return tr("has ended, but is not marked as finished")
    if gap.resource == JOBS:
        return tr("wants {desired} running, has {actual}", desired=gap.desired, actual=gap.actual)
    return tr("wants {desired}, has {actual}", desired=gap.desired, actual=gap.actual)


def _binding(gap: Gap) -> str:
    if gap.reason is Reason.UNSCHEDULABLE:
        return trn("{count} Pod fits on no node", "{count} Pods fit on no node", len(gap.missing))
    return trn("{count} Pod has no node yet", "{count} Pods have no node yet", len(gap.missing))


def _start(gap: Gap) -> str:
    return trn("{count} Pod is not running yet", "{count} Pods are not running yet", len(gap.missing))


def _stop(gap: Gap) -> str:
    return trn("{count} Pod is still terminating", "{count} Pods are still terminating", len(gap.missing))


def _endpoints(gap: Gap) -> str:
    if gap.reason is Reason.ABSENT:
        return tr("has no EndpointSlice yet")
    if gap.reason is Reason.DELETED_POD:
        return trn("still lists a deleted Pod", "still lists {count} deleted Pods", len(gap.stale))
    if gap.reason is Reason.STALE_POD:
        return trn("lists {count} stale endpoint", "lists {count} stale endpoints", len(gap.stale))
    if gap.reason in (Reason.TARGET_PORTS, Reason.SETTINGS):
        return tr("still lists the old ports")
    return trn("{count} ready Pod is not listed yet", "{count} ready Pods are not listed yet", len(gap.missing))


def _rules(gap: Gap) -> str:
    if gap.reason is Reason.ABSENT:
        return tr("has no rules yet")
    if gap.reason is Reason.DELETED_POD:
        return trn("a rule leads to a deleted Pod", "rules lead to {count} deleted Pods", len(gap.stale))
    if gap.reason is Reason.STALE_POD:
        return trn("a rule leads to a stale endpoint", "rules lead to {count} stale endpoints", len(gap.stale))
    if gap.reason in (Reason.TARGET_PORTS, Reason.SETTINGS):
        return tr("rules are out of date")
    return trn("{count} endpoint has no rule yet", "{count} endpoints have no rule yet", len(gap.missing))


def _node_condition(gap: Gap) -> str:
    if gap.reason is Reason.HEARTBEAT:
        return tr("no heartbeat, but not marked as unreachable")
    if gap.reason is Reason.READY_PODS:
        return trn("{count} Pod is still marked as ready", "{count} Pods are still marked as ready", len(gap.missing))
    if gap.missing:
        return tr("lacks the taint {taint}", taint=_short(gap.missing[0]))
    return tr("still has the taint {taint}", taint=_short(gap.stale[0]))


def _short(taint: str) -> str:
    return taint.rpartition("/")[2]


PHRASES = {
    GapKind.REPLICA_SETS: _replica_sets,
    GapKind.PODS: _pods,
    GapKind.BINDING: _binding,
    GapKind.START: _start,
    GapKind.STOP: _stop,
    GapKind.ENDPOINTS: _endpoints,
    GapKind.RULES: _rules,
    GapKind.NODE_CONDITION: _node_condition,
}
