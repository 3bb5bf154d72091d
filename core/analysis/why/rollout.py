"""Rollout stuck: fewer Pods are ready than desired, or some still use the old template."""

from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.why.admission import rejection
from core.analysis.why.answer import Answer, Clause, Next, answer, fails, waits
from core.analysis.why.availability import NOT_RECONCILED, unavailability_of
from core.analysis.why.containers import reported
from core.analysis.why.ownership import controlled_by
from core.analysis.why.restarting import is_in_crash_loop
from core.analysis.why.retries import retry
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.analysis.why.webhooks import rejected_creation
from core.kubernetes.controllers.workloads.deployment.progress import DEADLINE_REASON, has_deadline, overdue_in
from core.kubernetes.controllers.workloads.deployment.revisions import revision_number
from core.kubernetes.controllers.workloads.replicas import replicas_of
from core.lib.kube.objects import Obj, condition, is_true, key_of
from core.lib.kube.pods import is_finished, is_ready
from core.lib.language import marked, tr, trc

OLD = Symptom(marked("Why is the rollout not complete?"), marked("{subject} has not finished rolling out"))
RESTARTS = Symptom(marked("Why do its Pods restart?"), marked("{subject} keeps restarting"))
DEPLOYMENTS, SETS = "deployments.apps", "replicasets.apps"
LOOPS = {
    # resource → the control loop that manages it
    DEPLOYMENTS: "deployment",
    SETS: "replicaset",
    "statefulsets.apps": "statefulset",
    "daemonsets.apps": "daemonset",
    "replicationcontrollers": "replication",
}


class ReplicaCounts(NamedTuple):
    """Pods: how many are wanted, ready, and have the newest template."""

    want: int
    ready: int
    updated: int


def why(view: View, subject: Subject) -> Answer | None:
    """Explain what blocks the controller, or the first Pod that is not ready or keeps restarting."""
    numbers = replica_counts(subject.obj)
    is_short, is_old = numbers.ready < numbers.want, numbers.updated < numbers.want
    if subject.kind == DEPLOYMENTS:  # with maxSurge, all new Pods can exist while only the old ones are ready
        is_old |= (subject.obj.get("status") or {}).get("replicas", 0) > numbers.updated
    if not is_short and not is_old:
        pods = (pod for pod in pods_of(view, subject) if any(is_in_crash_loop(view, each) for each in reported(pod)))
        return next((answer(RESTARTS, because=address_of("pods", key_of(pod))) for pod in pods), None)
    symptom = shortage(numbers) if is_short else OLD
    clauses, because, steps = reason(view, subject)
    return answer(symptom, *clauses, then=(*steps, *deadline(view, subject)), because=because)


def shortage(numbers: ReplicaCounts) -> Symptom:
    """Return the symptom of too few ready Pods."""
    few, none = marked("Why are only {ready} of {want} Pods ready?"), marked("Why are 0 of {want} Pods ready?")
    return Symptom(
        few if numbers.ready else none, marked("{subject} has {ready} of {want} Pods ready"), numbers._asdict()
    )


def reason(view: View, subject: Subject) -> tuple[tuple[Clause, ...], str, tuple[Next, ...]]:
    """Return the clauses, the subject that causes them, and what happens next."""
    obj, loop = subject.obj, LOOPS[subject.kind]
    if unavailability := unavailability_of(view, "controller-manager"):
        return (fails(tr(NOT_RECONCILED, silence=unavailability), unavailability.subject),), unavailability.subject, ()
    meta, seen = obj["metadata"], (obj.get("status") or {}).get("observedGeneration", 0)
    if seen < meta.get("generation", 0):
        unseen = waits(
            tr("Its controller has not observed the new desired state yet"),
            subject.address,
            "status.observedGeneration",
        )
        return (unseen,), "", tuple(retry(view, loop, str(subject.key)))
    pods = [pod for pod in pods_of(view, subject) if not is_finished(pod)]
    unready = next((address_of("pods", key_of(pod)) for pod in pods if not is_ready(pod)), "")
    if obj["spec"].get("paused"):
        resumed = Next(tr("the rollout continues once you resume it"), None, subject.address)
        return (waits(tr("Its rollout is paused"), subject.address, "spec.paused"),), unready, (resumed,)
    if is_true(obj, "ReplicaFailure"):
        message = (condition(obj, "ReplicaFailure") or {}).get("message", "")
        sets = controlled_by(view, SETS, obj) if subject.kind == DEPLOYMENTS else ()
        steps = tuple(step for each in sets for step in retry(view, "replicaset", str(key_of(each))))
        return *rejection(view, subject, message, "status.conditions[ReplicaFailure]"), steps
    if unready:
        return (), unready, ()
    if message := rejected_creation(view, obj):
        return *rejection(view, subject, message, "status"), tuple(retry(view, loop, str(subject.key)))
    text = (
        tr("The existing Pods are ready, and the next ones are being created")
        if pods
        else tr("Its Pods are being created")
    )
    return (waits(text, f"controller/{loop}", trc("a proof", "its recent activity")),), "", ()


def pods_of(view: View, subject: Subject) -> Iterator[Obj]:
    """Yield a workload's Pods, starting with those of a Deployment's newest template."""
    if subject.kind != DEPLOYMENTS:
        yield from controlled_by(view, "pods", subject.obj)
        return
    for each in sorted(controlled_by(view, SETS, subject.obj), key=revision_number, reverse=True):
        yield from controlled_by(view, "pods", each)


def replica_counts(obj: Obj) -> ReplicaCounts:
    """Return the counts in a workload's status."""
    status = obj.get("status") or {}
    if obj["kind"] == "DaemonSet":
        want = status.get("desiredNumberScheduled", 0)
        return ReplicaCounts(want, status.get("numberReady", 0), status.get("updatedNumberScheduled", 0))
    want, ready = replicas_of(obj), status.get("readyReplicas", 0)
    is_rolled = obj["kind"] == "Deployment"
    return ReplicaCounts(want, ready, status.get("updatedReplicas", 0) if is_rolled else want)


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
    elif (left := overdue_in(subject.obj, known, view.now)) > 0:
        yield Next(
            tr("unless the rollout progresses, the Deployment reports ProgressDeadlineExceeded"), left, subject.address
        )
