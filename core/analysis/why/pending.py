"""Pod pending: the scheduler has not assigned the Pod to a node."""

from collections.abc import Iterator

from core.analysis.why import preemption
from core.analysis.why.answer import Answer, Next, answer, fails, holds, waits
from core.analysis.why.reasons import TAINTED, explained
from core.analysis.why.silence import panel_of, silence_of
from core.analysis.why.spoken import ago, some
from core.analysis.why.subjects import Thing, address_of
from core.analysis.why.symptoms import in_status
from core.analysis.why.view import View
from core.analysis.why.webhooks import without_lease
from core.journal.events import BackedOff, Decided
from core.kubernetes.scheduler.messages import node_count_of, reasons_of
from core.kubernetes.scheduler.queue import UNSCHEDULABLE_MAX
from core.kubernetes.scheduler.scheduler import Scheduler
from core.lib.kube.objects import Key, annotations_of, condition, is_deleting
from core.lib.kube.pods import is_finished, node_of
from core.lib.kube.storage import CLAIMS, CLASSES, SELECTED_NODE, WAITS_FOR_CONSUMER, claims_of, class_of, is_bound
from core.lib.language import tr, trc, trn

SCHEDULER = panel_of("scheduler")
PENDING = in_status("Pending")


def why(view: View, pod: Thing) -> Answer | None:
    """The first thing that keeps the scheduler from choosing."""
    if node_of(pod.obj) or is_finished(pod.obj) or is_deleting(pod.obj):
        return None
    return untried(pod) or unscheduled(view, pod) or unready_claim(view, pod) or decided(view, pod)


def untried(pod: Thing) -> Answer | None:
    """It is not this scheduler's, or not yet."""
    spec, ours = pod.obj["spec"], Scheduler.scheduler_name
    if gates := spec.get("schedulingGates"):
        names = some([gate["name"] for gate in gates])
        gated = waits(
            tr("{subject} is blocked by scheduling gates: {gates}", subject=pod.first, gates=names),
            pod.address,
            "spec.schedulingGates",
        )
        return answer(
            PENDING,
            gated,
            then=Next(tr("the scheduler considers the Pod once its scheduling gates are removed"), None, SCHEDULER),
        )
    if (name := spec.get("schedulerName", ours)) != ours:
        other = tr(
            "{subject} specifies the scheduler {name}, so the default scheduler ignores it",
            subject=pod.first,
            name=name,
        )
        return answer(PENDING, fails(other, pod.address, "spec.schedulerName"))
    return None


def unscheduled(view: View, pod: Thing) -> Answer | None:
    """Nobody is there to choose."""
    silence = silence_of(view, "scheduler")
    if silence is None:
        return answer(PENDING, because=SCHEDULER) if without_lease(view, "scheduler") else None
    nobody = fails(
        tr("No node is being chosen for {object}: {silence}", object=pod.it, silence=silence), silence.subject
    )
    return answer(PENDING, nobody, because=silence.subject)


def unready_claim(view: View, pod: Thing) -> Answer | None:
    """It needs a volume that there is not yet, and that does not wait for the choice of its node."""
    namespace = pod.key.namespace
    for name in claims_of(pod.obj).values():
        claim, address = view.objects.get(CLAIMS, namespace, name), address_of(CLAIMS, Key(namespace, name))
        if claim is None:
            missing = fails(
                tr(
                    "{subject} needs the PersistentVolumeClaim {claim}, which does not exist",
                    subject=pod.first,
                    claim=name,
                ),
                pod.address,
                "spec.volumes",
            )
            return answer(
                PENDING,
                missing,
                then=Next(tr("the scheduler tries again once you create {claim}", claim=name), None, SCHEDULER),
            )
        storage_class = view.objects.get(CLASSES, "", class_of(claim)) or {}
        waits_for_pod = storage_class.get("volumeBindingMode") == WAITS_FOR_CONSUMER
        if not is_bound(claim) and (not waits_for_pod or SELECTED_NODE in annotations_of(claim)):
            unbound = fails(
                tr(
                    "{subject} needs the PersistentVolumeClaim {claim}, which is not bound yet",
                    subject=pod.first,
                    claim=name,
                ),
                address,
                "status.phase",
            )
            return answer(PENDING, unbound, because=address)
    return None


def decided(view: View, pod: Thing) -> Answer:
    """What the scheduler found is in the pod's condition: its reasons, and how many nodes each rules out. The record of the
    decision proves it."""
    message = (condition(pod.obj, "PodScheduled") or {}).get("message", "")
    if not message:
        queued = waits(
            tr(
                "The scheduler has not chosen a node for {object} yet: the Pod is waiting in the scheduling queue",
                object=pod.it,
            ),
            SCHEDULER,
        )
        return answer(PENDING, queued)
    reasons = sorted(reasons_of(message).items(), key=lambda row: -row[1])
    clauses = [one for reason, count in reasons for one in explained(view, pod, reason, count)]
    if not clauses:
        clauses.append(
            fails(
                tr("The scheduler found no suitable node: {message}", message=message.rstrip(".")),
                pod.address,
                "status.conditions",
            )
        )
    because = clauses[0].proof.subject if clauses[0].proof.what == TAINTED else ""
    clauses += preemption.clauses(view, pod.obj)
    past = next(iter(view.journal(Decided, most=1, pod=str(pod.key))), None)
    if past is None:
        return answer(PENDING, *clauses, then=next_try(view, pod, None), because=because)
    if not (total := node_count_of(message)):
        return answer(PENDING, *clauses, then=next_try(view, pod, past.age), because=because)
    looked = trn(
        "The scheduler checked {count} node {ago}, and it was not suitable",
        "The scheduler checked {count} nodes {ago}, and none was suitable",
        total,
        ago=ago(past.age),
    )
    clauses.append(holds(looked, SCHEDULER, trc("a proof", "its decision"), view.now - past.age))
    if victims := past.event.victims:
        leave = trn(
            "The scheduler is preempting {count} lower-priority Pod on {node} for {object}",
            "The scheduler is preempting {count} lower-priority Pods on {node} for {object}",
            len(victims),
            node=past.event.promised,
            object=pod.it,
        )
        clauses.append(waits(leave, f"node/{past.event.promised}", trc("a proof", "its Pods")))
    return answer(PENDING, *clauses, then=next_try(view, pod, past.age), because=because)


def next_try(view: View, pod: Thing, age: float | None) -> Iterator[Next]:
    """Out of back-off, or out of the queue of those that wait for a change. `age`: seconds since the last try."""
    rests = view.journal(BackedOff, most=1, pod=str(pod.key))
    left = rests[0].event.until - view.now if rests else 0.0
    if left > 0:
        yield Next(tr("the scheduler tries to schedule {object} again", object=pod.it), left, SCHEDULER)
    else:
        after = None if age is None else max(0.0, UNSCHEDULABLE_MAX - age)
        yield Next(
            tr("the scheduler tries to schedule {object} again (sooner if a cluster change could help)", object=pod.it),
            after,
            SCHEDULER,
        )
