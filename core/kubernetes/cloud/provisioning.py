"""Helpers that the disk and hostPath provisioners share, such as building the PersistentVolume for a claim.

Upstream: `kubernetes-sigs/sig-storage-lib-external-provisioner`.
"""

from collections.abc import Mapping

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.objects import Obj, annotations_of, is_deleting, key_of
from core.lib.kube.storage import CLAIMS, PROVISIONED_BY, PROVISIONERS, SELECTED_NODE, class_of
from core.lib.language import noted

PROVISIONING = 'External provisioner is provisioning volume for claim "{claim}"'
PROVISIONED = "Successfully provisioned volume {volume}"
FAILED = 'failed to provision volume with StorageClass "{name}": {why}'
NO_NODE = 'failed to get target node: node "{node}" not found'


def provisioner_of(claim: Obj) -> str:
    """Return the provisioner in a claim's annotation, or an empty string if the claim needs no new volume."""
    if claim["spec"].get("volumeName") or is_deleting(claim):
        return ""
    return next(filter(None, map(annotations_of(claim).get, reversed(PROVISIONERS))), "")


def enqueue_claims_of_class(loop: Reconciler, event: WatchEvent) -> None:
    """Handle a new StorageClass: enqueue the claims that have asked its provisioner for a volume of that class."""
    if event.type != "ADDED":
        return
    for claim in loop.informers(CLAIMS):
        if class_of(claim) == event.key.name and provisioner_of(claim) == event.object["provisioner"]:
            loop.enqueue(key_of(claim), event.revision)


def is_to_be_deleted(volume: Obj) -> bool:
    """Return whether a volume is released, and its reclaim policy is Delete."""
    is_released = (volume.get("status") or {}).get("phase") == "Released"
    return is_released and volume["spec"].get("persistentVolumeReclaimPolicy") == "Delete"


def new_volume(name: str, claim: Obj, storage_class: Obj, source: Obj, topology: Mapping[str, str]) -> Obj:
    """Return a PersistentVolume that is reserved for a claim. Only nodes with the labels `topology` can use it."""
    meta, claim_spec = claim["metadata"], claim["spec"]
    reference = {part: meta[part] for part in ("namespace", "name", "uid", "resourceVersion")}
    spec = {
        "capacity": {"storage": claim_spec["resources"]["requests"]["storage"]},
        "accessModes": claim_spec["accessModes"],
        "volumeMode": claim_spec.get("volumeMode", "Filesystem"),
        "persistentVolumeReclaimPolicy": storage_class.get("reclaimPolicy", "Delete"),
        "storageClassName": storage_class["metadata"]["name"],
        "claimRef": {"apiVersion": "v1", "kind": "PersistentVolumeClaim", **reference},
        **source,
    }
    if topology:
        expressions = [{"key": key, "operator": "In", "values": [value]} for key, value in topology.items()]
        spec["nodeAffinity"] = {"required": {"nodeSelectorTerms": [{"matchExpressions": expressions}]}}
    if storage_class.get("mountOptions"):
        spec["mountOptions"] = storage_class["mountOptions"]
    metadata = {"name": name, "annotations": {PROVISIONED_BY: provisioner_of(claim)}}
    return {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": metadata, "spec": spec}


async def select_another_node(loop: Reconciler, claim: Obj, node: str) -> Result:
    """Remove the selected node from a claim because it is gone, so that the scheduler selects another."""
    loop.events.warning(claim, "ProvisioningFailed", FAILED.format(name=class_of(claim), why=NO_NODE.format(node=node)))
    meta = claim["metadata"]
    await loop.client.patch(
        CLAIMS, meta["namespace"], meta["name"], {"metadata": {"annotations": {SELECTED_NODE: None}}}
    )
    return Result(note=noted("{node} no longer exists", node=node))
