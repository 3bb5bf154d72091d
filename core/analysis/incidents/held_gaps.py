"""Joins the gaps that a loop cannot close to the problem of the part that holds them open.

A gap is ordinary while its loop works, so a cluster whose parts all work never computes its gaps here.
"""

from collections.abc import Iterable, Iterator, Sequence

from core.analysis.gaps import Gap, GapKind, Reason, gaps_of, loop_unavailability
from core.analysis.gaps.availability import FailurePoint
from core.analysis.incidents.problem import Problem
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why import old_ports
from core.analysis.why.endpoints import served_services
from core.analysis.why.subjects import address_of
from core.analysis.why.target_port import has_closed_port
from core.journal.events import Outcome
from core.kubernetes.kubelet.pod_workers import PodWorkers
from core.lib.kube.objects import Key, Obj, is_deleting
from core.lib.kube.pods import is_ready, node_of
from core.lib.kube.services import selects
from core.linux.network.objects import SLICES

OF_WORKLOADS = (GapKind.REPLICA_SETS, GapKind.PODS)
OF_PODS = (GapKind.BINDING, GapKind.START, GapKind.STOP)
OF_SERVICES = (GapKind.ENDPOINTS, GapKind.RULES)


def with_held_gaps(view: ClusterView, problems: Sequence[Problem]) -> list[Problem]:
    """Return the problems of the components and nodes, each with the gaps that it holds open."""
    parts = {problem.subject for problem in problems if problem.is_about_part}
    held: dict[str, list[Gap]] = {}
    for gap in gaps_of(view) if parts else ():
        if holder := _holder(gap, parts):
            held.setdefault(holder, []).append(gap)
    return [each._replace(gaps=tuple(held.get(each.subject, ()))) if each.is_about_part else each for each in problems]


def _holder(gap: Gap, parts: set[str]) -> str:
    """A silent node stands for all that runs on it."""
    if gap.held_by is None:
        return ""
    return next((subject for subject in (gap.held_by.subject, f"node/{gap.node}") if subject in parts), "")


def owner_of(gap: Gap) -> tuple[str, Key]:
    """Return the resource and key of what a user knows the gap by: a top-level workload, a Pod, a Service or a Node."""
    resource, _, key = gap.workload.partition("/")
    if not gap.workload or gap.kind in OF_SERVICES:
        resource, key = gap.resource, gap.key
    namespace, _, name = key.rpartition("/")
    return resource, Key(namespace, name)


def subjects_of(gap: Gap) -> Iterator[str]:
    """Yield the subjects that wait for a gap to close."""
    yield address_of(*owner_of(gap))
    if gap.kind in OF_PODS:
        yield from (f"pod/{key}" for key in gap.missing)


def waiting_subjects(problems: Iterable[Problem]) -> set[str]:
    """Return the subjects that wait for the parts that have these problems."""
    return {subject for problem in problems for gap in problem.gaps for subject in subjects_of(gap)}


def blocked_workloads(view: ClusterView, held: Sequence[Gap]) -> list[Gap]:
    """Return the gaps of the workloads whose controller works, but waits only for the Pods in these held gaps."""
    waiting = {gap.workload for gap in held if gap.kind in OF_PODS}
    others = [gap for gap in gaps_of(view) if gap.workload in waiting and not gap.held_by] if waiting else []
    busy = {gap.workload for gap in others if gap.kind in OF_PODS}
    return [gap for gap in others if gap.kind in OF_WORKLOADS and gap.workload not in busy]


def is_unused_rule(gap: Gap) -> bool:
    """Return whether a gap is about the rules of a paused machine, which forwards no packets."""
    return gap.kind is GapKind.RULES and gap.held_by is not None and gap.held_by.failure_point == FailurePoint.MACHINE


def stale_pods_run(view: ClusterView, gap: Gap) -> bool:
    """Return whether the Pods behind all stale endpoints or rules of a gap still serve requests."""
    return all(_still_runs(view, key) for key in gap.stale)


def _still_runs(view: ClusterView, key: str) -> bool:
    """A Pod's containers outlive its deletion while the kubelet cannot stop them."""
    pod = view.objects.get("pods", *Key.parse(key))
    if pod is None:
        return False
    if held := loop_unavailability(view, f"kubelet/{node_of(pod)}", PodWorkers.name):
        return held.failure_point != FailurePoint.MACHINE
    return is_ready(pod) and not is_deleting(pod)


def explains_failure(view: ClusterView, part: Problem, subject: str, failing_pods: Sequence[str]) -> bool:
    """Return whether the gaps of a part account for all that is wrong with a subject, which has these failing Pods."""
    if subject.startswith("node/"):  # a missing condition or taint is never why a node fails
        return False
    if subject.startswith("service/"):
        service = view.objects.get("services", *Key.parse(subject.removeprefix("service/")))
        return service is not None and _explains_service(view, part, service, subject.removeprefix("service/"))
    waiting = waiting_subjects([part])
    return subject in waiting and all(pod in waiting or pod in part.affected for pod in failing_pods)


def _explains_service(view: ClusterView, part: Problem, service: Obj, key: str) -> bool:
    """Stale rules do not explain a Service that has no endpoints, or the requests that fail at a current one."""
    gaps = [gap for gap in part.gaps if gap.kind in OF_SERVICES and gap.key == key]
    if Key.parse(key) not in served_services(view.objects, view.objects.all(SLICES)):
        has_unlisted_pods = any(gap.kind == GapKind.ENDPOINTS and gap.missing for gap in gaps)
        return has_unlisted_pods or any(_lacks_backends(view, gap, service) for gap in part.gaps)
    paths = (path for path in view.recent_traffic.paths if path.service == key)
    failed_at = {path.pod for path in paths if path.outcome != Outcome.SUCCESS}
    if any(_has_harmful_settings(gap) or not gap.actual or _fails_at_old_port(view, gap, service) for gap in gaps):
        return bool(failed_at)
    stale = {pod for gap in gaps for pod in gap.stale}
    return bool(stale and failed_at) and all(pod in stale or _is_gone(view, pod) for pod in failed_at)


def _has_harmful_settings(gap: Gap) -> bool:
    """Rules with an old setting still forward every request, unless they lack a port."""
    return gap.reason is Reason.SETTINGS and (gap.kind is not GapKind.RULES or gap.lacks_port)


def _fails_at_old_port(view: ClusterView, gap: Gap, service: Obj) -> bool:
    """If the new target port is closed too, the Service is at fault. In the past, any old port may have been closed."""
    if view.is_past:
        return bool(gap.old_ports)
    return bool(old_ports.closed_ports(view, gap)) and not has_closed_port(view, service)


def _is_gone(view: ClusterView, key: str) -> bool:
    """A stale rule has only the address of a Pod that no longer exists."""
    return view.objects.get("pods", *Key.parse(key)) is None


def _lacks_backends(view: ClusterView, gap: Gap, service: Obj) -> bool:
    """Return whether none of the Pods that a Service would select has been created."""
    if gap.kind not in OF_WORKLOADS or gap.actual or not gap.desired:
        return False
    resource, key = owner_of(gap)
    workload = view.objects.get(resource, *key)
    return workload is not None and selects(service, workload)
