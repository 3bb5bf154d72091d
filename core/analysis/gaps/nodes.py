"""Compares each node's heartbeat with its condition, and its conditions with its taints.

The grace period is no gap: the node lifecycle controller has nothing to do until it ends.
"""

from collections.abc import Iterable, Iterator
from math import inf
from typing import NamedTuple

from core.analysis.gaps.inventory import Inventory
from core.analysis.gaps.memo import Memo
from core.analysis.gaps.model import Gap, GapKind, Reason
from core.analysis.readmodel.history import Objects
from core.kubernetes.controllers.nodes import nodelifecycle
from core.kubernetes.controllers.nodes.nodelifecycle import NodeLifecycleController, Taint
from core.lib.kube import unreadable
from core.lib.kube.controlplane import CONTROLLER_MANAGER
from core.lib.kube.grouping import group_by
from core.lib.kube.nodes import readiness
from core.lib.kube.objects import Obj, condition
from core.lib.kube.resources import LEASES
from core.lib.kube.taints import NO_EXECUTE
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


def heartbeats(objects: Objects, now: float) -> Heartbeats:
    """Check the heartbeat of every node whose condition is not Unknown yet."""
    ends = dict(unreadable.read_each(lambda node: _grace_end(objects, node), objects.all("nodes")))
    overdue = frozenset(name for name, end in ends.items() if end < now)
    newest = _newest_heartbeat(objects) if overdue else -inf
    outlived = frozenset(name for name in overdue if ends[name] < newest)
    return Heartbeats(overdue, outlived, min((end for end in ends.values() if end >= now), default=inf))


def _newest_heartbeat(objects: Objects) -> float:
    stamps = ((lease.get("spec") or {}).get("renewTime") or "" for lease in objects.all(LEASES, NODE_LEASES))
    return max(map(parse_timestamp, filter(is_timestamp, stamps)), default=-inf)


def _grace_end(objects: Objects, node: Obj) -> tuple[str, float]:
    name, ready = node["metadata"]["name"], condition(node, "Ready")
    if readiness(node) == "Unknown":
        return name, inf
    return name, last_heartbeat(objects, node) + (nodelifecycle.GRACE if ready else nodelifecycle.STARTUP_GRACE)


def last_heartbeat(objects: Objects, node: Obj) -> float:
    """Return when a node last renewed its Lease or its status, or else when it was created."""
    lease, ready = objects.get(LEASES, NODE_LEASES, node["metadata"]["name"]) or {}, condition(node, "Ready")
    renewed, reported = (lease.get("spec") or {}).get("renewTime"), (ready or {}).get("lastHeartbeatTime")
    return max(parse_timestamp(stamp) for stamp in (renewed, reported, node["metadata"]["creationTimestamp"]) if stamp)


def node_gaps(inventory: Inventory, overdue: frozenset[str], memo: Memo) -> Iterator[Gap]:
    """Yield a gap for each node that the node lifecycle controller must update."""
    for name in sorted(overdue):
        yield _gap(name, Reason.HEARTBEAT, desired=1, actual=0)
    yield from (gap for gap in memo.call("", _taint_gaps, inventory.all("nodes")) if gap.node not in overdue)


def _taint_gaps(nodes: list[Obj]) -> list[Gap]:
    """The controller withholds NoExecute taints if no node is ready, or if most of a small zone is not."""
    gaps = []
    is_any_ready = any(readiness(node) == "True" for node in nodes)
    for members in group_by(nodes, nodelifecycle.zone_of).values():
        health = {node["metadata"]["name"]: readiness(node) == "True" for node in members}
        evicts = is_any_ready and nodelifecycle.eviction_rate(nodelifecycle.zone_state(health), len(health)) > 0
        gaps += [gap for node in members if (gap := _taint_gap(node, evicts=evicts))]
    return gaps


def _taint_gap(node: Obj, *, evicts: bool) -> Gap | None:
    taints = (node.get("spec") or {}).get("taints") or ()
    actual = {Taint(entry["key"], entry["effect"]) for entry in taints if nodelifecycle.is_managed(entry)}
    desired = {
        each for each in nodelifecycle.desired_taints(node) if evicts or each.effect != NO_EXECUTE or each in actual
    }
    if desired == actual:
        return None
    missing, stale = ({taint.key for taint in taints} for taints in (desired - actual, actual - desired))
    return _gap(node["metadata"]["name"], Reason.TAINTS, len(desired), len(actual), sorted(missing), sorted(stale))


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
