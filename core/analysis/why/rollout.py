"""Rollout stuck: a workload has too few ready Pods or too many Pods, or some still use the old template.

The counts come from the Pods that exist. A workload's status stays as it is while its controller cannot work.
"""

from collections.abc import Iterator
from dataclasses import replace

from core.analysis.gaps import Gap, ReplicaCounts, gaps_of, replica_counts
from core.analysis.why.admission import rejection
from core.analysis.why.answer import Answer, Clause, Next, Verdict, answer, holds, waits
from core.analysis.why.availability import NOT_RECONCILED, Unavailability, explained_by
from core.analysis.why.containers import reported
from core.analysis.why.held_work import controller_unavailability, held_controller
from core.analysis.why.ownership import controlled_by
from core.analysis.why.restarting import is_in_crash_loop
from core.analysis.why.retries import retry
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import STALE_STATUS, Symptom
from core.analysis.why.view import View
from core.analysis.why.webhooks import rejected_creation
from core.kubernetes.controllers.pods.podstate import available_in, is_active
from core.kubernetes.controllers.workloads.deployment.progress import (
    COMPLETE_REASON,
    DEADLINE_REASON,
    has_deadline,
    overdue_in,
)
from core.kubernetes.controllers.workloads.deployment.revisions import revision_number
from core.kubernetes.controllers.workloads.deployment.rollout import strategy_of
from core.lib.kube.objects import Obj, condition, is_deleting, is_true, key_of
from core.lib.kube.pods import is_finished, is_ready
from core.lib.language import marked, tr, trc, trn

OLD = Symptom(marked("Why is the rollout not complete?"), marked("{subject} has not finished rolling out"))
SURPLUS = Symptom(marked("Why does it have too many Pods?"), marked("{subject} has too many Pods"))
RESTARTS = Symptom(marked("Why do its Pods restart?"), marked("{subject} keeps restarting"))
DEPLOYMENTS, SETS, STATEFUL_SETS = "deployments.apps", "replicasets.apps", "statefulsets.apps"
LOOPS = {
    # resource → the control loop that manages it
    DEPLOYMENTS: "deployment",
    SETS: "replicaset",
    STATEFUL_SETS: "statefulset",
    "daemonsets.apps": "daemonset",
    "replicationcontrollers": "replication",
}
REPLACE_IN_PLACE = (STATEFUL_SETS, "daemonsets.apps")  # a Pod's successor needs its name or its node

Reason = tuple[tuple[Clause, ...], str, tuple[Next, ...]]


def why(view: View, subject: Subject) -> Answer | None:
    """Explain what blocks the controller, or the first Pod that is not ready or keeps restarting."""
    counts = replica_counts(view, subject.obj)
    symptom = symptom_of(view, subject, counts)
    status_holder = _status_holder(view, subject)
    status = [*outdated_status(subject, counts)] if status_holder else []
    if held := held_controller(view, subject.kind, subject.obj):
        found = not_reconciled(subject, symptom or OLD, *held, *differences(subject, counts), *status)
        return replace(found, next=(*found.next, *deadline(view, subject)))
    if symptom:
        clauses, because, steps = reason(view, subject, counts)
        return answer(symptom, *status, *clauses, then=(*steps, *deadline(view, subject)), because=because)
    for pod in pods_of(view, subject):
        if any(is_in_crash_loop(view, each) for each in reported(pod)):
            return answer(RESTARTS, because=address_of("pods", key_of(pod)))
    return explained_by(status_holder, STALE_STATUS, NOT_RECONCILED, *status) if status_holder and status else None


def symptom_of(view: View, subject: Subject, counts: ReplicaCounts) -> Symptom | None:
    """Return how a workload's Pods differ from its spec, if they do."""
    if counts.ready < counts.desired:
        return shortage(counts)
    is_old = counts.updated < counts.existing
    if is_old and subject.kind == STATEFUL_SETS:  # a partition or OnDelete keeps old Pods on purpose, without a gap
        is_old = any((gap.resource, gap.key) == (subject.kind, str(subject.key)) for gap in gaps_of(view))
    if is_old:
        return OLD
    return SURPLUS if counts.existing > counts.desired else None


