"""The CSI provisioner controller: creates a cloud disk for each claim that needs one, and deletes released disks whose
reclaim policy is Delete.

The controller creates a PersistentVolume `pvc-UID` for each claim whose provisioner annotation names this driver. With
WaitForFirstConsumer, it places the disk where the Pod will run. If nodes have zones, a disk is accessible only in its
own zone. With the StorageClass parameter `reach: node`, it is accessible from one node, like a local disk.

Upstream: `kubernetes-csi/external-provisioner`. Here, a delay replaces the CSI call. This controller also stands in for
the other provisioners in `DISK_PROVISIONERS`, and ignores their parameters.
"""

from collections.abc import Iterable
from contextlib import suppress
from functools import partial
from zlib import crc32

from core.kubernetes.client import Result, again
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.cloud.csi.driver import DriverLoop
from core.kubernetes.cloud.provisioning import (
    FAILED,
    PROVISIONED,
    PROVISIONING,
    enqueue_claims_of_class,
    is_to_be_deleted,
    new_volume,
    provisioner_of,
    select_another_node,
)
from core.lib.kube.errors import AlreadyExists, NotFound
from core.lib.kube.objects import Obj, annotations_of, finalizers_of, is_deleting, key_of, labels_of
from core.lib.kube.storage import (
    ATTACHMENTS,
    CLAIMS,
    CLASSES,
    DISK_DRIVER,
    DISK_PROVISIONERS,
    PROVISIONED_BY,
    SELECTED_NODE,
    VOLUMES,
    allows,
    class_of,
    multi_node_modes,
)
from core.lib.kube.wellknown import HOSTNAME, ZONE
from core.lib.language import noted

FINALIZER = "external-provisioner.volume.kubernetes.io/finalizer"
ONE_NODE = "rpc error: code = InvalidArgument desc = a disk can be attached to one node at a time, not {modes}"
STAND_IN = "cluster-viz creates a simulated disk in place of {provisioner}, whose parameters have no effect"
STILL_ATTACHED = "persistentvolume {volume} is still attached to node {node}"


class DiskProvisioner(DriverLoop):
    """Creates and deletes the volumes of simulated disks. A queue key is a claim's `namespace/name` or a volume's name."""

    name = "csi-provisioner"

    def start(self) -> None:
        """Watch PersistentVolumeClaims, PersistentVolumes, VolumeAttachments and StorageClasses."""
        self.nodes = self.informers("nodes")
        self.claims = self.watch(CLAIMS)
        self.volumes = self.watch(VOLUMES)
        self.attachments = self.watch(ATTACHMENTS, self.on_attachment)
        self.classes = self.watch(CLASSES, partial(enqueue_claims_of_class, self))

    def on_attachment(self, event: WatchEvent) -> None:
        """Enqueue the volume of a deleted VolumeAttachment, because a released disk can be deleted once it is detached."""
        if event.type == "DELETED":
            self.enqueue(event.object["spec"]["source"].get("persistentVolumeName") or "", event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Provision a disk for a claim, or delete the disk of a released volume."""
        if "/" in key:
            claim: Obj | None = self.claims.by_key(key)
            if claim is None or provisioner_of(claim) not in DISK_PROVISIONERS:
                return None
            return await self._provision(claim)
        volume: Obj | None = self.volumes.get("", key)
        is_ours = volume is not None and annotations_of(volume).get(PROVISIONED_BY) in DISK_PROVISIONERS
        return await self._delete(volume) if volume is not None and is_ours else None

    async def _provision(self, claim: Obj) -> Result | None:
        name = f"pvc-{claim['metadata']['uid']}"
        found = self.classes.get("", class_of(claim))
        if found is None or self.volumes.get("", name) is not None:
            return None
        if modes := multi_node_modes(claim):
            text = FAILED.format(name=found["metadata"]["name"], why=ONE_NODE.format(modes=modes))
            self.events.warning(claim, "ProvisioningFailed", text)
            return None
        selected = annotations_of(claim).get(SELECTED_NODE)
        node = self.nodes.get("", selected) if selected else choose_node(self.nodes, found, name)
        if selected and node is None:
            return await select_another_node(self, claim, selected)
        if not self.is_in_progress(name):
            self.events.normal(claim, "Provisioning", PROVISIONING.format(claim=key_of(claim)))
            if found["provisioner"] != DISK_DRIVER:
                self.events.normal(claim, "SimulatedProvisioner", STAND_IN.format(provisioner=found["provisioner"]))
        if left := self.poll_operation(name, self.delays.create):
            return again(left, noted("the cloud provider is creating the disk"))
        with suppress(AlreadyExists):
            await self.client.create(VOLUMES, new_disk(name, claim, found, node))
        self.events.normal(claim, "ProvisioningSucceeded", PROVISIONED.format(volume=name))
        return Result(note=noted("provisioned {name}", name=name))

    async def _delete(self, volume: Obj) -> Result | None:
        """Delete a released, detached volume whose reclaim policy is Delete, and remove the provisioner's finalizer.

        With another policy, only remove the finalizer, once a user has deleted the volume.
        """
        name = volume["metadata"]["name"]
        if is_deleting(volume) and volume["spec"].get("persistentVolumeReclaimPolicy") != "Delete":
            await self._remove_finalizer(volume)
        if not is_to_be_deleted(volume):
            return None
        for attachment in self.attachments:
            if attachment["spec"]["source"].get("persistentVolumeName") == name:
                text = STILL_ATTACHED.format(volume=name, node=attachment["spec"]["nodeName"])
                self.events.warning(volume, "VolumeFailedDelete", text)
                return None
        with suppress(NotFound):
            if not is_deleting(volume):
                volume = await self.client.delete(VOLUMES, "", name)
            await self._remove_finalizer(volume)
        return Result(note=noted("deleted {name}", name=name))

    async def _remove_finalizer(self, volume: Obj) -> None:
        if FINALIZER in finalizers_of(volume):
            finalizers = [each for each in finalizers_of(volume) if each != FINALIZER]
            with suppress(NotFound):
                await self.client.patch(
                    VOLUMES, "", key_of(volume).name, {"metadata": {"finalizers": finalizers or None}}
                )


def new_disk(name: str, claim: Obj, storage_class: Obj, node: Obj | None) -> Obj:
    """Return the PersistentVolume of a new disk. `node` is where its first consumer will run, if that is known."""
    source = {"csi": {"driver": DISK_DRIVER, "volumeHandle": name, "fsType": "ext4"}}
    volume = new_volume(name, claim, storage_class, source, topology_of(storage_class, node))
    volume["metadata"]["finalizers"] = [FINALIZER]
    return volume


def choose_node(nodes: Iterable[Obj], storage_class: Obj, name: str) -> Obj | None:
    """Choose the node whose topology a new disk gets if the scheduler has selected none.

    A hash of the disk's name picks one of the nodes that the StorageClass allows.
    """
    allowed = [node for node in nodes if allows(storage_class, labels_of(node))]
    return allowed[crc32(name.encode()) % len(allowed)] if allowed else None


def topology_of(storage_class: Obj, node: Obj | None) -> dict[str, str]:
    """Return the hostname or zone label that a node needs to access a new disk, or no label if every node can."""
    reach = HOSTNAME if (storage_class.get("parameters") or {}).get("reach") == "node" else ZONE
    here = labels_of(node).get(reach) if node is not None else None
    return {reach: here} if here else {}
