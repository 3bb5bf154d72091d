"""The CSI resizer controller: expands a cloud disk when its claim requests more storage.

The controller first increases the volume's `spec.capacity`. It then sets the claim's condition FileSystemResizePending,
so that the kubelet expands the file system. An unused claim waits for its next Pod.

Upstream: `kubernetes-csi/external-resizer`. Here, a delay replaces the CSI call, and every expansion needs the step on
the node.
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
    """Expands the simulated disk of each PersistentVolumeClaim that requests more than its capacity."""

    name = "csi-resizer"

    def start(self) -> None:
        """Watch PersistentVolumeClaims, and cache PersistentVolumes."""
        self.volumes = self.informers(VOLUMES)
        self.claims = self.watch(CLAIMS, self.on_claim)

    def on_claim(self, event: WatchEvent) -> None:
        """Enqueue a claim that requests more storage than it has."""
        if wants_more(event.object):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Expand the claim's volume, and then mark the claim as waiting for the kubelet to resize the file system."""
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
        """Set the claim's Resizing or FileSystemResizePending condition and its allocated resources.

        Return the updated claim.
        """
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
