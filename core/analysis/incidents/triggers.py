"""The changes that act together with a cause: the rollout that set it off, or a second fault that it conceals."""

from core.analysis.incidents.candidates import COMMAND_SECONDS, INDIRECT_SECONDS, Candidate, best, joined
from core.analysis.incidents.changes import SLACK, Action, Change, ChangeLog
from core.analysis.incidents.inputs import Fields, Input, Weight
from core.analysis.incidents.onsets import Onset
from core.analysis.incidents.pod_inputs import source_of
from core.analysis.incidents.reference_inputs import ADMISSION
from core.analysis.incidents.service_inputs import of_backends
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Address
from core.analysis.references.names import CONFIGMAPS, SECRETS
from core.analysis.why.request_paths import pods_of
from core.analysis.why.subjects import Subject
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.wellknown import LAST_APPLIED

READ_AT_START = (CONFIGMAPS, SECRETS, "serviceaccounts", "namespaces", *ADMISSION)
"""The resources whose changes usually affect only new Pods."""


def with_other_changes(
    log: ChangeLog, subject: Subject, candidate: Candidate, since: float | None, inputs: list[Input]
) -> Candidate:
    """Return the candidate for a subject's symptom, which began at `since`, with its trigger and related changes."""
    view, cause = log.view, candidate.change.as_update
    pods = pods_of(view, subject.obj) if subject.kind == "services" else [subject.obj] if subject.kind == "pods" else []
    if cause.resource == subject.kind == "services" and cause.before and not (pods or pods_of(view, cause.before)):
        second = best(log, of_backends(cause.before, [], Weight.CITED), None)
        return joined(candidate, [second.change] if second else [])
    is_new_image = cause.fields and all(path.endswith((".image", LAST_APPLIED)) for path in cause.fields)
    if pods and candidate.weight == Weight.USED and is_new_image:
        return joined(candidate, _unread_edits(log, inputs, cause))
    if cause.resource not in READ_AT_START or not (pods or subject.kind in WORKLOADS):
        return candidate
    workload = _source_address(view, pods[0]) if pods else (subject.kind, subject.key.namespace, subject.key.name)
    later = [each for each in _pod_starts(view, log, workload) if each.time > cause.time + COMMAND_SECONDS]
    timely = (each for each in later if since is None or since - INDIRECT_SECONDS <= each.time <= since + SLACK)
    return candidate._replace(trigger=next(timely, None))


def _unread_edits(log: ChangeLog, inputs: list[Input], rollout: Change) -> list[Change]:
    """Return the edits of the cited configuration that this rollout was the first to read."""
    starts = (each.number for each in _pod_starts(log.view, log, rollout.address) if each.number < rollout.number)
    previous = max(starts, default=0)
    sources = (each for each in inputs if isinstance(each, Fields) and each.resource in (CONFIGMAPS, SECRETS))
    edits = (best(log, [each], Onset(rollout.time)) for each in sources)
    return [each.change for each in edits if each and previous < each.change.number < rollout.number]


def _pod_starts(view: ClusterView, log: ChangeLog, workload: Address) -> list[Change]:
    """Return the changes that gave a workload new Pods, oldest first."""
    resource, namespace, name = workload
    writes = (each for each in log.writes(resource, namespace) if each.name == name and each.after)
    starts = [each for each in writes if not each.before or any(path.startswith("spec.") for path in each.fields)]
    deletions = (each for each in log.writes("pods", namespace) if each.action == Action.DELETE)
    starts += (each for each in deletions if _source_address(view, each.before) == workload)
    return sorted(starts, key=lambda each: each.number)


def _source_address(view: ClusterView, pod: Obj) -> Address:
    resource, owner = source_of(view, pod)
    return resource, *key_of(owner)
