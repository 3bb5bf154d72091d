"""Maintains the revision numbers of a Deployment's ReplicaSets, and enforces `revisionHistoryLimit`.

`kubectl rollout history` and `undo` read these numbers from annotations. A rollback reuses the old ReplicaSet with the
next number, and keeps its earlier numbers in the `revision-history` annotation.
"""

from core.kubernetes.client.calls import delete_request
from core.kubernetes.controllers.workloads.deployment import progress
from core.kubernetes.controllers.workloads.deployment.rollout import Rollout
from core.kubernetes.controllers.workloads.deployment.sizes import by_age
from core.kubernetes.controllers.workloads.deployment.status import note_progress
from core.kubernetes.controllers.workloads.replicas import replicas_of
from core.lib.kube.numbers import count, saturated
from core.lib.kube.objects import Obj, annotations_of, condition, is_deleting
from core.lib.kube.wellknown import DESIRED_REPLICAS, LAST_APPLIED, MAX_REPLICAS, REVISION

REVISION_HISTORY = "deployment.kubernetes.io/revision-history"
HISTORY_MAX = 2000  # characters of the revision-history annotation

OWN_ANNOTATIONS = frozenset(
    {
        LAST_APPLIED,
        REVISION,
        REVISION_HISTORY,
        DESIRED_REPLICAS,
        MAX_REPLICAS,
        "deprecated.deployment.rollback.to",
    }
)
"""Annotations that a Deployment and its sets do not share."""


def revision_number(obj: Obj) -> int:
    """Return the revision annotation of a Deployment or ReplicaSet, or 0 if it is missing or invalid."""
    return count(annotations_of(obj).get(REVISION, "")) or 0


def next_revision(rollout: Rollout) -> int:
    """Return the revision for the new ReplicaSet: one more than the highest revision of the old ones."""
    return saturated(max(map(revision_number, rollout.old), default=0) + 1)


def copied_annotations(deployment: Obj) -> dict[str, str]:
    """Return the Deployment's annotations that its new ReplicaSet inherits, such as `kubernetes.io/change-cause`."""
    return {name: value for name, value in annotations_of(deployment).items() if name not in OWN_ANNOTATIONS}


async def sync_revision(rollout: Rollout) -> None:
    """Update the revision, inherited annotations and `minReadySeconds` of the new ReplicaSet, if it exists."""
    new, deployment = rollout.new, rollout.deployment
    if new is None:
        return
    annotations = annotations_of(new) | copied_annotations(deployment)
    number, before = next_revision(rollout), revision_number(new)
    if before < number:
        annotations[REVISION] = str(number)
        if before:
            annotations[REVISION_HISTORY] = append_revision(annotations.get(REVISION_HISTORY, ""), before)
    min_ready = deployment["spec"].get("minReadySeconds") or 0
    if annotations != annotations_of(new) or min_ready != (new["spec"].get("minReadySeconds") or 0):
        updated = {
            **new,
            "metadata": new["metadata"] | {"annotations": annotations},
            "spec": new["spec"] | {"minReadySeconds": min_ready},
        }
        if not min_ready:
            updated["spec"].pop("minReadySeconds")
        rollout.replace(await rollout.client.update("replicasets.apps", updated))
    await set_deployment_revision(rollout)
    if progress.has_deadline(deployment) and condition(deployment, "Progressing") is None:
        note_progress(rollout, "True", progress.FOUND_REASON, progress.FOUND_TEXT.format(name=new["metadata"]["name"]))


async def set_deployment_revision(rollout: Rollout) -> None:
    """Copy the revision annotation of the new ReplicaSet to the Deployment."""
    assert rollout.new is not None
    revision, deployment = annotations_of(rollout.new).get(REVISION), rollout.deployment
    if revision is None or annotations_of(deployment).get(REVISION) == revision:
        return
    annotations = annotations_of(deployment) | {REVISION: revision}
    updated = {**deployment, "metadata": deployment["metadata"] | {"annotations": annotations}}
    rollout.deployment = await rollout.client.update_status("deployments.apps", updated)


def append_revision(history: str, revision: int) -> str:
    """Append a revision to a comma-separated history. Drop the oldest entries if the text exceeds `HISTORY_MAX`."""
    entries = [*history.split(","), str(revision)] if history else [str(revision)]
    while len(",".join(entries)) > HISTORY_MAX:
        entries.pop(0)
    return ",".join(entries)


async def cleanup_deployment(rollout: Rollout) -> None:
    """Delete the old ReplicaSets that exceed `revisionHistoryLimit`."""
    limit = rollout.deployment["spec"].get("revisionHistoryLimit")
    if limit is None:
        return
    requests = []
    for entry in surplus_history(rollout.old, limit):
        meta = entry["metadata"]
        options = {"propagationPolicy": "Background", "preconditions": {"uid": meta["uid"]}}
        requests.append(delete_request("replicasets.apps", meta["namespace"], meta["name"], **options))
    if requests:
        await rollout.client.batch(requests)  # the next reconciliation retries failed deletions


def surplus_history(old: list[Obj], limit: int) -> list[Obj]:
    """Return the oldest ReplicaSets that exceed the history limit, except those that are not fully scaled down."""
    candidates = [entry for entry in old if not is_deleting(entry)]
    surplus = max(0, len(candidates) - limit)
    ordered = sorted(candidates, key=lambda entry: (revision_number(entry), by_age(entry)))[:surplus]
    return [entry for entry in ordered if _is_scaled_down(entry)]


def _is_scaled_down(entry: Obj) -> bool:
    status = entry.get("status") or {}
    return (
        not replicas_of(entry)
        and not status.get("replicas")
        and entry["metadata"].get("generation", 0) <= status.get("observedGeneration", 0)
    )
