"""The attach-detach controller: attaches a volume to the nodes whose Pods use it, and detaches it from all others.

The controller creates a VolumeAttachment for each volume and node with an unfinished Pod that uses the volume. When the
CSI driver sets `status.attached`, the controller lists the volume in the Node's `status.volumesAttached`. A single-node
volume must be detached before another node gets it (`forcedetach.py`), because two writers would corrupt it. As in
Kubernetes, a restart of the controller restarts the six-minute timeout for a forced detach.

Upstream: `pkg/controller/volume/attachdetach`, which periodically compares caches of the desired and the actual state.
This controller computes both from informers, one volume at a time, and handles only CSI volumes.
"""

import hashlib
import re
from contextlib import suppress
from math import inf

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.volumes.forcedetach import seconds_until_detach
from core.lib.kube.errors import AlreadyExists, NotFound
from core.lib.kube.objects import Obj, is_deleting
from core.lib.kube.pods import is_finished, node_of
from core.lib.kube.requests import service_account
from core.lib.kube.storage import (
    ATTACHMENTS,
    CLAIMS,
    CSI_DRIVERS,
    VOLUMES,
    attached_to,
    by_claim,
    claimed_by,
    driver_of,
    is_attachable,
    multi_node_modes,
    unique_name,
)
from core.lib.kube.times import parse_timestamp
from core.lib.language import noted

ATTACH_WAIT = 120.0  # seconds until an attach operation times out
NODE = "node/"
OWN_NAME = re.compile(r"csi-[0-9a-f]{64}")

ATTACHED = 'AttachVolume.Attach succeeded for volume "{volume}" '
NOT_ATTACHED = 'AttachVolume.Attach failed for volume "{volume}" : {why}'
NO_ANSWER = "timed out waiting for external-attacher of {driver} CSI driver to attach volume {handle}"
MULTI_ATTACH = 'Multi-Attach error for volume "{volume}" {why}'
EXCLUSIVE = "Volume is already exclusively attached to one node and can't be attached to another"
USED_BY = "Volume is already used by pod(s) {pods}"


def volume_of(attachment: Obj) -> str:
    """Return the name of a VolumeAttachment's PersistentVolume, or an empty string for an inline volume."""
    return str(attachment["spec"]["source"].get("persistentVolumeName") or "")


def node_name_of(attachment: Obj) -> str:
    """Return the name of a VolumeAttachment's node."""
    return str(attachment["spec"]["nodeName"])


def managed(attachments: list[Obj]) -> list[Obj]:
    """Return the VolumeAttachments that this controller created, which it recognizes by their names."""
    return [each for each in attachments if OWN_NAME.fullmatch(each["metadata"]["name"])]


