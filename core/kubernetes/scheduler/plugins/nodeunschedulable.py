"""NodeUnschedulable: keeps Pods off cordoned nodes, unless they tolerate `node.kubernetes.io/unschedulable`.

Upstream: `pkg/scheduler/framework/plugins/nodeunschedulable`. Ours has no queueing hint functions, so any change to a
node's taints requeues the rejected Pods.
"""

from core.kubernetes.scheduler.events import NODE, THIS_POD, Action, Interest
from core.kubernetes.scheduler.framework import Code, CycleState, Filter, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.taints import NO_SCHEDULE, UNSCHEDULABLE, first_untolerated

ERR_REASON_UNSCHEDULABLE = "node(s) were unschedulable"
TAINT = {"key": UNSCHEDULABLE, "effect": NO_SCHEDULE}


class NodeUnschedulable(Filter):
    """The Filter plugin that keeps new Pods off cordoned nodes."""

    name = "NodeUnschedulable"
    interests = (
        Interest(NODE, Action.ADD | Action.TAINTS),
        Interest(THIS_POD, Action.TOLERATIONS),
    )
    REJECTED = Status(Code.UNRESOLVABLE, (ERR_REASON_UNSCHEDULABLE,), name)

    def __init__(self, handle: Handle) -> None:
        """Create the plugin, which does not use the framework handle."""

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a cordoned node unless the Pod tolerates the unschedulable taint, as a DaemonSet's Pods do."""
        if node.unschedulable and first_untolerated((TAINT,), pod.tolerations):
            return self.REJECTED
        return None
