"""Compares each node's heartbeat with its condition, and its conditions with its taints.

The grace period is no gap: the node lifecycle controller has nothing to do until it ends.
"""

from collections.abc import Iterable, Iterator
from math import inf
from typing import NamedTuple

from core.analysis.gaps.inventory import Inventory
from core.analysis.gaps.memo import Memo
from core.analysis.gaps.model import Gap, GapKind, Reason, keys_of
from core.analysis.readmodel.history import Objects
from core.kubernetes.controllers.nodes import nodelifecycle
from core.kubernetes.controllers.nodes.nodelifecycle import NodeLifecycleController, Taint
from core.lib.kube import unreadable
from core.lib.kube.controlplane import CONTROLLER_MANAGER
from core.lib.kube.grouping import group_by
from core.lib.kube.nodes import readiness
from core.lib.kube.objects import Obj, condition
from core.lib.kube.pods import node_of
from core.lib.kube.resources import LEASES
from core.lib.kube.taints import NO_EXECUTE, taints_of
from core.lib.kube.times import is_timestamp, parse_timestamp
from core.lib.kube.wellknown import NODE_LEASES


class Heartbeats(NamedTuple):
    """The state of the nodes' grace periods.

    overdue   the nodes whose grace period has ended unnoticed
    outlived  those of them whose grace period ended before another node's heartbeat
    next_due  the first time at which another grace period can end
    """

    overdue: frozenset[str] = frozenset()
    outlived: frozenset[str] = frozenset()
    next_due: float = inf


class Taints(NamedTuple):
    """The taints that the node lifecycle controller manages on one node."""

    desired: set[Taint]
    actual: set[Taint]


def heartbeats(objects: Objects, now: float) -> Heartbeats:
    """Check the heartbeat of every node whose condition is not Unknown yet."""
    nodes = objects.all("nodes")
    ends = dict(unreadable.read_each(lambda node: (node["metadata"]["name"], grace_end(objects, node)), nodes))
    overdue = frozenset(name for name, end in ends.items() if end < now)
    newest = newest_heartbeat(objects) if overdue else -inf
    outlived = frozenset(name for name in overdue if ends[name] < newest)
    return Heartbeats(overdue, outlived, min((end for end in ends.values() if end >= now), default=inf))


def newest_heartbeat(objects: Objects) -> float:
    """Return when any node last renewed its Lease."""
    stamps = ((lease.get("spec") or {}).get("renewTime") or "" for lease in objects.all(LEASES, NODE_LEASES))
    return max(map(parse_timestamp, filter(is_timestamp, stamps)), default=-inf)


def grace_end(objects: Objects, node: Obj) -> float:
    """Return when a node's grace period ends. A node whose condition is already Unknown has none."""
    if readiness(node) == "Unknown":
        return inf
    grace = nodelifecycle.GRACE if condition(node, "Ready") else nodelifecycle.STARTUP_GRACE
    return last_heartbeat(objects, node) + grace


def last_heartbeat(objects: Objects, node: Obj) -> float:
    """Return when a node last renewed its Lease or reported its status, or else when it was created."""
    lease = objects.get(LEASES, NODE_LEASES, node["metadata"]["name"]) or {}
    renewed = (lease.get("spec") or {}).get("renewTime")
    reported = (condition(node, "Ready") or {}).get("lastHeartbeatTime")
    return max(parse_timestamp(stamp) for stamp in (renewed, reported, node["metadata"]["creationTimestamp"]) if stamp)


def node_gaps(inventory: Inventory, overdue: frozenset[str], memo: Memo) -> Iterator[Gap]:
    """Yield at most one gap for each node that the node lifecycle controller must update."""
    nodes = inventory.all("nodes")
    gaps = [_gap(name, Reason.HEARTBEAT, desired=1, actual=0) for name in sorted(overdue)]
    gaps += memo.call("", _taint_gaps, nodes)
    gaps += _ready_pod_gaps(inventory, [node for node in nodes if readiness(node) != "True"])
    return (first for first, *_ in group_by(gaps, lambda gap: gap.node).values())


def _ready_pod_gaps(inventory: Inventory, unhealthy: list[Obj]) -> Iterator[Gap]:
    by_node = group_by(inventory.all("pods"), node_of) if unhealthy else {}
    for node in unhealthy:
        name = node["metadata"]["name"]
        if pods := nodelifecycle.pods_to_mark(node, by_node.get(name, ())):
            yield _gap(name, Reason.READY_PODS, desired=0, actual=len(pods), missing=keys_of(pods))


def managed_taints(nodes: list[Obj]) -> dict[str, Taints]:
    """Compare the taints of each node.

    The controller adds no NoExecute taint if most of a small zone is not ready. If no node is ready, it removes them too.
    """
    found = {}
    is_any_ready = any(readiness(node) == "True" for node in nodes)
    for members in group_by(nodes, nodelifecycle.zone_of).values():
        health = {node["metadata"]["name"]: readiness(node) == "True" for node in members}
        evicts = nodelifecycle.eviction_rate(nodelifecycle.zone_state(health), len(health)) > 0
        for node in members:
            actual = {Taint(each["key"], each["effect"]) for each in taints_of(node) if nodelifecycle.is_managed(each)}
            desired = {
                each
                for each in nodelifecycle.desired_taints(node)
                if each.effect != NO_EXECUTE or (is_any_ready and (evicts or each in actual))
            }
            found[node["metadata"]["name"]] = Taints(desired, actual)
    return found


def _taint_gaps(nodes: list[Obj]) -> list[Gap]:
    gaps = []
    for name, (desired, actual) in managed_taints(nodes).items():
        missing, stale = (sorted({taint.key for taint in taints}) for taints in (desired - actual, actual - desired))
        if missing or stale:
            gaps.append(_gap(name, Reason.TAINTS, len(desired), len(actual), missing, stale))
    return gaps


def _gap(
    node: str, reason: Reason, desired: int, actual: int, missing: Iterable[str] = (), stale: Iterable[str] = ()
) -> Gap:
    return Gap(
        kind=GapKind.NODE_CONDITION,
        loop=NodeLifecycleController.name,
        component=CONTROLLER_MANAGER,
        node=node,
        resource="nodes",
        key=node,
        desired=desired,
        actual=actual,
        missing=tuple(missing),
        stale=tuple(stale),
        reason=reason,
    )
