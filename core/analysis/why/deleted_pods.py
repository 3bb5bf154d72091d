"""Explains the Pods of a failed Job from their last stored versions, because the Job controller deletes active Pods."""

from collections.abc import Iterator
from dataclasses import replace
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import no_disk
from core.analysis.readmodel.history import path_of
from core.analysis.why import image, restarting
from core.analysis.why.answer import Clause, Correction, Evidence, answer, fails, holds
from core.analysis.why.containers import reported
from core.analysis.why.formatting import quoted
from core.analysis.why.mismatches import CORRECT_COMMAND, editable_field
from core.analysis.why.shared_sentences import NO_SUITABLE_NODE
from core.analysis.why.stand_in_causes import without_blame
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.symptoms import in_status
from core.analysis.why.unknown_image import assumptions
from core.analysis.why.view import Objects, View
from core.lib.kube.objects import Key, Obj, condition, controller_of, is_deleting, is_true, key_of
from core.lib.kube.pods import node_of, phase_of
from core.lib.kube.podsummary import summary
from core.lib.language import tr

VERSIONS_MAX = 100  # of all Pods whose names start like the Job's
PREFIX_MAX = 50  # characters of a Job's name that the names of its Pods are sure to keep
BEFORE_DELETION = 0.001  # seconds; a Pod can be deleted at the very time of its last status


class DeletedPod(NamedTuple):
    """The last version of a Pod before its deletion, and the cluster time of that version."""

    obj: Obj
    time: float


class _WithPod(NamedTuple):
    """The cluster's objects, in which a deleted Pod can be looked up by its name."""

    objects: Objects
    pod: Obj

    def get(self, resource: str, namespace: str, name: str) -> Obj | None:
        is_pod = (resource, Key(namespace, name)) == ("pods", key_of(self.pod))
        return self.pod if is_pod else self.objects.get(resource, namespace, name)

    def all(self, resource: str, namespace: str = "") -> list[Obj]:
        return self.objects.all(resource, namespace)


def deleted_pods(view: View, job: Subject) -> list[DeletedPod]:
    """Return the Pods that had not succeeded when a Job failed, the most recently changed first."""
    uid = job.obj["metadata"].get("uid")
    failed = [each for each in view.versions(*job.source) if (obj := each.obj) and _is_failed_version(obj, uid)]
    if not failed:
        return []
    prefix = path_of("pods", job.key.namespace, job.key.name[:PREFIX_MAX])
    pods: dict[Key, DeletedPod] = {}
    for version in view.history.with_prefix(prefix, failed[-1].created, failed[-1].revision, VERSIONS_MAX):
        pod = version.obj
        if pod and not is_deleting(pod) and (controller_of(pod) or {}).get("uid") == uid:
            pods.setdefault(key_of(pod), DeletedPod(pod, view.now - version.age))
    return [each for each in pods.values() if phase_of(each.obj) != "Succeeded"]


def _is_failed_version(job: Obj, uid: str | None) -> bool:
    return job["metadata"].get("uid") == uid and (is_true(job, "FailureTarget") or is_true(job, "Failed"))


def last_failure(view: View, pods: list[DeletedPod]) -> list[Clause]:
    """Explain the first of these Pods that was failing. Its log and its files are gone, as in a view of the past."""
    for each in pods:
        known = replace(view, objects=_WithPod(view.objects, each.obj), disk=no_disk, is_past=True)
        pod = Subject(address_of("pods", key_of(each.obj)), "pods", key_of(each.obj).name, each.obj)
        if reasons := list(_reasons(known, pod)):
            status = summary(pod.obj).word
            text = tr("Its Pod {name} was deleted. Its last status was {status}", name=pod.name, status=status)
            evidence = Evidence(pod.address, "status", each.time - BEFORE_DELETION)
            found = answer(in_status(status), holds(text, pod.address), *reasons, *assumptions(pod.obj))
            clauses = without_blame(known, found).clauses
            return [_in_template(known, pod, clause)._replace(evidence=evidence) for clause in clauses]
    return []


def _reasons(view: View, pod: Subject) -> Iterator[Clause]:
    message = (condition(pod.obj, "PodScheduled") or {}).get("message", "").rstrip(".")
    if message and not node_of(pod.obj):
        yield fails(tr(NO_SUITABLE_NODE, message=message), pod.address)
    for container in reported(pod.obj):
        reason, message = container.waiting.get("reason", ""), container.waiting.get("message", "")
        if reason in image.REASONS:
            yield from image.explain(view, pod, container).clauses
        elif reason.startswith("CreateContainer"):
            yield fails(quoted(message.rstrip(".") or reason), pod.address, message=message)
        elif container.last_end.get("exitCode") and container.ended.get("exitCode") != 0:
            yield from filter(_is_specific, restarting.exit_clauses(view, pod, container))


def _is_specific(clause: Clause) -> bool:
    """Without the log, the Job's own advice is better than the general one."""
    return clause.mismatch is None or clause.mismatch.advice != tr(CORRECT_COMMAND)


def _in_template(view: View, pod: Subject, clause: Clause) -> Clause:
    """Move a clause's fields and its correction to the Pod's template, which only this view can find."""
    mismatch = clause.mismatch
    if mismatch and mismatch.correction and mismatch.correction.address == pod.source:
        moved = [(editable_field(view, pod.field_at(*path)), value) for path, value in mismatch.correction.values]
        correction = Correction(moved[0][0].address, tuple((field.path, value) for field, value in moved))
        mismatch = mismatch._replace(correction=correction)
    return clause._replace(mismatch=mismatch, fields=tuple(editable_field(view, each) for each in clause.fields))
