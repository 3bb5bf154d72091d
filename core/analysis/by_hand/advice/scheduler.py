"""Translates the scheduler's writes. Each Pod is placed on the assumption that the earlier ones were."""

from collections.abc import Iterator

from core.analysis.by_hand.advice.names import short_name
from core.analysis.by_hand.advice.node_choice import why_this_node
from core.analysis.by_hand.model import Action, Suggestion, Verb
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.formatting import quoted, short_list
from core.journal.events import Decided
from core.kubernetes.scheduler.queue import SubQueue
from core.kubernetes.scheduler.scheduler import Scheduler
from core.lib.kube.grouping import group_by
from core.lib.language import tr
from core.simulator.engine.analysis.dry_run import DryRun, Reconciliation


def advice(view: ClusterView) -> Iterator[Suggestion | str]:
    """Yield the Bindings and preemptions in the order of the queue, and then the Pods that must wait."""
    run = DryRun(Scheduler, "pods", view.objects, view.now)
    if gated := [key for key, queued in run.loop.queue.pods.items() if queued.where is SubQueue.GATED]:
        yield tr("The scheduler ignores Pods with a scheduling gate: {pods}.", pods=_listed(gated))
    unschedulable: list[Decided] = []
    waiting_for_volumes: list[str] = []
    for reconciliation in run.reconciliations():
        decision = next((each for each in reconciliation.events if isinstance(each, Decided)), None)
        if decision is None:
            continue
        if decision.victims:
            yield _preemption(decision)
        elif not decision.winner:
            unschedulable.append(decision)
        elif any(write.subresource != "status" for write in reconciliation.writes):
            yield _binding(decision, reconciliation)
        else:
            waiting_for_volumes.append(decision.pod)
    for message, decisions in group_by(unschedulable, lambda each: each.message).items():
        text = tr("Leave {pods} waiting: no node fits.", pods=_listed([each.pod for each in decisions]))
        yield Suggestion(text, reason=quoted(message))
    if waiting_for_volumes:
        pods = _listed(waiting_for_volumes)
        yield tr("The scheduler would not bind {pods} until the requested volumes exist.", pods=pods)


def _binding(decision: Decided, reconciliation: Reconciliation) -> Suggestion:
    names = {"pod": short_name(decision.pod), "node": decision.winner}
    reasons = why_this_node(decision, reconciliation.subject)
    if not any(write.subresource == "binding" for write in reconciliation.writes):
        reasons.append(tr("The scheduler would first request the Pod's volume there, and bind the Pod once it exists."))
    action = Action(Verb.BIND, decision.pod, decision.winner)
    return Suggestion(tr("Bind {pod} to {node}.", **names), action, " ".join(reasons))


def _preemption(decision: Decided) -> Suggestion:
    """A Binding alone would make the kubelet reject the Pod, so this has no action."""
    names = {"pod": short_name(decision.pod), "node": decision.promised, "victims": _listed(list(decision.victims))}
    return Suggestion(
        tr("Delete {victims} to make room for {pod} on {node}.", **names),
        reason=tr("No node fits, so the scheduler would delete Pods of lower priority. This is called preemption."),
    )


def _listed(pods: list[str]) -> str:
    return short_list([short_name(pod) for pod in pods])
