"""NodeName: a Pod that names its node may run on that node only. Such a Pod normally never comes to the scheduler.

Upstream: `pkg/scheduler/framework/plugins/nodename`. Ours adds a PreFilter step, which skips the filter for a Pod
without a node name.
"""

from core.kubernetes.scheduler.events import NODE, Action, Interest
from core.kubernetes.scheduler.framework import SKIP, Code, CycleState, Filter, PreFilter, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo

ERR_REASON = "node(s) didn't match the requested node name"


class NodeName(PreFilter, Filter):
    """The Filter plugin that restricts a Pod to the node in its `spec.nodeName`."""

    name = "NodeName"
    interests = (Interest(NODE, Action.ADD),)
    REJECTED = Status(Code.UNRESOLVABLE, (ERR_REASON,), name)

    def __init__(self, handle: Handle) -> None:
        """Create the plugin, which does not use the framework handle."""

    def pre_filter(self, state: CycleState, pod: PodInfo) -> Status | None:
        """Skip the filter if the Pod has no `spec.nodeName`."""
        return None if pod.spec.get("nodeName") else SKIP

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject every node except the one in the Pod's `spec.nodeName`."""
        return None if pod.spec["nodeName"] == node.name else self.REJECTED
