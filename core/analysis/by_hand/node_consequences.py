"""Predicts what follows when you mark or taint a node, from heartbeats and tolerations."""

from core.analysis.by_hand.plans import Consequence, fine, harmful, pods_on, refused
from core.analysis.gaps.availability import loop_unavailability, outage, unreachable_nodes
from core.analysis.gaps.nodes import last_heartbeat, managed_taints, newest_heartbeat
from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.controllers.nodes.nodelifecycle import Taint
from core.kubernetes.controllers.nodes.tainteviction import (
    TaintEvictionController,
    seconds_until_eviction,
)
from core.kubernetes.controllers.pods.podstate import is_active
from core.kubernetes.kubelet.heartbeat import LEASE_EVERY
from core.lib.kube.controlplane import CONTROLLER_MANAGER
from core.lib.kube.nodes import readiness
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.taints import NO_EXECUTE, PREFER_NO_SCHEDULE, taints_of
from core.lib.language import marked, tr, trn
from core.lib.language.durations import span

SILENT_AFTER = LEASE_EVERY + 2  # seconds; one heartbeat is then missing, and not just late


def is_silent(view: ClusterView, node: Obj) -> bool:
    """Return whether a node has missed a heartbeat, while other nodes could send theirs."""
    expected = last_heartbeat(view.objects, node) + SILENT_AFTER
    if view.now <= expected or outage(view):
        return False
    return key_of(node).name in unreachable_nodes(view) or newest_heartbeat(view.objects) > expected


def of_unknown(view: ClusterView, node: Obj) -> Consequence:
    """Return the consequence of marking a node as Unknown."""
    if _is_lost(view, node):
        return fine(
            tr("The node would count as not ready. Its Pods stay ready until you mark them."),
        )
    return harmful(
        tr("The node has not missed a heartbeat. A running kubelet would report its status again."),
    )


def of_unready_pods(view: ClusterView, node: Obj) -> Consequence:
    """Return the consequence of marking a node's Pods as not ready."""
    if _is_lost(view, node) or readiness(node) == "False":
        return fine(tr("Services would stop using these Pods once their endpoints are updated."))
    text = tr("A running kubelet would report these Pods as ready again.")
    return harmful(text) if readiness(node) == "True" else fine(text)


def of_taint(view: ClusterView, node: Obj, taint: Taint) -> Consequence:
    """Return the consequence of adding a taint."""
    taints = managed_taints(view.objects.all("nodes"))[key_of(node).name]
    if taint in taints.actual:
        return refused(tr("The node already has this taint."))
    evicts = taint.effect == NO_EXECUTE
    text = _evictions(view, node, taint) if evicts else tr("The scheduler would avoid this node.")
    if taint in taints.desired or _is_lost(view, node):
        return fine(text)
    return harmful(
        tr("The node's conditions do not call for this taint. {consequence}", consequence=text),
    )


def of_removal(view: ClusterView, node: Obj, taint: Taint, kept: list[Obj]) -> Consequence:
    """Return the consequence of removing a taint. The node then has the taints `kept`."""
    if taint.effect == NO_EXECUTE:
        text = tr("This taint would no longer evict Pods.")
    elif any(each["effect"] != PREFER_NO_SCHEDULE for each in kept):
        text = tr("Another taint would still keep new Pods away.")
    else:
        text = tr("No taint would keep new Pods away.")
    if taint in managed_taints(view.objects.all("nodes"))[key_of(node).name].desired:
        return harmful(
            tr("The node's conditions still call for this taint. {consequence}", consequence=text),
        )
    return fine(text)


def with_stopped_evictions(view: ClusterView, consequence: str) -> str:
    """Add to the prediction of an eviction that its controller does not work, if that is so."""
    cause = loop_unavailability(view, CONTROLLER_MANAGER, TaintEvictionController.name)
    if cause is None:
        return consequence
    text = marked("{consequence} For now, nothing evicts Pods: {cause}.")
    return tr(text, consequence=consequence, cause=cause)


def _is_lost(view: ClusterView, node: Obj) -> bool:
    """The diagram shows a stopped machine before its first heartbeat is missing."""
    return key_of(node).name in unreachable_nodes(view) or is_silent(view, node)


def _evictions(view: ClusterView, node: Obj, taint: Taint) -> str:
    """Report when the first Pods go. Times in the API are whole seconds."""
    now = int(view.now)
    taints = [
        taint.to_json(now),
        *(each for each in taints_of(node) if each["effect"] == NO_EXECUTE),
    ]
    pods = filter(is_active, pods_on(view, key_of(node).name))
    waits = [seconds_until_eviction(pod, taints, now) for pod in pods]
    first = min((wait for wait in waits if wait is not None), default=None)
    if first is None:
        return tr("No Pod would be evicted.")
    return with_stopped_evictions(view, _evicted(waits.count(first), first))


def _evicted(count: int, seconds: float) -> str:
    if not seconds:
        return trn(
            "{count} Pod would be evicted at once.",
            "{count} Pods would be evicted at once.",
            count,
        )
    return trn(
        "{count} Pod would be evicted in {span}.",
        "{count} Pods would be evicted in {span}.",
        count,
        span=span(seconds),
    )
