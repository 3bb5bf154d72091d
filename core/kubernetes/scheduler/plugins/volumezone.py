"""VolumeZone: restricts a Pod to the zones and regions in the labels of its PersistentVolumes.

These labels predate node affinity for volumes. One label can hold several values, joined by `__`.

Upstream: `pkg/scheduler/framework/plugins/volumezone`. Ours leaves missing and unbound claims to VolumeBinding.
"""

from core.kubernetes.scheduler.events import NODE, VOLUME, Action, Interest
from core.kubernetes.scheduler.framework import SKIP, Code, CycleState, Filter, PreFilter, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.objects import Key, labels_of
from core.lib.kube.storage import CLAIMS, VOLUMES
from core.lib.kube.wellknown import REGIONS, ZONES

CONFLICT = "node(s) had no available volume zone"
TOPOLOGY_LABELS = (*ZONES, *REGIONS)


class VolumeZone(PreFilter, Filter):
    """The Filter plugin that compares the zone and region labels of a node with those of the Pod's bound volumes."""

    name = "VolumeZone"
    interests = (Interest(VOLUME, Action.ADD), Interest(NODE, Action.ADD | Action.LABELS))
    REJECTED = Status(Code.UNRESOLVABLE, (CONFLICT,), name)

    def __init__(self, handle: Handle) -> None:
        self.handle = handle

    def pre_filter(self, state: CycleState, pod: PodInfo) -> Status | None:
        """Collect the zone and region labels of the Pod's volumes, and skip the filter if there are none."""
        wanted = []
        for key in pod.claims:
            claim = self.handle.lookup(CLAIMS, *Key.parse(key))
            volume = self.handle.lookup(VOLUMES, "", claim["spec"].get("volumeName", "")) if claim is not None else None
            labels = labels_of(volume) if volume is not None else {}
            wanted += [(name, labels[name].split("__")) for name in TOPOLOGY_LABELS if name in labels]
        if not wanted:
            return SKIP
        state.data[self.name] = wanted
        return None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a node outside the volumes' zones or regions. A node without any such label passes."""
        if not any(name in node.labels for name in TOPOLOGY_LABELS):
            return None
        return None if all(node.labels.get(name) in values for name, values in state.data[self.name]) else self.REJECTED