def shortage(counts: ReplicaCounts) -> Symptom:
    """Return the symptom of too few ready Pods."""
    few, none = marked("Why are only {ready} of {want} Pods ready?"), marked("Why are 0 of {want} Pods ready?")
    values = {"ready": counts.ready, "want": counts.desired}
    return Symptom(few if counts.ready else none, marked("{subject} has {ready} of {want} Pods ready"), values)


def differences(subject: Subject, counts: ReplicaCounts) -> Iterator[Clause]:
    """Yield what the controller has left undone. The extra Pods of a rollout are no surplus."""
    old = counts.existing - counts.updated
    if counts.existing < counts.desired or (counts.existing > counts.desired and not old):
        text = trn(
            "It should have {count} Pod, but has {existing}",
            "It should have {count} Pods, but has {existing}",
            counts.desired,
            existing=counts.existing,
        )
        yield holds(text, subject.address, trc("a proof", "its Pods"))
    if old:
        text = trn(
            "{count} of its Pods does not have the current template",
            "{count} of its Pods do not have the current template",
            old,
        )
        yield holds(text, subject.address, "spec.template")


def outdated_status(subject: Subject, counts: ReplicaCounts) -> Iterator[Clause]:
    """Yield a clause if the status reports another number of ready Pods than there are."""
    field = "numberReady" if subject.kind == "daemonsets.apps" else "readyReplicas"
    ready = (subject.obj.get("status") or {}).get(field, 0)
    if ready != counts.ready:
        text = trn("Its status still reports {count} ready Pod", "Its status still reports {count} ready Pods", ready)
        yield holds(text, subject.address, f"status.{field}")


def _status_holder(view: View, subject: Subject) -> Unavailability | None:
    """A Deployment's status adds up those of its ReplicaSets, so it needs both controllers."""
    resources = (DEPLOYMENTS, SETS) if subject.kind == DEPLOYMENTS else (subject.kind,)
    return next(filter(None, (controller_unavailability(view, LOOPS[each]) for each in resources)), None)


def not_reconciled(subject: Subject, symptom: Symptom, gap: Gap, cause: Unavailability, *facts: Clause) -> Answer:
    """Explain a gap of the workload, or of one of its ReplicaSets, that a controller cannot close."""
    if gap.resource == subject.kind:
        return explained_by(cause, symptom, NOT_RECONCILED, *facts)
    text = marked("Its ReplicaSet {name} is not being reconciled: {silence}")
    return explained_by(cause, symptom, text, *facts, name=gap.key.partition("/")[2])


def reason(view: View, subject: Subject, counts: ReplicaCounts) -> Reason:
    """Return the clauses, the subject that causes them, and what happens next."""
    obj, loop = subject.obj, LOOPS[subject.kind]
    controller = f"controller/{loop}"
    is_unseen = (obj.get("status") or {}).get("observedGeneration", 0) < obj["metadata"].get("generation", 0)
    if is_unseen and not view.hidden and not controller_unavailability(view, loop):
        unseen = waits(
            tr("Its controller has not observed the new desired state yet"),
            subject.address,
            "status.observedGeneration",
        )
        return (unseen,), "", tuple(retry(view, loop, str(subject.key)))
    pods = [pod for pod in pods_of(view, subject) if not is_finished(pod)]
    unready = next((address_of("pods", key_of(pod)) for pod in pods if not is_ready(pod)), "")
    if obj["spec"].get("paused"):
        resumed = Next(tr("the rollout continues once you resume it"), None, controller)
        return (waits(tr("Its rollout is paused"), subject.address, "spec.paused"),), unready, (resumed,)
    if is_true(obj, "ReplicaFailure"):
        message = (condition(obj, "ReplicaFailure") or {}).get("message", "")
        sets = controlled_by(view, SETS, obj) if subject.kind == DEPLOYMENTS else ()
        steps = tuple(step for each in sets for step in retry(view, "replicaset", str(key_of(each))))
        return *rejection(view, subject, message, "status.conditions[ReplicaFailure]"), steps
    waiting = awaited_availability(view, subject, pods)
    is_starting = any(not is_ready(pod) and not is_deleting(pod) for pod in pods)
    if unready and (is_starting or waiting is None):
        return (), unready, ()
    if message := rejected_creation(view, obj):
        return *rejection(view, subject, message, "status"), tuple(retry(view, loop, str(subject.key)))
    if waiting is not None:
        return waiting
    if has_outdated_pods_on_delete(obj, counts):
        text = tr("Its update strategy is OnDelete, so it does not replace running Pods")
        deleted = Next(tr("each Pod gets the new template once you delete it"), None, controller)
        return (waits(text, subject.address, "spec.updateStrategy.type"),), "", (deleted,)
    if waits_for_terminating_pods(subject) and (terminating := next(filter(is_deleting, pods), None)):
        return (), address_of("pods", key_of(terminating)), ()
    return tuple(controller_at_work(view, subject, counts)), "", ()


