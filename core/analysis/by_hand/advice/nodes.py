"""Translates the writes of the node lifecycle controller, and says when it would act next.

The controller keeps the time of each node's last heartbeat in memory. The dry run gets these times from the gaps, so
that a grace period continues when you take over, and the advice agrees with your work.
"""

from collections.abc import Iterator

from core.analysis.by_hand.model import Action, Suggestion, Verb
from core.analysis.gaps.nodes import heartbeats, last_heartbeat
from core.analysis.gaps.survey import overdue_nodes
from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.controllers.nodes.nodelifecycle import PRESSURE, NodeLifecycleController, Taint, desired_taints
from core.lib.kube import taints, unreadable
from core.lib.kube.nodes import readiness
from core.lib.kube.objects import Obj
from core.lib.language import marked, tr, trn
from core.lib.language.durations import span
from core.simulator.engine.analysis.dry_run import DryRun, Reconciliation

CAUSES = {
    taints.UNREACHABLE: marked("The node's state is unknown."),
    taints.NOT_READY: marked("The node's kubelet reports that it is not ready."),
    taints.UNSCHEDULABLE: marked("The node is cordoned."),
}
CONDITIONS = {key: condition for condition, key in PRESSURE.items()}


def advice(view: ClusterView) -> Iterator[Suggestion | str]:
    """Yield the changes of conditions and taints, the taints that the controller postpones, and its next timer."""
    run = DryRun(NodeLifecycleController, "nodes", view.objects, view.now)
    controller, heard = run.loop, _last_heartbeats(view)
    controller.last_heartbeat |= {name: heard.get(name, view.now) for name in controller.last_heartbeat}
    timers: list[tuple[float, str]] = []
    for reconciliation in run.reconciliations():
        name, wait = reconciliation.subject["metadata"]["name"], reconciliation.result.after
        node = controller.nodes.get("", name)
        yield from _suggestions(reconciliation, node, view.now - controller.last_heartbeat[name])
        if set(desired_taints(node)) - set(_taints(node)):
            yield _postponed(name, is_any_node_ready=not controller.all_disrupted)
        elif wait and name in heard and readiness(node) != "Unknown":
            timers.append((wait, name))
    if timers:
        wait, name = min(timers)
        yield tr(
            "The last heartbeat of {node} was {age} ago. Without another one, the controller would mark the node as "
            "Unknown in {wait}.",
            node=name,
            age=span(view.now - heard[name]),
            wait=span(max(wait, 1)),
        )


def _last_heartbeats(view: ClusterView) -> dict[str, float]:
    """Leave out a node whose old Lease proves nothing, as just after an outage of the API server."""
    unproven = heartbeats(view.objects, view.now).overdue - overdue_nodes(view)
    nodes = (node for node in view.objects.all("nodes") if node["metadata"]["name"] not in unproven)
    return dict(
        unreadable.read_each(lambda node: (node["metadata"]["name"], last_heartbeat(view.objects, node)), nodes)
    )


def _suggestions(reconciliation: Reconciliation, node: Obj, silence: float) -> Iterator[Suggestion]:
    """`node` is the node after the writes."""
    name, writes = node["metadata"]["name"], reconciliation.writes
    if any(write.resource == "nodes" and write.subresource == "status" for write in writes):
        yield Suggestion(
            tr("Mark {node} as Unknown.", node=name),
            Action(Verb.MARK_NODE_UNKNOWN, name),
            tr("Its kubelet has sent no heartbeat for {span}, so the grace period has ended.", span=span(silence)),
        )
    before, after = _taints(reconciliation.subject), _taints(node)
    yield from (_removal(name, taint) for taint in before if taint not in after)
    yield from (_addition(name, taint) for taint in after if taint not in before)
    if pods := sum(write.resource == "pods" for write in writes):
        yield Suggestion(
            trn(
                "Mark {count} Pod on {node} as not ready.", "Mark {count} Pods on {node} as not ready.", pods, node=name
            ),
            Action(Verb.MARK_PODS_NOT_READY, name),
            tr("The node is not ready, so Services should stop sending requests to its Pods."),
        )


def _taints(node: Obj) -> list[Taint]:
    return [Taint(each["key"], each["effect"]) for each in taints.taints_of(node)]


def _addition(node: str, taint: Taint) -> Suggestion:
    written = f"{taint.key}:{taint.effect}"
    if taint.key in CAUSES:
        cause = tr(CAUSES[taint.key])
    else:
        cause = tr("The node has the condition {condition}.", condition=CONDITIONS[taint.key])
    if taint.effect == taints.NO_EXECUTE:
        effect = tr("With this taint, its Pods are evicted when their toleration ends.")
    else:
        effect = tr("This taint keeps new Pods away.")
    text = tr("Add the taint {taint} to {node}.", taint=written, node=node)
    return Suggestion(text, Action(Verb.TAINT_NODE, node, written), f"{cause} {effect}")


def _removal(node: str, taint: Taint) -> Suggestion:
    written = f"{taint.key}:{taint.effect}"
    text = tr("Remove the taint {taint} from {node}.", taint=written, node=node)
    return Suggestion(text, Action(Verb.UNTAINT_NODE, node, written), tr("The node's state does not call for it."))


def _postponed(node: str, *, is_any_node_ready: bool) -> str:
    if is_any_node_ready:
        return tr(
            "The controller limits evictions in each zone, so the NoExecute taint of {node} has to wait.", node=node
        )
    return tr("No node is ready, so the controller suspects the network, and evicts nothing from {node}.", node=node)
