"""NodeName: a pod that names its node may run on that node only. Such a pod normally never comes to the scheduler."""

from core.kubernetes.scheduler.events import NODE, Action, Interest
from core.kubernetes.scheduler.framework import SKIP, Code, CycleState, Filter, PreFilter, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo

ERR_REASON = "node(s) didn't match the requested node name"


class NodeName(PreFilter, Filter):
    """The shortest plugin there is: a good one to copy."""

    name = "NodeName"
    interests = (Interest(NODE, Action.ADD),)
    REJECTED = Status(Code.UNRESOLVABLE, (ERR_REASON,), name)

    def __init__(self, handle: Handle) -> None:
        """Needs nothing of the handle."""

    def pre_filter(self, state: CycleState, pod: PodInfo) -> Status | None:
        """Left out for pods that name no node, which is nearly all."""
        return None if pod.spec.get("nodeName") else SKIP

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """By name alone; whether the node is ready is no question here."""
        return None if pod.spec["nodeName"] == node.name else self.REJECTED