def waits_for_terminating_pods(subject: Subject) -> bool:
    """Return whether a workload replaces a Pod only after that Pod is gone."""
    return subject.kind in REPLACE_IN_PLACE or (subject.kind == DEPLOYMENTS and strategy_of(subject.obj) == "Recreate")


def controller_at_work(view: View, subject: Subject, counts: ReplicaCounts) -> Iterator[Clause]:
    """Yield the controller's next step. An exercise may hide that it is stopped, so there only the counts are known."""
    if view.hidden:
        yield from (each._replace(verdict=Verdict.WAITS) for each in differences(subject, counts))
        return
    if counts.updated >= counts.desired and counts.existing > counts.desired:
        text = tr("Its surplus Pods are being deleted")
    elif counts.existing:
        text = tr("The existing Pods are ready, and the next ones are being created")
    else:
        text = tr("Its Pods are being created")
    yield waits(text, f"controller/{LOOPS[subject.kind]}", trc("a proof", "its recent activity"))


def awaited_availability(view: View, subject: Subject, pods: list[Obj]) -> Reason | None:
    """Explain a rollout that waits for a ready Pod to reach `minReadySeconds`, or return None if no Pod is in that state."""
    seconds = subject.obj["spec"].get("minReadySeconds") or 0
    waiting = [(left, key_of(pod)) for pod in filter(is_active, pods) if (left := available_in(pod, seconds, view.now))]
    if not waiting or subject.kind not in (DEPLOYMENTS, *REPLACE_IN_PLACE):
        return None
    left, key = min(waiting)
    text = tr(
        "{pod} is ready, but counts as available only after {seconds} s (minReadySeconds)",
        pod=key.name,
        seconds=seconds,
    )
    available = Next(tr("{pod} becomes available if it stays ready", pod=key.name), left, address_of("pods", key))
    return (waits(text, subject.address, "spec.minReadySeconds"),), "", (available,)


def has_outdated_pods_on_delete(obj: Obj, counts: ReplicaCounts) -> bool:
    """Return whether a workload has all its Pods, and leaves it to the user to delete the outdated ones."""
    is_on_delete = (obj["spec"].get("updateStrategy") or {}).get("type") == "OnDelete"
    return is_on_delete and counts.updated < counts.desired <= counts.ready


def pods_of(view: View, subject: Subject) -> Iterator[Obj]:
    """Yield a workload's Pods, starting with those of a Deployment's newest template."""
    if subject.kind != DEPLOYMENTS:
        yield from controlled_by(view, "pods", subject.obj)
        return
    for each in sorted(controlled_by(view, SETS, subject.obj), key=revision_number, reverse=True):
        yield from controlled_by(view, "pods", each)


def deadline(view: View, subject: Subject) -> Iterator[Next]:
    """Yield a Deployment's progress deadline, which only changes a condition."""
    known = condition(subject.obj, "Progressing")
    if (
        subject.kind != DEPLOYMENTS
        or known is None
        or not has_deadline(subject.obj)
        or subject.obj["spec"].get("paused")
    ):
        return
    if known.get("reason") == DEADLINE_REASON:
        yield Next(
            tr("the Deployment has exceeded its progress deadline; Kubernetes does not roll it back automatically"),
            None,
            subject.address,
        )
        return
    is_counting = known.get("reason") != COMPLETE_REASON  # scaling starts no new deadline
    left = overdue_in(subject.obj, known, view.now)
    if is_counting and left > 0 and not controller_unavailability(view, LOOPS[DEPLOYMENTS]):
        yield Next(
            tr("unless the rollout progresses, the Deployment reports ProgressDeadlineExceeded"), left, subject.address
        )
