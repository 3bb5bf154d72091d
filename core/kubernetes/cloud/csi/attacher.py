"""The CSI attacher controller: attaches a cloud disk to a node when a VolumeAttachment is created, and detaches it when
that object is deleted.

The controller writes the status of this driver's VolumeAttachments. Its finalizer keeps each one until the disk is
detached.

Upstream: `pkg/controller/csi_handler.go` in `kubernetes-csi/external-attacher`. Here, a delay replaces the CSI call,
and the PersistentVolume gets no attacher finalizer.
"""

from core.kubernetes.client import Result, again
from core.kubernetes.cloud.csi.driver import DriverLoop
from core.lib.kube.objects import Obj, finalizers_of, is_deleting
from core.lib.kube.storage import ATTACHMENTS, DISK_DRIVER
from core.lib.kube.times import timestamp
from core.lib.language import noted

RETRY = 5.0  # seconds between attempts after an error from the cloud provider
TAKEN = "rpc error: code = FailedPrecondition desc = the disk is attached to {node}"
FINALIZER = f"external-attacher/{DISK_DRIVER.replace('.', '-')}"


class DiskAttacher(DriverLoop):
    """Attaches and detaches the simulated disk of each VolumeAttachment that names this CSI driver."""

    name = "csi-attacher"

    def start(self) -> None:
        """Watch VolumeAttachments."""
        self.attachments = self.watch(ATTACHMENTS)

    async def reconcile(self, key: str) -> Result | None:
        """Attach the disk of a VolumeAttachment, or detach it if the object is being deleted."""
        attachment: Obj | None = self.attachments.get("", key)
        if attachment is None or attachment["spec"]["attacher"] != DISK_DRIVER:
            return None
        return await (self._detach(attachment) if is_deleting(attachment) else self._attach(attachment))

    async def _attach(self, attachment: Obj) -> Result | None:
        if (attachment.get("status") or {}).get("attached"):
            return None
        if holder := self._other_attached_node(attachment):
            return await self._save_attach_error(attachment, holder)
        if FINALIZER not in finalizers_of(attachment):
            attachment = await self._set_finalizers(attachment, [*finalizers_of(attachment), FINALIZER])
        if left := self.poll_operation(attachment["metadata"]["uid"], self.delays.attach):
            return again(left, noted("the cloud provider is attaching the disk"))
        await self.client.update_status(ATTACHMENTS, {**attachment, "status": {"attached": True}})
        return Result(note=noted("attached to {node}", node=attachment["spec"]["nodeName"]))

    def _other_attached_node(self, attachment: Obj) -> str:
        """Return the name of another node that the same disk is attached to, or an empty string."""
        for other in self.attachments:
            is_same = other["spec"]["source"] == attachment["spec"]["source"]
            is_elsewhere = is_same and other["spec"]["nodeName"] != attachment["spec"]["nodeName"]
            if is_elsewhere and FINALIZER in finalizers_of(other):
                return str(other["spec"]["nodeName"])
        return ""

    async def _save_attach_error(self, attachment: Obj, holder: str) -> Result | None:
        """Set `status.attachError` because the disk is attached to the node `holder`, and retry later."""
        known = ((attachment.get("status") or {}).get("attachError") or {}).get("message")
        if known != (why := TAKEN.format(node=holder)):
            error = {"message": why, "time": timestamp(self.now)}
            await self.client.update_status(
                ATTACHMENTS, {**attachment, "status": {"attached": False, "attachError": error}}
            )
        return again(RETRY, why)

    async def _detach(self, attachment: Obj) -> Result | None:
        if FINALIZER not in finalizers_of(attachment):
            return None
        if left := self.poll_operation(f"{attachment['metadata']['uid']} off", self.delays.detach):
            return again(left, noted("the cloud provider is detaching the disk"))
        await self._set_finalizers(attachment, [name for name in finalizers_of(attachment) if name != FINALIZER])
        return Result(note=noted("detached from {node}", node=attachment["spec"]["nodeName"]))

    async def _set_finalizers(self, attachment: Obj, finalizers: list[str]) -> Obj:
        patch = {"metadata": {"finalizers": finalizers or None}}
        return await self.client.patch(ATTACHMENTS, "", attachment["metadata"]["name"], patch)
