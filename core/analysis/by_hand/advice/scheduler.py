"""Translates the scheduler's writes. Each Pod's node assumes that the earlier Pods are bound."""

from collections.abc import Iterable, Iterator

from core.analysis.by_hand.advice.node_choice import why_this_node
from core.analysis.by_hand.model import Action, Suggestion, Verb
from core.analysis.by_hand.plans import short_name
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.formatting import quoted, short_list
from core.journal.events import Decided
from core.kubernetes.scheduler.plugins.dynamicresources import NO_CLAIMS
from core.kubernetes.scheduler.queue import SubQueue
from core.kubernetes.scheduler.scheduler import Scheduler
from core.lib.kube.grouping import group_by
from core.lib.language import marked, tr
from core.simulator.engine.analysis.dry_run import DryRun, Reconciliation

PREEMPTIONS_MAX = 3  # each tries every node with and without each of its Pods
VOLUME_FIRST = marked("The scheduler would request the Pod's volume there, and wait for it.")
PREEMPTION = marked("No node fits, so the scheduler would preempt Pods of lower priority.")


def advice(view: ClusterView) -> Iterator[Suggestion | str]:
    """Yield the Bindings and preemptions in the order of the queue, then the Pods that wait."""
    run = DryRun(Scheduler, "pods", view.objects, view.now)
    queued = run.loop.queue.pods
    if gated := _listed(key for key in queued if queued[key].where is SubQueue.GATED):
        yield tr("The scheduler ignores Pods with a scheduling gate: {pods}.", pods=gated)
    unschedulable: list[Decided] = []
    without_volume: list[str] = []
    preemptions = 0
    for decision, reconciliation in _decisions(run):
        preemptions += bool(decision.victims)
        if preemptions > PREEMPTIONS_MAX:
            yield tr("The advice ends after {count} preemptions.", count=PREEMPTIONS_MAX)
            break
        if decision.victims:
            yield _preemption(decision)
        elif not decision.winner:
            unschedulable.append(decision)
        elif any(write.subresource != "status" for write in reconciliation.writes):
            yield _binding(decision, reconciliation)
        else:
            without_volume.append(decision.pod)
    for message, decisions in group_by(unschedulable, lambda each: each.message).items():
        pods = _listed(each.pod for each in decisions)
        text = tr("Leave {pods} waiting: no node fits.", pods=pods)
        filtering, _, _preempting = message.partition(f" {NO_CLAIMS}")
        yield Suggestion(text, reason=quoted(filtering))
    if pods := _listed(without_volume):
        yield tr("The scheduler would not bind {pods} until the volumes exist.", pods=pods)


def _decisions(run: DryRun[Scheduler]) -> Iterator[tuple[Decided, Reconciliation]]:
    for reconciliation in run.reconciliations():
        events = reconciliation.events
        yield from ((event, reconciliation) for event in events if isinstance(event, Decided))


def _binding(decision: Decided, reconciliation: Reconciliation) -> Suggestion:
    text = tr("Bind {pod} to {node}.", pod=short_name(decision.pod), node=decision.winner)
    reasons = why_this_node(decision, reconciliation.subject)
    if not any(write.subresource == "binding" for write in reconciliation.writes):
        reasons.append(tr(VOLUME_FIRST))
    return Suggestion(text, Action(Verb.BIND, decision.pod, decision.winner), " ".join(reasons))


def _preemption(decision: Decided) -> Suggestion:
    """A Binding alone would overfill the node, so this has no action."""
    text = tr(
        "Delete {victims} to make room for {pod} on {node}.",
        victims=_listed(decision.victims),
        pod=short_name(decision.pod),
        node=decision.promised,
    )
    return Suggestion(text, reason=tr(PREEMPTION))


def _listed(pods: Iterable[str]) -> str:
    return short_list([short_name(pod) for pod in pods])
