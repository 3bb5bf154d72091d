"""Finds or creates a Deployment's new ReplicaSet, which is the one with the current Pod template.

Its name and its `pod-template-hash` label contain a hash of the template. Two ReplicaSets therefore never select the
same Pods, and a retry after a crash creates no duplicate.
"""

from collections.abc import Iterable

from core.kubernetes.controllers.workloads.deployment import progress
from core.kubernetes.controllers.workloads.deployment.revisions import (
    copied_annotations,
    next_revision,
    set_deployment_revision,
    sync_revision,
)
from core.kubernetes.controllers.workloads.deployment.rollout import Rollout, strategy_of
from core.kubernetes.controllers.workloads.deployment.sizes import by_age, replica_annotations, size_of_new
from core.kubernetes.controllers.workloads.deployment.status import note_progress
from core.kubernetes.controllers.workloads.replicas import replicas_of
from core.lib.kube.errors import NAMESPACE_TERMINATING, AlreadyExists, ApiError
from core.lib.kube.names import template_hash
from core.lib.kube.numbers import following
from core.lib.kube.objects import Obj, controller_of, owner_reference
from core.lib.kube.pods import with_current_account
from core.lib.kube.wellknown import REVISION

HASH_LABEL = "pod-template-hash"


def find_new_replica_set(template: Obj, sets: Iterable[Obj]) -> Obj | None:
    """Return the oldest ReplicaSet whose Pod template equals `template`, ignoring the hash label, or None."""
    plain = without_hash(template)
    return next((entry for entry in sorted(sets, key=by_age) if without_hash(entry["spec"]["template"]) == plain), None)


def without_hash(template: Obj) -> Obj:
    """Return a Pod template without the `pod-template-hash` label, normalized for comparison."""
    metadata = dict(template.get("metadata") or {})
    metadata.pop("creationTimestamp", None)
    labels = {name: value for name, value in (metadata.get("labels") or {}).items() if name != HASH_LABEL}
    return {**with_current_account(template), "metadata": metadata | {"labels": labels}}


async def ensure_new_replica_set(rollout: Rollout) -> bool:
    """Create or update the ReplicaSet with the current template. Return whether the rollout can continue.

    It cannot if the ReplicaSet's name is taken or the namespace is terminating.
    """
    if rollout.new is not None:
        await sync_revision(rollout)
        return True
    replica_set = build_replica_set(rollout)
    name = replica_set["metadata"]["name"]
    try:
        rollout.new = await rollout.client.create("replicasets.apps", replica_set)
    except AlreadyExists:
        await _handle_name_collision(rollout, name)
        return False
    except ApiError as error:
        if error.has_cause(NAMESPACE_TERMINATING):
            return False
        text = progress.CREATE_ERROR_TEXT.format(name=name, why=error.message)
        rollout.events.warning(rollout.deployment, progress.CREATE_ERROR_REASON, text)
        if progress.has_deadline(rollout.deployment):
            note_progress(rollout, "False", progress.CREATE_ERROR_REASON, text)
            await rollout.client.update_status("deployments.apps", rollout.deployment)
        raise
    size = replicas_of(rollout.new)
    if size:
        rollout.record_scaling_event(name, 0, size)
    await set_deployment_revision(rollout)
    if progress.has_deadline(rollout.deployment):
        note_progress(rollout, "True", progress.CREATED_REASON, progress.CREATED_TEXT.format(name=name))
    return True


def build_replica_set(rollout: Rollout) -> Obj:
    """Build the ReplicaSet for the Deployment's current template, with its hash label, revision and initial replicas."""
    deployment = rollout.deployment
    meta, spec = deployment["metadata"], deployment["spec"]
    digest = template_hash(spec["template"], (deployment.get("status") or {}).get("collisionCount"))
    template_meta = spec["template"].get("metadata") or {}
    labels = (template_meta.get("labels") or {}) | {HASH_LABEL: digest}
    selector = dict(spec["selector"])
    selector["matchLabels"] = (selector.get("matchLabels") or {}) | {HASH_LABEL: digest}
    size = rollout.limit.replicas
    if strategy_of(deployment) == "RollingUpdate":
        size = size_of_new(rollout.limit, 0, sum(map(replicas_of, rollout.old)))
    replica_set: Obj = {
        "apiVersion": "apps/v1",
        "kind": "ReplicaSet",
        "metadata": {
            "name": f"{meta['name']}-{digest}",
            "namespace": meta["namespace"],
            "labels": labels,
            "annotations": copied_annotations(deployment)
            | {REVISION: str(next_revision(rollout))}
            | replica_annotations(rollout.limit),
            "ownerReferences": [owner_reference(deployment)],
        },
        "spec": {
            "replicas": size,
            "selector": selector,
            "template": {**spec["template"], "metadata": template_meta | {"labels": labels}},
        },
    }
    if spec.get("minReadySeconds"):
        replica_set["spec"]["minReadySeconds"] = spec["minReadySeconds"]
    return replica_set


async def _handle_name_collision(rollout: Rollout, name: str) -> None:
    """Increment `status.collisionCount` after a ReplicaSet's name was taken, so that the next attempt uses another hash.

    Do nothing if the existing ReplicaSet is the desired one, and the informer has not shown it yet.
    """
    deployment = rollout.deployment
    taken = await rollout.client.get("replicasets.apps", deployment["metadata"]["namespace"], name)
    owner = controller_of(taken)
    ours = owner is not None and owner["uid"] == deployment["metadata"]["uid"]
    if ours and without_hash(taken["spec"]["template"]) == without_hash(deployment["spec"]["template"]):
        return
    status = dict(deployment.get("status") or {})
    status["collisionCount"] = following(status.get("collisionCount", 0))
    rollout.deployment = await rollout.client.update_status("deployments.apps", {**deployment, "status": status})