class AttachDetachController(Reconciler):
    """Creates and deletes VolumeAttachments. A queue key is a volume's name, or `node/NAME` to update a Node's status."""

    name = "attachdetach"
    user = service_account("kube-system", "attachdetach-controller")

    def start(self) -> None:
        """Watch PersistentVolumeClaims, Pods, VolumeAttachments, Nodes, PersistentVolumes and CSIDrivers."""
        self.detach_requested: dict[str, float] = {}  # attachment → since when no Pod needs it
        self.refused: set[tuple[str, str]] = set()  # (volume, node) pairs with a reported Multi-Attach error
        self.claims = self.watch(CLAIMS, self.on_claim)
        self.pods = self.watch("pods", self.on_pod, claims=by_claim)
        self.attachments = self.watch(
            ATTACHMENTS,
            self.on_attachment,
            volume=lambda attachment: [volume_of(attachment)],
            node=lambda attachment: [node_name_of(attachment)],
        )
        self.nodes = self.watch("nodes", self.on_node)
        self.volumes = self.watch(VOLUMES, self.on_volume)
        self.drivers = self.watch(CSI_DRIVERS, self.on_driver)

    def on_volume(self, event: WatchEvent) -> None:
        """Enqueue a CSI volume, and a status update for each node that it is attached to."""
        if driver_of(event.object):
            self.enqueue(event.key, event.revision)
        for attachment in self.attachments.by_index("volume", event.key.name):
            self.enqueue(NODE + node_name_of(attachment), event.revision)

    def on_driver(self, event: WatchEvent) -> None:
        """Enqueue the volumes of a CSIDriver, whose `attachRequired` decides whether they need a VolumeAttachment."""
        for volume in self.volumes:
            if driver_of(volume) == event.key.name:
                self.enqueue(volume["metadata"]["name"], event.revision)

    def on_claim(self, event: WatchEvent) -> None:
        """Enqueue the volume that a PersistentVolumeClaim is bound to."""
        if volume := event.object["spec"].get("volumeName"):
            self.enqueue(volume, event.revision)

    def on_pod(self, event: WatchEvent) -> None:
        """Enqueue the volumes that the Pod's claims are bound to."""
        for key in by_claim(event.object):
            claim = self.claims.by_key(key)
            if claim is not None and (volume := claim["spec"].get("volumeName")):
                self.enqueue(volume, event.revision)

    def on_attachment(self, event: WatchEvent) -> None:
        """Enqueue the volume of a VolumeAttachment, and a status update for its node."""
        self.enqueue(volume_of(event.object), event.revision)
        self.enqueue(NODE + node_name_of(event.object), event.revision)

    def on_node(self, event: WatchEvent) -> None:
        """Enqueue the node's attached volumes and its status update, because the change may allow a detach."""
        for attachment in self.attachments.by_index("node", event.key.name):
            self.enqueue(volume_of(attachment), event.revision)
            self.enqueue(NODE + event.key.name, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Detach a volume from the nodes that no longer need it, and attach it to those that do.

        For a key `node/NAME`, update that Node's list of attached volumes instead.
        """
        if key.startswith(NODE):
            return await self._update_node_status(key.removeprefix(NODE))
        volume = self.volumes.get("", key)
        users = self._pods_by_node(volume) if volume is not None else {}
        existing = {node_name_of(each): each for each in managed(self.attachments.by_index("volume", key))}
        waits = [await self._detach(each, volume) for node, each in existing.items() if node not in users]
        is_taken = bool(existing)
        for node, pods in users.items():
            assert volume is not None
            if node in existing:
                waits.append(self._verify_attached(existing[node], volume, pods))
            elif is_taken and not multi_node_modes(volume):
                self._report_multi_attach_error(volume, node, pods)
            else:
                await self._attach(volume, node)
                is_taken = True
        due = [wait for wait in waits if wait]
        return again(min(due)) if due else None

    def _pods_by_node(self, volume: Obj) -> dict[str, list[Obj]]:
        """Return the scheduled, unfinished Pods that need the volume attached, grouped by node."""
        claim = self.claims.by_key(claimed_by(volume))
        if claim is None or claim["spec"].get("volumeName") != volume["metadata"]["name"]:
            return {}
        if not is_attachable(volume, self.drivers.get("", driver_of(volume))):
            return {}
        users: dict[str, list[Obj]] = {}
        for pod in self.pods.by_index("claims", claimed_by(volume)):
            if node_of(pod) and not is_finished(pod):
                users.setdefault(node_of(pod), []).append(pod)
        return users

    async def _attach(self, volume: Obj, node: str) -> None:
        """Create the VolumeAttachment that asks the CSI driver to attach the volume to the node."""
        name, driver = volume["metadata"]["name"], driver_of(volume)
        self.refused.discard((name, node))
        text = volume["spec"]["csi"]["volumeHandle"] + driver + node
        spec = {"attacher": driver, "source": {"persistentVolumeName": name}, "nodeName": node}
        attachment = {
            "apiVersion": "storage.k8s.io/v1",
            "kind": "VolumeAttachment",
            "metadata": {"name": f"csi-{hashlib.sha256(text.encode()).hexdigest()}"},
            "spec": spec,
        }
        with suppress(AlreadyExists):
            await self.client.create(ATTACHMENTS, attachment)

    async def _detach(self, attachment: Obj, volume: Obj | None) -> float | None:
        """Delete a VolumeAttachment if that is safe.

        Otherwise, return the seconds until a forced detach, if one is pending.
        """
        name = attachment["metadata"]["name"]
        if is_deleting(attachment):
            return None
        since = self.detach_requested.setdefault(name, self.now)
        held = seconds_until_detach(volume, self.nodes.get("", node_name_of(attachment)), self.now - since)
        if held:
            return held if held < inf else None
        del self.detach_requested[name]
        with suppress(NotFound):
            await self.client.delete(ATTACHMENTS, "", name)
        return None

    def _verify_attached(self, attachment: Obj, volume: Obj, pods: list[Obj]) -> float | None:
        """Record FailedAttachVolume Events on the Pods if an attachment has failed or timed out.

        Return the seconds until the next check, or None if the volume is attached or being detached.
        """
        self.detach_requested.pop(attachment["metadata"]["name"], None)
        status = attachment.get("status") or {}
        if status.get("attached") or is_deleting(attachment):
            return None
        why = (status.get("attachError") or {}).get("message", "")
        due = parse_timestamp(attachment["metadata"]["creationTimestamp"]) + ATTACH_WAIT
        if not why and self.now < due:
            return due - self.now
        source = volume["spec"]["csi"]
        why = why or NO_ANSWER.format(driver=source["driver"], handle=source["volumeHandle"])
        for pod in pods:
            self.events.warning(
                pod, "FailedAttachVolume", NOT_ATTACHED.format(volume=volume["metadata"]["name"], why=why)
            )
        return ATTACH_WAIT

    def _report_multi_attach_error(self, volume: Obj, node: str, pods: list[Obj]) -> None:
        """Record a Multi-Attach error on the Pods that wait for a volume that another node has, once for each node."""
        name = volume["metadata"]["name"]
        if (name, node) in self.refused:
            return
        self.refused.add((name, node))
        others = [
            pod["metadata"]["name"]
            for other, found in self._pods_by_node(volume).items()
            if other != node
            for pod in found
        ]
        why = USED_BY.format(pods=", ".join(others)) if others else EXCLUSIVE
        for pod in pods:
            self.events.warning(pod, "FailedAttachVolume", MULTI_ATTACH.format(volume=name, why=why))

    async def _update_node_status(self, name: str) -> Result | None:
        """Update the Node's `status.volumesAttached`. The kubelet mounts a volume only after it appears there."""
        node: Obj | None = self.nodes.get("", name)
        if node is None:
            return None
        volumes = {
            unique_name(volume): volume
            for attachment in managed(self.attachments.by_index("node", name))
            if (attachment.get("status") or {}).get("attached") and not is_deleting(attachment)
            if (volume := self.volumes.get("", volume_of(attachment))) is not None and driver_of(volume)
        }
        known = attached_to(node)
        if sorted(volumes) == known:
            return None
        entries = [{"name": each, "devicePath": ""} for each in sorted(volumes)]
        patch = {"status": {"volumesAttached": entries or None}}
        await self.client.patch("nodes", "", name, patch, subresource="status")
        for added in sorted(volumes.keys() - set(known)):
            text = ATTACHED.format(volume=volumes[added]["metadata"]["name"])
            for pod in self._pods_by_node(volumes[added]).get(name, ()):
                self.events.normal(pod, "SuccessfulAttachVolume", text)
        return Result(note=noted("{count} attached to {name}", count=len(volumes), name=name))
