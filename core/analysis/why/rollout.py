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
from core.kubernetes.controllers.pods.podstate import available_in, is_active
from core.kubernetes.controllers.workloads.deployment.progress import DEADLINE_REASON, has_deadline, overdue_in
from core.kubernetes.controllers.workloads.deployment.revisions import revision_number
from core.kubernetes.controllers.workloads.replicas import replicas_of
from core.lib.kube.objects import Obj, condition, is_deleting, is_true, key_of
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
REPLACE_IN_PLACE = ("statefulsets.apps", "daemonsets.apps")  # a Pod's successor needs its name or its node

Reason = tuple[tuple[Clause, ...], str, tuple[Next, ...]]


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


def reason(view: View, subject: Subject) -> Reason:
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
    waiting = awaited_availability(view, subject, pods)
    is_starting = any(not is_ready(pod) and not is_deleting(pod) for pod in pods)
    if unready and (is_starting or waiting is None):
        return (), unready, ()
    if message := rejected_creation(view, obj):
        return *rejection(view, subject, message, "status"), tuple(retry(view, loop, str(subject.key)))
    if waiting is not None:
        return waiting
    if has_outdated_pods_on_delete(obj):
        text = tr("Its update strategy is OnDelete, so it does not replace running Pods")
        deleted = Next(tr("each Pod gets the new template once you delete it"), None, subject.address)
        return (waits(text, subject.address, "spec.updateStrategy.type"),), "", (deleted,)
    if subject.kind in REPLACE_IN_PLACE and (terminating := next(filter(is_deleting, pods), None)):
        return (), address_of("pods", key_of(terminating)), ()
    text = (
        tr("The existing Pods are ready, and the next ones are being created")
        if pods
        else tr("Its Pods are being created")
    )
    return (waits(text, f"controller/{loop}", trc("a proof", "its recent activity")),), "", ()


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


def has_outdated_pods_on_delete(obj: Obj) -> bool:
    """Return whether a workload has all its Pods, and leaves it to the user to delete the outdated ones."""
    numbers = replica_counts(obj)
    is_on_delete = (obj["spec"].get("updateStrategy") or {}).get("type") == "OnDelete"
    return is_on_delete and numbers.updated < numbers.want <= numbers.ready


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
