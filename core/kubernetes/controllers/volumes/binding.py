"""The API writes that bind a PersistentVolumeClaim to a PersistentVolume.

Each write is skipped if it is already done, so the controller can resume an interrupted binding.

Upstream: `bind` in `pkg/controller/volume/persistentvolume/pv_controller.go`.
"""

from typing import Any

from core.kubernetes.client import Client
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.storage import BIND_COMPLETED, BOUND_BY_CONTROLLER, CLAIMS, VOLUMES, is_bound

AVAILABLE, BOUND, RELEASED, FAILED = "Available", "Bound", "Released", "Failed"
PENDING, LOST = "Pending", "Lost"


async def bind(client: Client, volume: Obj, claim: Obj) -> None:
    """Make a volume and a claim refer to each other, and set both to Bound. Raises ApiError.

    The volume is written first, because other claims may compete for it.
    """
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
    """Set the volume's `claimRef`, including the claim's UID, and return the updated volume."""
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
    chosen = {} if known else {BOUND_BY_CONTROLLER: "yes"}  # not for a pre-bound volume
    return await client.update(VOLUMES, _changed(volume, {**annotations_of(volume), **chosen}, claimRef=reference))


async def set_volume_phase(client: Client, volume: Obj, phase: str, message: str = "") -> Obj:
    """Set the volume's phase and status message, and return the updated volume. Raises ApiError."""
    status = {"phase": phase} | ({"message": message} if message else {})
    known = volume.get("status") or {}
    if {name: known.get(name) for name in ("phase", "message")} == {"phase": phase, "message": message or None}:
        return volume
    return await client.update_status(VOLUMES, {**volume, "status": status})


async def set_claim_phase(client: Client, claim: Obj, phase: str) -> None:
    """Set the phase of a claim without a volume (Pending or Lost), and clear the rest of its status. Raises ApiError."""
    if (claim.get("status") or {}).get("phase") != phase:
        await client.update_status(CLAIMS, {**claim, "status": {"phase": phase}})


async def unbind(client: Client, volume: Obj) -> None:
    """Make a volume Available again. If a user set its `claimRef`, remove only the UID from it. Raises ApiError."""
    annotations = dict(annotations_of(volume))
    if annotations.pop(BOUND_BY_CONTROLLER, None):
        reference = None
    else:
        reference = {**volume["spec"]["claimRef"]}
        reference.pop("uid", None)
    volume = await client.update(VOLUMES, _changed(volume, annotations, claimRef=reference))
    await set_volume_phase(client, volume, AVAILABLE)


def _changed(obj: Obj, annotations: dict[str, str], **spec: Any) -> Obj:
    """Return a copy of an object with these annotations and spec fields. A value of None removes the field."""
    updated = {name: value for name, value in {**obj["spec"], **spec}.items() if value is not None}
    return {**obj, "metadata": {**obj["metadata"], "annotations": annotations}, "spec": updated}
