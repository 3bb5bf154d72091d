"""The CSI resizer controller: expands a cloud disk when its claim requests more storage.

Watches claims. The disk grows first (`spec.capacity` of the volume); then the file system on it has to, which only the
node can do that has it mounted: the claim's condition FileSystemResizePending tells its kubelet, and a claim that nobody
uses waits for its next pod. Behaves like `external-resizer/pkg/controller/controller.go`.
"""

from core.kubernetes.client import Result, again
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.cloud.csi.driver import DriverLoop
from core.lib.kube.conditions import new_condition, with_condition, without_condition
from core.lib.kube.objects import Obj, is_true
from core.lib.kube.quantities import compare
from core.lib.kube.storage import CLAIMS, DISK_DRIVER, RESIZE_PENDING, VOLUMES, driver_of, wants_more
from core.lib.kube.times import timestamp
from core.lib.language import noted

RESIZING = "Resizing"
IS_RESIZING = "External resizer is resizing volume {volume}"
NEEDS_NODE = "Require file system resize of volume on node"
WAITS_FOR_POD = "Waiting for user to (re-)start a pod to finish file system resize of volume on node."


class DiskResizer(DriverLoop):
    """One key a claim."""

    name = "csi-resizer"

    def start(self) -> None:
        """The wish stands in the claim."""
        self.volumes = self.informers(VOLUMES)
        self.claims = self.watch(CLAIMS, self.on_claim)

    def on_claim(self, event: WatchEvent) -> None:
        """Most claims want what they have."""
        if wants_more(event.object):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """First the disk, then word to the node."""
        claim: Obj | None = self.claims.by_key(key)
        volume = self.volumes.get("", claim["spec"]["volumeName"]) if claim is not None and wants_more(claim) else None
        if claim is None or volume is None or driver_of(volume) != DISK_DRIVER:
            return None
        name, requested = volume["metadata"]["name"], claim["spec"]["resources"]["requests"]["storage"]
        if compare(volume["spec"]["capacity"]["storage"], requested) < 0:
            if not self.is_in_progress(name):
                self.events.normal(claim, RESIZING, IS_RESIZING.format(volume=name))
                claim = await self._set_resize_status(claim, RESIZING, "ControllerResizeInProgress")
            if left := self.poll_operation(name, self.delays.resize):
                return again(left, noted("the cloud provider is expanding the disk"))
            await self.client.patch(VOLUMES, "", name, {"spec": {"capacity": {"storage": requested}}})
        elif is_true(claim, RESIZE_PENDING):
            return None
        await self._set_resize_status(claim, RESIZE_PENDING, "NodeResizePending", WAITS_FOR_POD)
        self.events.normal(claim, "FileSystemResizeRequired", NEEDS_NODE)
        return Result(note=noted("expanded {name} to {wanted}", name=name, wanted=requested))

    async def _set_resize_status(self, claim: Obj, condition: str, state: str, message: str = "") -> Obj:
        """How far it is: one of the two conditions, and the state beside the size that was asked for."""
        status = claim["status"]
        other = RESIZING if condition == RESIZE_PENDING else RESIZE_PENDING
        entry = new_condition(condition, "True", timestamp(self.now), message=message)
        updated = {
            **status,
            "conditions": with_condition(without_condition(status.get("conditions"), other), entry),
            "allocatedResources": claim["spec"]["resources"]["requests"],
            "allocatedResourceStatuses": {"storage": state},
        }
        return await self.client.update_status(CLAIMS, {**claim, "status": updated})
