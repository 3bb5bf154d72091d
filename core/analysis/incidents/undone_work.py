"""Reports what a stopped, paused or cut-off part leaves undone, or else what it would not do."""

from collections.abc import Iterable, Iterator, Sequence

from core.analysis.gaps import Gap, GapKind, Reason, describe, replica_counts
from core.analysis.gaps.availability import (
    FailurePoint,
    Unavailability,
    lease_unavailability,
    outage,
    unavailability_of,
)
from core.analysis.incidents.disabled_loops import disabled_loop
from core.analysis.incidents.held_gaps import (
    OF_PODS,
    OF_WORKLOADS,
    blocked_workloads,
    is_unused_rule,
    owner_of,
    stale_pods_run,
)
from core.analysis.incidents.problem import Problem, Source
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.answer import Clause, waits
from core.analysis.why.subjects import address_of
from core.lib.kube.controlplane import APISERVER, CONTROLLER_MANAGER, ETCD, KUBE_PROXY, SCHEDULER, kind_of
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Key
from core.lib.kube.resources import REGISTRY
from core.lib.language import marked, tr, trn

UNDONE_MAX = 3  # sentences; one more counts the rest
NO_CONTAINER_CHANGES = marked("The containers on {node} keep running, but none is started, restarted or stopped.")
EFFECTS = {
    APISERVER: marked("Pods keep running, but you cannot read or change any object."),
    ETCD: marked("Pods keep running, but no object can change, so lost ones are not replaced."),
    CONTROLLER_MANAGER: marked("Pods keep running, but lost ones are not replaced."),
    SCHEDULER: marked("Pods keep running, but new ones stay Pending."),
    "cloud-controller-manager": marked("A new Service of the type LoadBalancer gets no external IP address."),
    "cluster-autoscaler": marked("No node is added for Pods that do not fit, and no unneeded node is removed."),
    "controller/deployment": marked("Pods keep running, but no Deployment is scaled or rolled out."),
    "controller/replicaset": marked("Pods keep running, but no ReplicaSet creates or deletes any."),
    "controller/endpoint-slice": marked("Services keep their endpoints, even if those Pods are gone."),
    "controller/node": marked("A node that fails stays Ready, and its Pods are not evicted."),
    "controller": marked("Its work is not done, while the other controllers keep running."),
    KUBE_PROXY: marked("The node's rules for Services are no longer updated."),
    "kubelet": NO_CONTAINER_CHANGES,
    "runtime": NO_CONTAINER_CHANGES,
    FailurePoint.WIRE: marked("The containers on {node} keep running, but it learns of no new Pods or endpoints."),
    FailurePoint.MACHINE: marked("Nothing runs on {node}, and its Pods are not replaced before they are evicted."),
}
"""What stops without a part, by its kind or by where it fails."""


def undone_work(view: ClusterView, problems: Sequence[Problem]) -> list[Clause]:
    """Return a few sentences about the gaps that the parts with these problems hold open, most urgent first."""
    held = [gap for problem in problems for gap in problem.gaps]
    groups = list(group_by([*held, *blocked_workloads(view, held)], _sentence_key).values())
    groups.sort(key=lambda group: _rank(view, group[0]))
    shown = groups if len(groups) <= UNDONE_MAX + 1 else groups[:UNDONE_MAX]
    clauses = [waits(_sentence(view, group), address_of(*owner_of(group[0]))) for group in shown]
    if others := {owner_of(group[0]) for group in groups[len(shown) :]}:
        text = trn("{count} more object is waiting", "{count} more objects are waiting", len(others))
        clauses.append(waits(text, next(each.subject for each in problems if each.gaps)))
    return clauses


def _sentence_key(gap: Gap) -> tuple[object, ...]:
    """A Deployment and its ReplicaSets share a sentence."""
    return ("", owner_of(gap)) if gap.kind in OF_WORKLOADS else (gap.kind, owner_of(gap), gap.node)


def _rank(view: ClusterView, gap: Gap) -> tuple[bool | int, ...]:
    """The user's own objects come first, and among them what fails requests. The rest is in the order of the loops."""
    is_system = owner_of(gap)[1].namespace.startswith("kube-")
    fails_requests = gap.reason is Reason.DELETED_POD and not is_unused_rule(gap) and not stale_pods_run(view, gap)
    return is_system, not fails_requests, gap.held_by is None, list(GapKind).index(gap.kind)


def _sentence(view: ClusterView, gaps: list[Gap]) -> str:
    gap = gaps[0]
    resource, key = owner_of(gap)
    name = f"{REGISTRY[resource].kind} {short_name(key)}"
    if gap.reason is Reason.OWNER_DELETED:
        text = ""
    elif gap.kind in OF_WORKLOADS:
        text = _of_workload(view, gap, name)
    elif gap.kind in OF_PODS:
        text = _of_bare_pod(gap, name) if resource == "pods" else _of_pods(gap, name)
    elif gap.kind is GapKind.ENDPOINTS:
        text = _of_endpoints(gap, name)
    elif gap.kind is GapKind.RULES:
        text = _of_rules(view, gap, name)
    elif gap.reason is Reason.HEARTBEAT:
        text = tr("{name} sends no heartbeats, but is not marked as unreachable", name=name)
    else:
        text = ""
    place = f" ({gap.node})" if gap.kind is GapKind.RULES else ""
    return text or f"{name}{place}: {describe(gap)}"


def short_name(key: Key) -> str:
    """Return an object's name, with its namespace unless that is `default`."""
    return str(key).removeprefix("default/")


