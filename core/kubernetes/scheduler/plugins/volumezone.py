"""VolumeZone: a volume whose labels name a zone or a region is reached from there only.

That is how volumes said it before they had a node affinity; several values stand in one label, joined by `__`. Reference:
`pkg/scheduler/framework/plugins/volumezone`.
"""

from core.kubernetes.scheduler.events import NODE, VOLUME, Action, Interest
from core.kubernetes.scheduler.framework import SKIP, Code, CycleState, Filter, PreFilter, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.objects import labels_of
from core.lib.kube.storage import CLAIMS, VOLUMES
from core.lib.kube.wellknown import REGIONS, ZONES

CONFLICT = "node(s) had no available volume zone"
TOPOLOGY_LABELS = (*ZONES, *REGIONS)


class VolumeZone(PreFilter, Filter):
    """Looks at volumes that are there; where a new one comes is VolumeBinding's choice."""

    name = "VolumeZone"
    interests = (Interest(VOLUME, Action.ADD), Interest(NODE, Action.ADD | Action.LABELS))
    REJECTED = Status(Code.UNRESOLVABLE, (CONFLICT,), name)

    def __init__(self, handle: Handle) -> None:
        self.handle = handle

    def pre_filter(self, state: CycleState, pod: PodInfo) -> Status | None:
        """The labels of the pod's volumes that name a place, and the values each allows."""
        wanted = []
        for key in pod.claims:
            claim = self.handle.lookup(CLAIMS, *key.split("/"))
            volume = self.handle.lookup(VOLUMES, "", claim["spec"].get("volumeName", "")) if claim is not None else None
            labels = labels_of(volume) if volume is not None else {}
            wanted += [(name, labels[name].split("__")) for name in TOPOLOGY_LABELS if name in labels]
        if not wanted:
            return SKIP
        state.data[self.name] = wanted
        return None

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """A node that names no place at all is taken to be everywhere: there are no zones then."""
        if not any(name in node.labels for name in TOPOLOGY_LABELS):
            return None
        return None if all(node.labels.get(name) in values for name, values in state.data[self.name]) else self.REJECTED
