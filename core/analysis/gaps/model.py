"""Defines a gap: one difference between the desired state and the actual state, with the loop that must close it."""

from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum
from typing import NamedTuple

from core.analysis.gaps.availability import Unavailability
from core.lib.kube.objects import Obj, key_of


class GapKind(StrEnum):
    """What a gap compares, in the order in which a change passes through the loops."""

    REPLICA_SETS = "replicasets"  # a Deployment's template and replicas against its ReplicaSets
    PODS = "pods"  # a workload's replicas or template against its Pods
    BINDING = "binding"  # Pods without a node
    START = "start"  # bound Pods whose containers the kubelet has not started, or has not reported
    STOP = "stop"  # deleted Pods that the kubelet has not removed
    ENDPOINTS = "endpoints"  # a Service's Pods against its EndpointSlices
    RULES = "rules"  # the EndpointSlices against one node's rules
    NODE_CONDITION = "condition"  # a node's heartbeat against its condition and taints


class Reason(StrEnum):
    """How the two sides of a gap differ. If several reasons apply, a gap has the one that matters most."""

    COUNT = "count"  # `actual` is not `desired`, or some objects are `missing`
    ABSENT = "absent"  # there is no ReplicaSet, EndpointSlice or rule yet
    TEMPLATE = "template"  # the `stale` objects have an old template
    SURPLUS = "surplus"  # the `stale` Pods must go, whatever their number
    OWNER_DELETED = "owner-deleted"  # the object is deleted, but what belongs to it remains
    UNFINISHED = "unfinished"  # a Job has ended, but has no final condition
    UNSCHEDULABLE = "unschedulable"  # the scheduler has found no node for any of the Pods
    DELETED_POD = "deleted-pod"  # the `stale` endpoints belong to Pods that are deleted
    STALE_POD = "stale-pod"  # the `stale` endpoints must get no traffic for another reason
    TARGET_PORTS = "target-ports"  # each port of the Service leads to the right Pods, but some to the `old_ports`
    SETTINGS = "settings"  # the Pods are right, but a port or another setting of the Service is not
    HEARTBEAT = "heartbeat"  # a node's grace period has ended, but its condition is unchanged
    TAINTS = "taints"  # a node lacks the `missing` taints, or still has the `stale` ones
    READY_PODS = "ready-pods"  # a node is not ready, but the `missing` Pods are not marked as not ready
    UNSELECTED = "unselected"  # the count is right, but a workload still owns the `stale` Pods that it does not select


class OldPort(NamedTuple):
    """The Service port with this `name` and `protocol` still leads to the port `number` of its Pods."""

    name: str
    protocol: str
    number: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Gap:
    """Work that a control loop has not done yet.

    loop       the loop's name in the journal, such as `replicaset`
    component  its fault target, such as `controller-manager` or `kubelet/worker-1`
    resource   with `key`, the object that states what is desired; it may have been deleted
    workload   the top owner, as `deployments.apps/default/web`; empty for a bare Pod, a Service or a Node
    missing    the keys of the Pods that wait, or that have no endpoint or rule yet; for a node, the keys of taints
    stale      the keys of what must go or be replaced; the IP address of an endpoint whose Pod is unknown
    old_ports  the target ports that the endpoints or the rules still have
    lacks_port  the rules do not forward one of the Service's addresses and ports
    held_by    why the loop cannot work; None while it works, and if an exercise hides anything
    """

    kind: GapKind
    loop: str
    component: str
    node: str = ""
    resource: str
    key: str
    workload: str = ""
    desired: int
    actual: int
    missing: tuple[str, ...] = ()
    stale: tuple[str, ...] = ()
    old_ports: tuple[OldPort, ...] = ()
    lacks_port: bool = False
    reason: Reason = Reason.COUNT
    held_by: Unavailability | None = None

    @property
    def work(self) -> int:
        """What the gap adds to a count of work: each Pod that waits for the scheduler or a kubelet, or else one."""
        is_of_pods = self.kind in (GapKind.BINDING, GapKind.START, GapKind.STOP)
        return abs(self.desired - self.actual) if is_of_pods else 1


@dataclass(frozen=True, slots=True)
class ReplicaCounts:
    """A workload's Pods, counted from its spec and the Pods that exist.

    desired   for a Job, its completions; a work queue has none, and needs the Pods that it runs
    existing  without terminating and failed Pods; a Job includes its succeeded Pods
    ready     for a Job, its succeeded Pods
    updated   with the current template
    """

    desired: int
    existing: int
    ready: int
    updated: int


def keys_of(objects: Iterable[Obj]) -> tuple[str, ...]:
    """Return the `namespace/name` of each object."""
    return tuple(str(key_of(obj)) for obj in objects)
