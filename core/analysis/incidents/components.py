"""The problems that kubectl cannot show: etcd, stopped components, silent nodes and injected faults."""

from collections.abc import Iterator, Mapping
from typing import Any

from core.analysis.incidents.deadlines import NOW
from core.analysis.incidents.disabled_loops import disabled_loop_problems
from core.analysis.incidents.held_gaps import with_held_gaps
from core.analysis.incidents.problem import Problem, Source
from core.analysis.incidents.starting_components import component_deadline
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why import floods, leases
from core.analysis.why.availability import APISERVER, active_instance, panel_of, unreachable_nodes
from core.analysis.why.members import absent
from core.analysis.why.static_pods import failing_api_servers
from core.analysis.why.webhooks import without_lease
from core.journal.fault_verbs import UNDO
from core.journal.terms import term
from core.lib.impairments import ETCD, IMPAIRMENTS
from core.lib.kube.objects import key_of
from core.lib.kube.pods import is_finished, node_of
from core.lib.language import tr, translate_noted
from core.models import DISABLED, DRIFT, DROP, LOAD, State, cut_among

CONTROL_PLANE = (APISERVER, "controller-manager", "scheduler")


def component_problems(view: ClusterView) -> list[Problem]:
    """Return the problems of everything that is not a Kubernetes object, with the work that each leaves undone."""
    return with_held_gaps(view, list(_problems(view)))


def _problems(view: ClusterView) -> Iterator[Problem]:
    unheard = unreachable_nodes(view)
    yield from _etcd(view)
    yield from _silent_nodes(view, unheard)
    yield from (Problem(f"node/{name}", f"Node {name}", tr("starved")) for name in view.starved)
    yield from _processes(view, unheard)
    yield from disabled_loop_problems(view)
    yield from filter(None, map(_fault, view.status["faults"]))


def subject_of(target: str) -> str:
    """Return the panel of a fault's target."""
    return target if target.startswith(("pod/", "service/")) else panel_of(target)


def _etcd(view: ClusterView) -> Iterator[Problem]:
    etcd = view.status["etcd"]
    if not etcd["quorum"] or etcd.get("held") or etcd.get("slowdown"):
        yield Problem(f"{ETCD}/", ETCD, translate_noted(etcd["say"]), source=Source.CONTROL_PLANE, target=ETCD)
    elif etcd["leader"] is None:
        has_fault = view.status["faults"] or etcd["together"] < etcd["total"]
        warn_at = view.now + (not has_fault)  # the first election of a new cluster is not a failure
        yield Problem(f"{ETCD}/", ETCD, translate_noted(etcd["say"]), warn_at, Source.CONTROL_PLANE, target=ETCD)
    for member in etcd["members"]:
        if any(absent(view, member)):
            name = member["name"]
            symptom = tr("no quorum") if member["state"] == State.RUNNING else tr("not responding")
            yield Problem(panel_of(name), name, symptom, source=Source.MEMBER, target=name)


def _silent_nodes(view: ClusterView, names: frozenset[str]) -> Iterator[Problem]:
    pods: dict[str, list[str]] = {name: [] for name in sorted(names)}
    for pod in view.objects.all("pods") if names else ():
        if node_of(pod) in names and not is_finished(pod):
            pods[node_of(pod)].append(f"pod/{key_of(pod)}")
    for part in view.parts.values():
        if part.node in names and part.kind != "node" and not part.runs:
            pods[part.node].append(panel_of(part.target))
    for name, affected in pods.items():
        subject = f"node/{name}"
        symptom = tr("not responding")
        yield Problem(
            subject, f"Node {name}", symptom, source=Source.SILENT_NODE, affected=tuple(affected), target=subject
        )


def _processes(view: ClusterView, unheard: frozenset[str]) -> Iterator[Problem]:
    parts = (part for part in view.parts.values() if not view.is_taken_over(part.target))
    stopped = [part for part in parts if not part.runs and part.node not in unheard]
    for part in sorted(stopped, key=lambda each: each.kind):
        is_essential = part.kind in CONTROL_PLANE and not active_instance(view, part).runs
        source = Source.CONTROL_PLANE if is_essential else Source.COMPONENT
        warn_at = component_deadline(view, part) if part.state == State.STOPPED else NOW
        yield Problem(panel_of(part.target), part.target, term(part.state), warn_at, source, target=part.target)
    for kind in leases.NAMES:
        if without_lease(view, kind):
            yield Problem(panel_of(kind), kind, tr("lost its Lease"), source=Source.CONTROL_PLANE, target=kind)
    for target in failing_api_servers(view)[:1]:
        yield Problem(panel_of(target), target, tr("requests fail"), source=Source.CONTROL_PLANE, target=target)
    if floods.overloaded_api_server(view):
        yield Problem(panel_of(APISERVER), APISERVER, tr("overloaded"), source=Source.CONTROL_PLANE)


def _fault(row: Mapping[str, Any]) -> Problem | None:
    """Load is a problem only if requests suffer from it. A disabled controller has a problem of its own."""
    kind, target, peer = DROP if row["kind"] == DRIFT else row["kind"], row["target"], row["peer"]
    if kind in (LOAD, DISABLED) or kind not in UNDO:
        return None
    if impairment := IMPAIRMENTS.get(kind):
        fault, place = impairment.describe(row["amount"]), impairment.place(target, peer)
        symptom = tr("{fault} on {place}", fault=translate_noted(fault), place=translate_noted(place))
    else:
        symptom = tr("partitioned from {peer}", peer=peer) if cut_among([row]) else tr(UNDO[kind].now)
    return Problem(subject_of(target), target, symptom, source=Source.FAULT, target=target, fault=kind)
