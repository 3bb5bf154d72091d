"""NodePorts: two Pods of a node cannot have the same host port on the same address and protocol.

Upstream: `pkg/scheduler/framework/plugins/nodeports`. Our queueing hint compares only port numbers, without protocols
and addresses.
"""

from collections.abc import Iterator

from core.kubernetes.scheduler.events import ASSIGNED_POD, NODE, Action, ClusterEvent, Interest
from core.kubernetes.scheduler.framework import SKIP, Code, CycleState, Filter, PreFilter, Rule, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.nodeinfo import NodeInfo
from core.kubernetes.scheduler.podinfo import PodInfo
from core.lib.kube.checks import Check, Field
from core.lib.kube.objects import Obj
from core.lib.kube.pods import container_paths, host_ports

ERR_REASON = "node(s) didn't have free ports for the requested pod ports"


def _had_host_port(pod: PodInfo, event: ClusterEvent) -> bool:
    gone: Obj = event.old or {"spec": {"containers": []}}
    wanted = {port for *_, port in pod.host_ports}
    return any(port in wanted for *_, port in host_ports(gone["spec"]))


class NodePorts(PreFilter, Filter):
    """The Filter plugin that prevents host port conflicts. Preemption can resolve its rejections."""

    name = "NodePorts"
    interests = (Interest(NODE, Action.ADD), Interest(ASSIGNED_POD, Action.DELETE, _had_host_port))
    REJECTED = Status(Code.UNSCHEDULABLE, (ERR_REASON,), name)

    def __init__(self, handle: Handle) -> None:
        """Create the plugin, which does not use the framework handle."""

    def pre_filter(self, state: CycleState, pod: PodInfo) -> Status | None:
        """Skip the filter if the Pod has no host ports."""
        return None if pod.host_ports else SKIP

    def filter(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Status | None:
        """Reject a node on which one of the Pod's host ports is in use."""
        if any(node.has_conflict(*port) for port in pod.host_ports):
            return self.REJECTED
        return None

    def checks(self, state: CycleState, pod: PodInfo, node: NodeInfo) -> Iterator[Check]:
        """Yield the first host port that is in use, with the Pods that have it."""
        for _, protocol, port in [each for each in pod.host_ports if node.has_conflict(*each)][:1]:
            users = tuple(field for other in node.pods.values() for field in _port_fields(other, port))
            yield Check(Rule.HOST_PORT, next(_port_fields(pod, port)).path, f"{port}/{protocol}", users)


def _port_fields(pod: PodInfo, port: int) -> Iterator[Field]:
    for path, container in container_paths(pod.spec):
        if any(each.get("hostPort") == port for each in container.get("ports") or ()):
            yield Field.of("pods", pod.pod, (*path, "ports"), str(port))
