"""Implements a StatefulSet's `persistentVolumeClaimRetentionPolicy` through owner references.

With `whenDeleted: Delete`, the StatefulSet owns its claims. With `whenScaled: Delete`, a Pod that a scale-down removes
owns its claims. The garbage collector then deletes them with their owner. By default, claims have no owner and are
retained.

Upstream: `updateClaimOwnerRefForSetAndPod` in `pkg/controller/statefulset/stateful_set_utils.go` (KEP-1847).
"""

from core.lib.kube.objects import Obj, owner_reference

DELETE = "Delete"


def when_deleted(owner: Obj) -> str:
    """Return the StatefulSet's `whenDeleted` policy for its claims: Retain or Delete."""
    return str((owner["spec"].get("persistentVolumeClaimRetentionPolicy") or {}).get("whenDeleted", "Retain"))


def owners(owner: Obj, pod: Obj, claim: Obj, *, is_wanted: bool) -> list[Obj]:
    """Return the owner references that a Pod's claim needs under the StatefulSet's retention policy.

    `is_wanted` is false if a scale-down removes the Pod. References to unrelated owners are kept.
    """
    policy = owner["spec"].get("persistentVolumeClaimRetentionPolicy") or {}
    goes_with_pod = policy.get("whenScaled") == DELETE and not is_wanted
    kept = [
        reference
        for reference in claim["metadata"].get("ownerReferences") or ()
        if reference["kind"] not in ("Pod", "StatefulSet") or reference["name"] not in _names(owner, pod)
    ]
    if goes_with_pod:
        return [*kept, owner_reference(pod)]
    return [*kept, owner_reference(owner)] if when_deleted(owner) == DELETE else kept


def _names(owner: Obj, pod: Obj) -> tuple[str, str]:
    return owner["metadata"]["name"], pod["metadata"]["name"]
