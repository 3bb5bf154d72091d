"""Translates the writes of the node lifecycle controller, and reports when it would act next.

The controller keeps the time of each node's last heartbeat in memory. The dry run gets these times
from the gaps, so that a grace period continues when you take over.
"""

from collections.abc import Iterator

from core.analysis.by_hand.model import Action, Suggestion, Verb
from core.analysis.gaps.nodes import heartbeats, last_heartbeat
from core.analysis.gaps.survey import overdue_nodes
from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.controllers.nodes.nodelifecycle import (
    PRESSURE,
    NodeLifecycleController,
    Taint,
    desired_taints,
)
from core.lib.kube import taints, unreadable
from core.lib.kube.nodes import readiness
from core.lib.kube.objects import Obj, key_of
from core.lib.language import marked, tr, trn
from core.lib.language.durations import span
from core.simulator.engine.analysis.dry_run import DryRun, Reconciliation

CAUSES = {
    taints.UNREACHABLE: marked("The node's state is unknown."),
    taints.NOT_READY: marked("The node's kubelet reports that it is not ready."),
    taints.UNSCHEDULABLE: marked("The node is cordoned."),
}
CONDITIONS = {key: condition for condition, key in PRESSURE.items()}
RATE_LIMITED = marked(
    "The controller limits the rate of evictions in each zone, so it would not add the NoExecute taint to {node} yet.",
)
NO_READY_NODE = marked("No node is ready, so the controller would evict no Pods from {node}.")
NEXT_TIMER = marked(
    "The last heartbeat of {node} was {age} ago. "
    "Without another one, the controller would mark the node as Unknown in {wait}."
)


def advice(view: ClusterView) -> Iterator[Suggestion | str]:
    """Yield the changes of conditions and taints, the postponed evictions, and the next timer."""
    run = DryRun(NodeLifecycleController, "nodes", view.objects, view.now)
    controller, heard = run.loop, _last_heartbeats(view)
    controller.last_heartbeat = dict(heard)
    timers: list[tuple[float, str]] = []
    for reconciliation in run.reconciliations():
        name, wait = key_of(reconciliation.subject).name, reconciliation.result.after
        node = controller.nodes.get("", name)
        yield from _suggestions(reconciliation, node, view.now - controller.last_heartbeat[name])
        if set(desired_taints(node)) - set(_taints(node)):
            yield tr(NO_READY_NODE if controller.all_disrupted else RATE_LIMITED, node=name)
        elif wait and name in heard and readiness(node) != "Unknown":
            timers.append((wait, name))
    if timers:
        wait, name = min(timers)
        yield tr(NEXT_TIMER, node=name, age=span(view.now - heard[name]), wait=span(max(wait, 1)))


def _last_heartbeats(view: ClusterView) -> dict[str, float]:
    """Leave out a node whose old Lease proves nothing, as just after an API server outage."""

    def read(node: Obj) -> tuple[str, float]:
        return key_of(node).name, last_heartbeat(view.objects, node)

    unproven = heartbeats(view.objects, view.now).overdue - overdue_nodes(view)
    found = unreadable.read_each(read, view.objects.all("nodes"))
    return {name: time for name, time in found if name not in unproven}


def _suggestions(reconciliation: Reconciliation, node: Obj, age: float) -> Iterator[Suggestion]:
    """`node` is the node after the writes."""
    name, writes = key_of(node).name, reconciliation.writes
    if any(write.resource == "nodes" and write.subresource == "status" for write in writes):
        yield _unknown(name, age)
    before, after = _taints(reconciliation.subject), _taints(node)
    yield from (_removal(name, taint) for taint in before if taint not in after)
    yield from (_addition(name, taint) for taint in after if taint not in before)
    if pods := sum(write.resource == "pods" for write in writes):
        yield _pods_not_ready(name, pods)


def _taints(node: Obj) -> list[Taint]:
    return [Taint(each["key"], each["effect"]) for each in taints.taints_of(node)]


def _unknown(node: str, age: float) -> Suggestion:
    return Suggestion(
        tr("Mark {node} as Unknown.", node=node),
        Action(Verb.MARK_NODE_UNKNOWN, node),
        tr("No heartbeat has arrived for {span}, so its grace period is over.", span=span(age)),
    )


def _pods_not_ready(node: str, count: int) -> Suggestion:
    text = trn(
        "Mark {count} Pod on {node} as not ready.",
        "Mark {count} Pods on {node} as not ready.",
        count,
        node=node,
    )
    reason = tr("The node is not ready, so Services should stop sending requests to its Pods.")
    return Suggestion(text, Action(Verb.MARK_PODS_NOT_READY, node), reason)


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
    return Suggestion(
        tr("Remove the taint {taint} from {node}.", taint=written, node=node),
        Action(Verb.UNTAINT_NODE, node, written),
        tr("The state of the nodes gives no reason for this taint."),
    )
