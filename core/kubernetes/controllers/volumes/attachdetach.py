"""The attach-detach controller: attaches a volume to the nodes whose Pods use it, and detaches it from all others.

Owns VolumeAttachments and each Node's `status.volumesAttached`. Watches pods, claims, volumes, attachments and Nodes.
Desired: an attachment for each volume and node with a pod that has not ended; actual: the attachments there are. The CSI
driver does the work and says when it is done (`status.attached`). A volume that one node may have at a time is attached
to the next only when it is free of the last (`holding.py`): two machines that write to one disk would ruin what is on it.

Behaves like the real one's `pkg/controller/volume/attachdetach/reconciler/reconciler.go`. Since when a volume is not wanted
any more is remembered in memory only: a controller that starts anew counts the six minutes from then, as the real one does.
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
    MANY_NODES,
    VOLUMES,
    attached_to,
    by_claim,
    claimed_by,
    driver_of,
    is_attachable,
    unique_name,
)
from core.lib.kube.times import parse_timestamp
from core.lib.language import noted

ATTACH_WAIT = 120.0  # seconds an attacher has; then it is said that it does not answer
NODE = "node/"
OWN_NAME = re.compile(r"csi-[0-9a-f]{64}")

ATTACHED = 'AttachVolume.Attach succeeded for volume "{volume}" '
NOT_ATTACHED = 'AttachVolume.Attach failed for volume "{volume}" : {why}'
NO_ANSWER = "timed out waiting for external-attacher of {driver} CSI driver to attach volume {handle}"
MULTI_ATTACH = 'Multi-Attach error for volume "{volume}" {why}'
EXCLUSIVE = "Volume is already exclusively attached to one node and can't be attached to another"
USED_BY = "Volume is already used by pod(s) {pods}"


def volume_of(attachment: Obj) -> str:
    """The name of the PersistentVolume; '' for an inline volume, which is nobody's here."""
    return str(attachment["spec"]["source"].get("persistentVolumeName") or "")


def node_name_of(attachment: Obj) -> str:
    """The node it is for."""
    return str(attachment["spec"]["nodeName"])


def managed(attachments: list[Obj]) -> list[Obj]:
    """The attachments that this controller created. It leaves alone those that a client created under another name."""
    return [each for each in attachments if OWN_NAME.fullmatch(each["metadata"]["name"])]


class AttachDetachController(Reconciler):
    """A key is a volume, or `node/NAME` to write down what is attached there."""

    name = "attachdetach"
    user = service_account("kube-system", "attachdetach-controller")

    def start(self) -> None:
        """Everything leads to the volumes concerned."""
        self.detach_requested: dict[str, float] = {}  # attachment → since when no pod wants it
        self.refused: set[tuple[str, str]] = set()  # volume and node that were told to wait for another node
        self.drivers, self.volumes = self.informers(CSI_DRIVERS), self.informers(VOLUMES)
        self.claims = self.watch(CLAIMS, self.on_claim)
        self.pods = self.watch("pods", self.on_pod, claims=by_claim)
        self.attachments = self.watch(
            ATTACHMENTS,
            self.on_attachment,
            volume=lambda attachment: [volume_of(attachment)],
            node=lambda attachment: [node_name_of(attachment)],
        )
        self.nodes = self.watch("nodes", self.on_node)

    def on_claim(self, event: WatchEvent) -> None:
        """A claim that got its volume; pods may wait for it already."""
        if volume := event.object["spec"].get("volumeName"):
            self.enqueue(volume, event.revision)

    def on_pod(self, event: WatchEvent) -> None:
        """Most pods have no claim."""
        for key in by_claim(event.object):
            claim = self.claims.by_key(key)
            if claim is not None and (volume := claim["spec"].get("volumeName")):
                self.enqueue(volume, event.revision)

    def on_attachment(self, event: WatchEvent) -> None:
        """The volume is there, or free for another node; the node's status says so."""
        self.enqueue(volume_of(event.object), event.revision)
        self.enqueue(NODE + node_name_of(event.object), event.revision)

    def on_node(self, event: WatchEvent) -> None:
        """What it has mounted, whether it is heard and its taints decide on what is attached there, if anything is."""
        for attachment in self.attachments.by_index("node", event.key.name):
            self.enqueue(volume_of(attachment), event.revision)
            self.enqueue(NODE + event.key.name, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Detach where nobody needs the volume, then attach where somebody does."""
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
            elif is_taken and not MANY_NODES & set(volume["spec"].get("accessModes") or ()):
                self._report_multi_attach_error(volume, node, pods)
            else:
                await self._attach(volume, node)
                is_taken = True
        due = [wait for wait in waits if wait]
        return again(min(due)) if due else None

    def _pods_by_node(self, volume: Obj) -> dict[str, list[Obj]]:
        """By node, the pods there that need the volume attached."""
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
        """Ask the driver, by an object that it watches."""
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
        """Delete the attachment if the node has let go of the volume; else the seconds until it is taken from it."""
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
        """Say what keeps a volume that is wanted from being attached; the seconds until it is time to look again."""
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
        """Another node has it: say so once, and to whom it belongs."""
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
        """Write into the Node's status what is attached to it: before that its kubelet mounts nothing."""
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
        await self.client.patch(
            "nodes", "", name, {"status": {"volumesAttached": entries or None}}, subresource="status"
        )
        for added in sorted(volumes.keys() - set(known)):
            text = ATTACHED.format(volume=volumes[added]["metadata"]["name"])
            for pod in self._pods_by_node(volumes[added]).get(name, ()):
                self.events.normal(pod, "SuccessfulAttachVolume", text)
        return Result(note=noted("{count} attached to {name}", count=len(volumes), name=name))