def _of_workload(view: ClusterView, gap: Gap, name: str) -> str:
    """Compare the top-level workload with its Pods, whichever controller in between has stopped."""
    resource, key = owner_of(gap)
    workload = view.objects.get(resource, *key)
    if workload is None or gap.reason in (Reason.UNFINISHED, Reason.UNSELECTED):
        return ""
    if workload["kind"] == "Job":
        return trn(
            "{name} wants {count} running Pod and has {existing}",
            "{name} wants {count} running Pods and has {existing}",
            gap.desired,
            name=name,
            existing=gap.actual,
        )
    counts = replica_counts(view, workload)
    outdated = counts.existing - counts.updated
    if outdated and counts.existing >= counts.desired > counts.updated:
        return trn(
            "{name} has a new template, but {count} Pod still has the old one",
            "{name} has a new template, but {count} Pods still have the old one",
            outdated,
            name=name,
        )
    if counts.existing == counts.desired:
        return ""
    return trn(
        "{name} wants {count} Pod and has {existing}",
        "{name} wants {count} Pods and has {existing}",
        counts.desired,
        name=name,
        existing=counts.existing,
    )


def _of_bare_pod(gap: Gap, name: str) -> str:
    if gap.kind is GapKind.BINDING:
        return tr("{name} has no node", name=name)
    if gap.kind is GapKind.START:
        return tr("{name} is still Pending on {node}", name=name, node=gap.node)
    return tr("{name} is deleted, but is still Terminating on {node}", name=name, node=gap.node)


def _of_pods(gap: Gap, name: str) -> str:
    count, names = len(gap.missing), {"name": name, "node": gap.node}
    if gap.kind is GapKind.BINDING:
        return trn("{count} Pod of {name} has no node", "{count} Pods of {name} have no node", count, name=name)
    if gap.kind is GapKind.START:
        return trn(
            "{count} Pod of {name} is still Pending on {node}",
            "{count} Pods of {name} are still Pending on {node}",
            count,
            **names,
        )
    return trn(
        "{count} deleted Pod of {name} is still Terminating on {node}",
        "{count} deleted Pods of {name} are still Terminating on {node}",
        count,
        **names,
    )


def _of_endpoints(gap: Gap, name: str) -> str:
    if gap.reason is Reason.ABSENT:
        return tr("{name} has no EndpointSlice yet", name=name)
    if gap.reason is Reason.DELETED_POD:
        return trn(
            "{name} still has a deleted Pod as an endpoint",
            "{name} still has {count} deleted Pods as endpoints",
            len(gap.stale),
            name=name,
        )
    if gap.reason is Reason.COUNT:
        return trn(
            "{count} ready Pod is not an endpoint of {name}",
            "{count} ready Pods are not endpoints of {name}",
            len(gap.missing),
            name=name,
        )
    return ""


def _of_rules(view: ClusterView, gap: Gap, name: str) -> str:
    names = {"name": name, "node": gap.node}
    if is_unused_rule(gap):
        return tr("The rules on {node} for {name} are out of date", **names)
    if gap.reason is Reason.DELETED_POD and stale_pods_run(view, gap):
        return trn(
            "The rules on {node} still send requests for {name} to a deleted Pod, which keeps running",
            "The rules on {node} still send requests for {name} to {count} deleted Pods, which keep running",
            len(gap.stale),
            **names,
        )
    if gap.reason is Reason.DELETED_POD:
        return trn(
            "The rules on {node} still send requests for {name} to a deleted Pod",
            "The rules on {node} still send requests for {name} to {count} deleted Pods",
            len(gap.stale),
            **names,
        )
    if gap.reason is Reason.STALE_POD:
        return trn(
            "The rules on {node} still send requests for {name} to a Pod that is no longer among its ready endpoints",
            "The rules on {node} still send requests for {name} to {count} Pods "
            "that are no longer among its ready endpoints",
            len(gap.stale),
            **names,
        )
    if gap.reason is Reason.COUNT:
        return trn(
            "The rules on {node} leave out {count} new endpoint of {name}",
            "The rules on {node} leave out {count} new endpoints of {name}",
            len(gap.missing),
            **names,
        )
    return tr("{node} has no rules for {name}", **names) if gap.reason is Reason.ABSENT else ""


def unavailability_behind(view: ClusterView, problem: Problem) -> Unavailability | None:
    """Return why the part with this problem does no work. None if it still does, or if a standby does it instead."""
    if not problem.is_about_part or problem.source == Source.MEMBER:
        return None
    if problem.has_disabled_loops:
        return disabled_loop(view, problem)
    if problem.target == ETCD:
        return None if view.status["etcd"]["quorum"] else outage(view)
    if problem.source == Source.SILENT_NODE:
        return unavailability_of(view, problem.target.replace("node/", "kubelet/"))
    found = unavailability_of(view, problem.target) or lease_unavailability(view, problem.target)
    return found if found and found.subject == problem.subject else None


def effects(view: ClusterView, problems: Iterable[Problem]) -> Iterator[str]:
    """Yield what does not happen without each of the parts with these problems."""
    for problem in problems:
        if (found := unavailability_behind(view, problem)) and (message := EFFECTS.get(effect_kind(found))):
            yield tr(message, node=found.target.partition("/")[2])


def effect_kind(unavailability: Unavailability) -> str:
    """Return the key in `EFFECTS`."""
    if unavailability.failure_point in EFFECTS:
        return unavailability.failure_point
    if unavailability.target in EFFECTS:
        return unavailability.target
    return kind_of(unavailability.target.partition("/")[0]) or ETCD
