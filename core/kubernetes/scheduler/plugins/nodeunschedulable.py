"""NodeUnschedulable: keeps pods off cordoned nodes (`spec.unschedulable`), unless they tolerate the taint of that name."""

from core.kubernetes.scheduler.events import NODE, THIS_POD, Action, Interest
from core.kubernetes.scheduler.framework import Code, CycleState, Filter, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.taints import NO_SCHEDULE, UNSCHEDULABLE, first_untolerated

ERR_REASON_UNSCHEDULABLE = "node(s) were unschedulable"
TAINT = {"key": UNSCHEDULABLE, "effect": NO_SCHEDULE}


class NodeUnschedulable(Filter):
    """What `kubectl cordon` relies on. Pods that run there stay."""

    name = "NodeUnschedulable"
    interests = (
        Interest(NODE, Action.ADD | Action.TAINTS),
        Interest(THIS_POD, Action.TOLERATIONS),
    )
    REJECTED = Status(Code.UNRESOLVABLE, (ERR_REASON_UNSCHEDULABLE,), name)

    def __init__(self, handle: Handle) -> None:
        """Needs nothing of the handle."""

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Asks the pod's tolerations too: DaemonSets run on cordoned nodes."""
        if node.unschedulable and first_untolerated((TAINT,), pod.tolerations):
            return self.REJECTED
        return None
