"""Who takes the claims of a StatefulSet along: `persistentVolumeClaimRetentionPolicy`. Pure functions.

Nothing is deleted here. A claim that is to go with its set is owned by the set, one that is to go when the set is made
smaller by the pod that goes; then the garbage collector does the rest. By default nobody owns a claim, and the data
stays. Reference: `pkg/controller/statefulset/stateful_set_utils.go` (updateClaimOwnerRefForSetAndPod), KEP-1847.
"""

from core.lib.kube.objects import Obj, owner_reference

DELETE = "Delete"


def when_deleted(owner: Obj) -> str:
    """What becomes of the claims when the set is deleted: Retain or Delete."""
    return str((owner["spec"].get("persistentVolumeClaimRetentionPolicy") or {}).get("whenDeleted", "Retain"))


def owners(owner: Obj, pod: Obj, claim: Obj, *, is_wanted: bool) -> list[Obj]:
    """The owner references that the pod's claim is to have; those to others stay. `is_wanted`: the set is big enough for
    it."""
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
