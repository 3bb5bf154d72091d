"""NodeVolumeLimits: enforces the maximum number of volumes for each CSI driver, which a node's CSINode declares.

A volume that several Pods share counts once. An attached volume counts until it is detached, even without a Pod.

Upstream: `pkg/scheduler/framework/plugins/nodevolumelimits`. Ours does not count migrated in-tree volumes.
"""

from collections.abc import Iterable

from core.kubernetes.scheduler.events import ASSIGNED_POD, NODE, VOLUME, Action, Interest
from core.kubernetes.scheduler.framework import SKIP, Code, CycleState, Filter, PreFilter, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.objects import Key, Obj
from core.lib.kube.storage import ATTACHMENTS, CLAIMS, CLASSES, CSI_NODES, VOLUMES, class_of, driver_of

TOO_MANY = "node(s) exceed max volume count"

Disks = dict[str, str]
"""The name of a volume, or of the claim that is to get one → its driver."""


class NodeVolumeLimits(PreFilter, Filter):
    """The Filter plugin that enforces a node's CSI volume limits. Preemption can resolve its rejections."""

    name = "NodeVolumeLimits"
    interests = (Interest(ASSIGNED_POD, Action.DELETE), Interest(VOLUME, Action.ADD), Interest(NODE, Action.ADD))
    REJECTED = Status(Code.UNSCHEDULABLE, (TOO_MANY,), name)

    def __init__(self, handle: Handle) -> None:
        self.handle = handle

    def pre_filter(self, state: CycleState, pod: PodInfo) -> Status | None:
        """Collect the Pod's CSI volumes and each node's attached volumes. Skip the filter if the Pod has none."""
        wanted = self._csi_volumes(pod.claims)
        if not wanted:
            return SKIP
        attached: dict[str, Disks] = {}
        for each in self.handle.every(ATTACHMENTS):
            name = each["spec"]["source"].get("persistentVolumeName") or each["metadata"]["name"]
            attached.setdefault(each["spec"]["nodeName"], {})[name] = each["spec"]["attacher"]
        state.data[self.name] = (wanted, attached)
        return None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a node on which the Pod's volumes would exceed a CSI driver's limit."""
        wanted, attached = state.data[self.name]
        limits = self._limits(self.handle.lookup(CSI_NODES, "", node.name))
        if not limits:
            return None
        present: Disks = self._csi_volumes(node.claims) | attached.get(node.name, {})
        for driver in {driver for disk, driver in wanted.items() if disk not in present and driver in limits}:
            if sum(each == driver for each in (present | wanted).values()) > limits[driver]:
                return self.REJECTED
        return None

    def _limits(self, csi_node: Obj | None) -> dict[str, int]:
        drivers = ((csi_node or {}).get("spec") or {}).get("drivers") or ()
        counts = {each["name"]: (each.get("allocatable") or {}).get("count") for each in drivers}
        return {name: count for name, count in counts.items() if count is not None}

    def _csi_volumes(self, claims: Iterable[str]) -> Disks:
        """Return the CSI driver of each claim's volume, by volume name, or by `namespace/name` for an unbound claim."""
        disks: Disks = {}
        for key in claims:
            claim = self.handle.lookup(CLAIMS, *Key.parse(key))
            if claim is None:
                continue
            name = claim["spec"].get("volumeName")
            if name:
                volume = self.handle.lookup(VOLUMES, "", name)
                driver = driver_of(volume) if volume is not None else ""
            else:
                driver = (self.handle.lookup(CLASSES, "", class_of(claim)) or {}).get("provisioner", "")
            if driver:
                disks[name or key] = driver
        return disks
