"""The changes that act together with a cause: the rollout that set it off, or a second fault that it conceals."""

from core.analysis.incidents.candidates import COMMAND_SECONDS, INDIRECT_SECONDS, Candidate, best, joined
from core.analysis.incidents.changes import SLACK, Action, Change, ChangeLog, fields_of
from core.analysis.incidents.inputs import Weight
from core.analysis.incidents.pod_inputs import source_of
from core.analysis.incidents.service_inputs import of_backends
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Address
from core.analysis.references.names import CONFIGMAPS, SECRETS, used_by
from core.analysis.why.request_paths import pods_of
from core.analysis.why.subjects import Subject
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.webhooks import WEBHOOK_CONFIGURATIONS
from core.lib.kube.wellknown import LAST_APPLIED

READ_AT_START = (
    CONFIGMAPS,
    SECRETS,
    "serviceaccounts",
    "resourcequotas",
    "limitranges",
    "namespaces",
    *WEBHOOK_CONFIGURATIONS,
)
"""The resources whose changes usually affect only new Pods."""


def with_other_changes(
    view: ClusterView, log: ChangeLog, subject: Subject, candidate: Candidate, since: float | None
) -> Candidate:
    """Return the candidate for a subject's symptom, which began at `since`, with its trigger and related changes."""
    cause = candidate.change.as_update
    pods = pods_of(view, subject.obj) if subject.kind == "services" else [subject.obj] if subject.kind == "pods" else []
    if cause.resource == subject.kind == "services" and cause.before and not (pods or pods_of(view, cause.before)):
        second = best(log, of_backends(cause.before, [], Weight.CITED), None)
        return joined(candidate, [second.change] if second else [])
    if pods and candidate.weight == Weight.USED and _changes_only_images(cause):
        return joined(candidate, _unread_edits(view, log, pods[0], cause))
    if cause.resource not in READ_AT_START or not (pods or subject.kind in WORKLOADS):
        return candidate
    workload = _source_address(view, pods[0]) if pods else (subject.kind, subject.key.namespace, subject.key.name)
    later = [each for each in _pod_starts(view, log, workload) if each.time > cause.time + COMMAND_SECONDS]
    timely = (each for each in later if since is None or since - INDIRECT_SECONDS <= each.time <= since + SLACK)
    return candidate._replace(trigger=next(timely, None))


def _changes_only_images(change: Change) -> bool:
    return bool(change.fields) and all(path.endswith((".image", LAST_APPLIED)) for path in change.fields)


def _unread_edits(view: ClusterView, log: ChangeLog, pod: Obj, rollout: Change) -> list[Change]:
    """Return the edits of a Pod's configuration that this rollout was the first to read, and that can be at fault too."""
    starts = (each.number for each in _pod_starts(view, log, rollout.address) if each.number < rollout.number)
    previous, used = max(starts, default=0), {each.removesuffix("?") for each in used_by(pod)}
    writes = (each for resource in (CONFIGMAPS, SECRETS) for each in log.writes(resource, rollout.namespace))
    edits = (
        each for each in writes if fields_of(each.as_update.before.get("data"), "data").keys() & each.as_update.fields
    )
    return [
        each for each in edits if previous < each.number < rollout.number and f"{each.resource}/{each.name}" in used
    ]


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
