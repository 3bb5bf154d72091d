"""Pod pending: the scheduler has not assigned the Pod to a node."""

from collections.abc import Iterator

from core.analysis.references.model import Field, Kind
from core.analysis.references.table import references_of
from core.analysis.why import node_scaling, preemption
from core.analysis.why.answer import Answer, Next, Verdict, answer, fails, holds, waits
from core.analysis.why.availability import explained_by, panel_of, unavailability_of
from core.analysis.why.formatting import ago, short_list
from core.analysis.why.mismatches import broken_references, with_correction, with_field, with_reference
from core.analysis.why.scheduler_reasons import TAINTED, explained
from core.analysis.why.shared_sentences import NO_SUITABLE_NODE
from core.analysis.why.similarity import is_typo
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import in_status
from core.analysis.why.view import View
from core.analysis.why.webhooks import without_lease
from core.journal.events import BackedOff, Decided
from core.kubernetes.scheduler.messages import node_count_of
from core.kubernetes.scheduler.queue import UNSCHEDULABLE_MAX
from core.kubernetes.scheduler.scheduler import Scheduler
from core.lib.kube.objects import Key, annotations_of, condition, is_deleting
from core.lib.kube.pods import is_finished, node_of
from core.lib.kube.storage import CLAIMS, CLASSES, NO_PROVISIONER, SELECTED_NODE, WAITS_FOR_CONSUMER, class_of, is_bound
from core.lib.language import marked, tr, trc, trn

SCHEDULER = panel_of("scheduler")
PENDING = in_status("Pending")


def why(view: View, pod: Subject) -> Answer | None:
    """Explain the first obstacle to scheduling."""
    if node_of(pod.obj) or is_finished(pod.obj) or is_deleting(pod.obj):
        return None
    return (
        not_considered(view, pod)
        or without_scheduler(view, pod)
        or unready_claim(view, pod)
        or node_scaling.with_scale_up(view, pod, unschedulable(view, pod))
    )


def not_considered(view: View, pod: Subject) -> Answer | None:
    """Explain a Pod that has scheduling gates, or that names another scheduler."""
    spec, ours = pod.obj["spec"], Scheduler.scheduler_name
    if gates := spec.get("schedulingGates"):
        names = short_list([gate["name"] for gate in gates])
        text = tr("{subject} is blocked by scheduling gates: {gates}", subject=pod.first, gates=names)
        gated = waits(text, pod.address, "spec.schedulingGates", fields=[pod.field_at("spec", "schedulingGates")])
        later = Next(tr("the scheduler considers the Pod once its scheduling gates are removed"), None, SCHEDULER)
        return answer(PENDING, gated, then=later)
    if (name := spec.get("schedulerName", ours)) != ours:
        text = marked("{subject} specifies the scheduler {name}, so the default scheduler ignores it")
        clause = fails(tr(text, subject=pod.first, name=name), pod.address, "spec.schedulerName")
        advice = tr("Remove schedulerName, or run that scheduler.")
        field = pod.field_at("spec", "schedulerName")
        clause = with_field(view, clause, field, name, ours, advice)
        means_default = name in ("default", "kube-scheduler") or is_typo(name, ours)
        return answer(PENDING, with_correction(clause, field, None) if means_default else clause)
    return None


def without_scheduler(view: View, pod: Subject) -> Answer | None:
    """Explain a Pod that waits because the scheduler is unavailable."""
    unavailability = unavailability_of(view, "scheduler")
    if unavailability is None:
        return answer(PENDING, because=SCHEDULER) if without_lease(view, "scheduler") else None
    return explained_by(
        unavailability, PENDING, marked("No node is being chosen for {object}: {silence}"), object=pod.it
    )


def unready_claim(view: View, pod: Subject) -> Answer | None:
    """Explain a claim that is missing or unbound, unless it only waits for the scheduler's choice."""
    for reference in references_of(view, Kind.CLAIM, sources=[pod.source]):
        name, key = reference.desired, Key(pod.key.namespace, reference.desired)
        claim, address = view.objects.get(CLAIMS, *key), address_of(CLAIMS, key)
        if claim is None:
            text = tr(
                "{subject} needs the PersistentVolumeClaim {claim}, which does not exist", subject=pod.first, claim=name
            )
            later = Next(tr("the scheduler tries again once you create {claim}", claim=name), None, SCHEDULER)
            missing = with_reference(view, fails(text, pod.address, "spec.volumes"), reference)
            can_exist = "/" not in name
            return answer(PENDING, missing, then=later if can_exist else ())
        if is_deleting(claim):
            text = tr("Its PersistentVolumeClaim {claim} is being deleted", claim=name)
            return answer(PENDING, fails(text, address, fields=[Field.of(CLAIMS, claim)]), because=address)
        storage_class = view.objects.get(CLASSES, "", class_of(claim)) or {}
        names_volume = claim["spec"].get("volumeName")
        waits_for_pod = storage_class.get("volumeBindingMode") == WAITS_FOR_CONSUMER and not names_volume
        if waits_for_pod and storage_class["provisioner"] == NO_PROVISIONER:
            waits_for_pod = not broken_references(view, (CLAIMS, *key), Kind.VOLUME)
        if not is_bound(claim) and (not waits_for_pod or SELECTED_NODE in annotations_of(claim)):
            text = marked("{subject} needs the PersistentVolumeClaim {claim}, which is not bound yet")
            unbound = fails(tr(text, subject=pod.first, claim=name), address, "status.phase", fields=[reference.source])
            return answer(PENDING, unbound, because=address)
    return None


def unschedulable(view: View, pod: Subject) -> Answer:
    """Explain a Pod that the scheduler has rejected, or has not tried yet."""
    message = (condition(pod.obj, "PodScheduled") or {}).get("message", "")
    if not message:
        text = marked(
            "The scheduler has not chosen a node for {object} yet: the Pod is waiting in the scheduling queue"
        )
        return answer(PENDING, waits(tr(text, object=pod.it), SCHEDULER))
    text = tr(NO_SUITABLE_NODE, message=message.rstrip("."))
    clauses = explained(view, pod) or [fails(text, pod.address, "status.conditions")]
    failures = (each.evidence for each in clauses if each.verdict == Verdict.FAILS)
    because = next((each.subject for each in failures if each.what == TAINTED), "")
    clauses += preemption.clauses(view, pod.obj)
    past = next(iter(view.journal(Decided, most=1, pod=str(pod.key))), None)
    if past is None or not (total := node_count_of(message)):
        return answer(PENDING, *clauses, then=next_try(view, pod, past.age if past else None), because=because)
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


def next_try(view: View, pod: Subject, age: float | None) -> Iterator[Next]:
    """Yield the next scheduling attempt. `age` is the number of seconds since the last one."""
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
