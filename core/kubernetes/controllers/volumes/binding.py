"""The writes that bind a claim and a volume, each left out where it is done: who dies between two of them goes on later.

Reference: `pkg/controller/volume/persistentvolume/pv_controller.go` (bind and what it calls).
"""

from typing import Any

from core.kubernetes.client import Client
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.storage import BIND_COMPLETED, BOUND_BY_CONTROLLER, CLAIMS, VOLUMES, is_bound

AVAILABLE, BOUND, RELEASED, FAILED = "Available", "Bound", "Released", "Failed"
PENDING, LOST = "Pending", "Lost"


async def bind(client: Client, volume: Obj, claim: Obj) -> None:
    """Let each name the other, and say so in both phases: the volume first, which others may want. Raises ApiError."""
    volume = await _bind_volume_to_claim(client, volume, claim)
    volume = await set_volume_phase(client, volume, BOUND)
    name = volume["metadata"]["name"]
    if not is_bound(claim):
        annotations = {**annotations_of(claim), BIND_COMPLETED: "yes"}
        if not claim["spec"].get("volumeName"):
            annotations[BOUND_BY_CONTROLLER] = "yes"
        claim = await client.update(CLAIMS, _changed(claim, annotations, volumeName=name))
    status = claim.get("status") or {}
    if status.get("phase") != BOUND:
        got = {"accessModes": volume["spec"]["accessModes"], "capacity": volume["spec"]["capacity"]}
        await client.update_status(CLAIMS, {**claim, "status": {**status, "phase": BOUND, **got}})


async def _bind_volume_to_claim(client: Client, volume: Obj, claim: Obj) -> Obj:
    """`claimRef` with the claim's uid: from now on a namesake is another claim."""
    known, meta = volume["spec"].get("claimRef"), claim["metadata"]
    if known and known.get("uid") == meta["uid"]:
        return volume
    reference = {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "namespace": meta["namespace"],
        "name": meta["name"],
        "uid": meta["uid"],
        "resourceVersion": meta["resourceVersion"],
    }
    chosen = {} if known else {BOUND_BY_CONTROLLER: "yes"}  # who reserved it for the claim has chosen it himself
    return await client.update(VOLUMES, _changed(volume, {**annotations_of(volume), **chosen}, claimRef=reference))


async def set_volume_phase(client: Client, volume: Obj, phase: str, message: str = "") -> Obj:
    """The volume as it is then. `message`: why, of a failure. Raises ApiError."""
    status = {"phase": phase} | ({"message": message} if message else {})
    known = volume.get("status") or {}
    if {name: known.get(name) for name in ("phase", "message")} == {"phase": phase, "message": message or None}:
        return volume
    return await client.update_status(VOLUMES, {**volume, "status": status})


async def set_claim_phase(client: Client, claim: Obj, phase: str) -> None:
    """Of a claim that has no volume, or none any more. Raises ApiError."""
    if (claim.get("status") or {}).get("phase") != phase:
        await client.update_status(CLAIMS, {**claim, "status": {"phase": phase}})


async def unbind(client: Client, volume: Obj) -> None:
    """Free a volume whose claim has another. Of a reservation that a person made the name stays. Raises ApiError."""
    annotations = dict(annotations_of(volume))
    if annotations.pop(BOUND_BY_CONTROLLER, None):
        reference = None
    else:
        reference = {**volume["spec"]["claimRef"]}
        reference.pop("uid", None)
    volume = await client.update(VOLUMES, _changed(volume, annotations, claimRef=reference))
    await set_volume_phase(client, volume, AVAILABLE)


def _changed(obj: Obj, annotations: dict[str, str], **spec: Any) -> Obj:
    """A copy with these annotations and fields of the spec; None takes a field away."""
    updated = {name: value for name, value in {**obj["spec"], **spec}.items() if value is not None}
    return {**obj, "metadata": {**obj["metadata"], "annotations": annotations}, "spec": updated}
