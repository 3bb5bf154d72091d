"""The node lifecycle controller: detects nodes that stop sending heartbeats, marks them as not ready and taints them.
Owns node conditions and taints.

A heartbeat is a renewal of the node's Lease or status. After a grace period without one, the controller sets the node's
conditions to Unknown, and marks its Pods as not ready so that Services stop using them. It adds the `unreachable` taint
with the effect NoSchedule immediately, and with NoExecute to at most one node per zone every ten seconds. The taint
eviction controller then deletes the Pods. If most of a zone is unhealthy, a network failure is the likelier cause, so
the rate drops. If no node is ready, evictions stop.

A heartbeat counts from when it is committed. A controller manager that starts, or becomes the leader, gives every node
a full grace period. If the simulation only moves to another worker process, the controller restores the heartbeat times
from the Leases.

Upstream: `pkg/controller/nodelifecycle`, which checks all nodes every 5 s. Here, a timer fires when a node's grace
period ends.
"""

from collections.abc import Iterable
from enum import StrEnum
from typing import NamedTuple

from core.kubernetes.client import Phase, Reconciler, Result, again
from core.kubernetes.client.calls import update_request
from core.kubernetes.client.leaderelection import NAMESPACE as LEADER_NAMESPACE
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.cluster.leaderelection import ControllerManagerLease
from core.kubernetes.controllers.pods.podstate import by_node
from core.lib.kube import unreadable
from core.lib.kube.conditions import new_condition, with_condition
from core.lib.kube.errors import ApiError, Conflict, NotFound
from core.lib.kube.nodes import readiness
from core.lib.kube.objects import Obj, condition, is_true, labels_of
from core.lib.kube.pods import is_finished
from core.lib.kube.requests import PatchType, Request, service_account
from core.lib.kube.resources import LEASES
from core.lib.kube.taints import (
    DISK_PRESSURE,
    MEMORY_PRESSURE,
    NETWORK_UNAVAILABLE,
    NOT_READY,
    PID_PRESSURE,
    UNREACHABLE,
    UNSCHEDULABLE,
)
from core.lib.kube.times import parse_timestamp, time_of, timestamp
from core.lib.kube.wellknown import NODE_LEASES, ZONE

GRACE = 50.0  # seconds; --node-monitor-grace-period, 40 before 1.32
STARTUP_GRACE = 60.0  # seconds; --node-startup-grace-period
EVICTION_RATE = 0.1  # nodes a second in one zone; --node-eviction-rate
SECONDARY_RATE = 0.01  # --secondary-node-eviction-rate, in a zone that is mostly unhealthy
UNHEALTHY_SHARE = 0.55  # --unhealthy-zone-threshold
LARGE_ZONE = 50  # nodes; --large-cluster-size-threshold
MONITOR_PERIOD = 5.0  # seconds; --node-monitor-period

PRESSURE = {
    # condition → the NoSchedule taint while it is True
    "MemoryPressure": MEMORY_PRESSURE,
    "DiskPressure": DISK_PRESSURE,
    "PIDPressure": PID_PRESSURE,
    "NetworkUnavailable": NETWORK_UNAVAILABLE,
}
KUBELET_CONDITIONS = ("Ready", "MemoryPressure", "DiskPressure", "PIDPressure")
FROM_ADMISSION = {"key": NOT_READY, "effect": "NoSchedule"}
"""The taint of a new Node. Unlike upstream, the controller writes it again with a `timeAdded` if the node is not ready.

Generated names follow from the revision. Without this write, every seed would give other Pod names, and a link whose
script names such a Pod would no longer open.
"""

STALE = ("NodeStatusUnknown", "Kubelet stopped posting node status.")
NEVER = ("NodeStatusNeverUpdated", "Kubelet never posted node status.")
REGISTERED = "Node {name} event: Registered Node {name} in Controller"
REMOVING = "Node {name} event: Removing Node {name} from Controller"
NOW_NOT_READY = "Node {name} status is now: NodeNotReady"
POD_NOT_READY = "Node is not ready"


class ZoneState(StrEnum):
    """The health of a zone, which determines how fast the controller evicts Pods from its nodes."""

    NORMAL = "Normal"
    PARTIAL = "PartialDisruption"
    FULL = "FullDisruption"


class Taint(NamedTuple):
    """The key and effect of a taint that the node lifecycle controller manages. These taints have no value."""

    key: str
    effect: str

    def to_json(self, now: float) -> Obj:
        """Return the entry of `spec.taints` for a taint that is added now."""
        return {"key": self.key, "effect": self.effect, "timeAdded": timestamp(now)}


class NodeLifecycleController(Reconciler):
    """Monitors the heartbeats of each node, and updates its conditions and taints.

    The heartbeat times are kept in memory, so a restart gives every node a new grace period.
    """

    name = "node"
    user = service_account("kube-system", "node-controller")

    def start(self) -> None:
        """Watch Nodes and their heartbeat Leases, and index Pods by node."""
        self.last_heartbeat: dict[str, float] = {}  # node → virtual time
        self.zones: dict[str, dict[str, bool]] = {}  # zone → node → whether it is ready
        self.slots: dict[str, float] = {}  # zone → when the next node of it may be tainted NoExecute
        self.all_disrupted = True  # whether no zone has a ready node
        self.pods = self.informers("pods", assigned_node=by_node)
        self.leases = self.watch(LEASES, self.on_lease)
        self.nodes = self.watch("nodes", self.on_node)

    def on_lease(self, event: WatchEvent) -> None:
        """Record a heartbeat when the `renewTime` of a node's Lease changes. The node's timer reads it when it fires."""
        if event.key.namespace != NODE_LEASES or event.type == "DELETED":
            return
        renewed = event.object["spec"].get("renewTime")
        if event.old is None or event.old["spec"].get("renewTime") != renewed:
            self.last_heartbeat[event.key.name] = event.time or self._initial_heartbeat(renewed)

    def _initial_heartbeat(self, renew_time: str | None) -> float:
        """Return the heartbeat time to assume for a Lease from the informer's initial list.

        After a restart, this is now. When the simulation resumes in another process, it is the Lease's renewal time,
        but no earlier than when this controller manager became the leader.
        """
        if not renew_time or not self._is_resuming:
            return self.now
        own = self.leases.get(LEADER_NAMESPACE, ControllerManagerLease.lease_name)
        acquired = (own["spec"].get("acquireTime") if own else None) or renew_time
        return min(self.now, max(parse_timestamp(renew_time), parse_timestamp(acquired)))

    @property
    def _is_resuming(self) -> bool:
        """Whether the controller is rebuilding its state in another worker process, which is not a simulated restart."""
        return self.context.is_driven and self.phase is Phase.DECLARING

    def on_node(self, event: WatchEvent) -> None:
        """Update the health of the node's zone, and enqueue the node. A new `lastHeartbeatTime` counts as a heartbeat."""
        name, node, old = event.key.name, event.object, event.old
        if event.type == "DELETED":
            self.last_heartbeat.pop(name, None)
            for nodes in self.zones.values():
                nodes.pop(name, None)
            self._handle_disruption()
            self.events.normal(node, "RemovingNode", REMOVING.format(name=name))
            return
        if event.type == "ADDED":
            if not self._is_resuming:
                self.events.normal(node, "RegisteredNode", REGISTERED.format(name=name))
            if not self._is_resuming or name not in self.last_heartbeat:
                self.last_heartbeat[name] = event.time or self.now
        elif old is not None and _heartbeat(old) != _heartbeat(node):
            self.last_heartbeat[name] = event.time or self.now
        if old is not None and zone_of(old) != zone_of(node):
            self.zones.get(zone_of(old), {}).pop(name, None)
        ready = readiness(node) == "True"
        if old is not None and readiness(old) == "True" and not ready:
            self.events.normal(node, "NodeNotReady", NOW_NOT_READY.format(name=name))
        self.zones.setdefault(zone_of(node), {})[name] = ready
        self.enqueue(event.key, event.revision)
        self._handle_disruption()

    def _handle_disruption(self) -> None:
        """Stop evictions when no node is ready any longer, and restart all grace periods when one is ready again.

        If all nodes fail together, the likelier cause is that the control plane cannot reach them.
        """
        all_disrupted = not any(any(nodes.values()) for nodes in self.zones.values())
        if all_disrupted != self.all_disrupted and self.phase is Phase.RUNNING:
            for name in self.last_heartbeat:
                if all_disrupted:
                    self.enqueue(name)
                else:
                    self.last_heartbeat[name] = max(self.last_heartbeat[name], self.now)
        self.all_disrupted = all_disrupted

    async def reconcile(self, key: str) -> Result | None:
        """Mark a node as Unknown if its heartbeat is overdue, and update its taints and the readiness of its Pods."""
        node: Obj | None = self.nodes.get("", key)
        if node is None:
            return None
        grace = GRACE if condition(node, "Ready") else STARTUP_GRACE
        left = self.last_heartbeat.setdefault(key, self.now) + grace - self.now
        if left <= 0 and readiness(node) != "Unknown":
            node = await self.client.update_status("nodes", with_unknown_conditions(node, self.now))
            self.zones.setdefault(zone_of(node), {})[key] = False
            self._handle_disruption()
        wait = await self._sync_taints(node)
        if readiness(node) in ("False", "Unknown"):
            await self._mark_pods_not_ready(node)
        waits = [wait] if wait else []
        if left > 0:
            waits.append(left)
        return again(min(waits)) if waits else None

    # Taints.

    async def _sync_taints(self, node: Obj) -> float:
        """Update the node's taints to match its conditions.

        Return the seconds until a postponed NoExecute taint should be tried again, or 0 if none was postponed.
        """
        current: list[Obj] = (node.get("spec") or {}).get("taints") or []
        desired = desired_taints(node)
        no_execute = next((taint for taint in desired if taint.effect == "NoExecute"), None)
        wait = 0.0
        if no_execute is not None:
            if self.all_disrupted:
                desired.remove(no_execute)
                wait = MONITOR_PERIOD
            elif not any((entry["key"], entry["effect"]) == no_execute for entry in current):
                wait = self._rate_limit(zone_of(node))
                if wait:
                    desired.remove(no_execute)
        kept = [entry for entry in current if not is_managed(entry) or Taint(entry["key"], entry["effect"]) in desired]
        kept = [entry for entry in kept if entry != FROM_ADMISSION]
        existing = {Taint(entry["key"], entry["effect"]) for entry in kept}
        added = [taint.to_json(self.now) for taint in desired if taint not in existing]
        if kept != current or added:
            await self.client.request(taints_patch(node, [*kept, *added]))
        return wait

    def _rate_limit(self, zone: str) -> float:
        """Take a token from the zone's eviction rate limiter and return 0, or return the seconds to wait for one."""
        nodes = self.zones.get(zone, {})
        rate = eviction_rate(zone_state(nodes), len(nodes))
        if not rate:
            return MONITOR_PERIOD
        free_at = self.slots.get(zone, 0.0)
        if self.now < free_at:
            return free_at - self.now
        self.slots[zone] = self.now + 1 / rate
        return 0.0

    # Pods.

    async def _mark_pods_not_ready(self, node: Obj) -> None:
        """Set Ready to False on the Pods of an unhealthy node, except those that became ready after the node failed."""
        pods = pods_to_mark(node, self.pods.by_index("assigned_node", node["metadata"]["name"]))
        writes = list(unreadable.read_each(lambda pod: (pod, not_ready_request(pod, self.now)), pods))
        responses = await self.client.batch([request for _, request in writes]) if writes else ()
        for (pod, _), response in zip(writes, responses, strict=True):
            if isinstance(response, NotFound | Conflict):
                continue
            if isinstance(response, ApiError):
                raise response
            self.events.warning(pod, "NodeNotReady", POD_NOT_READY)


def taints_patch(node: Obj, taints: list[Obj]) -> Request:
    """Build the request that replaces a node's taints. It fails if the node has changed since it was read."""
    meta = node["metadata"]
    patch = {"metadata": {"resourceVersion": meta["resourceVersion"]}, "spec": {"taints": taints or None}}
    return Request("patch", "nodes", "", meta["name"], body=patch, patch_type=PatchType.MERGE)


def pods_to_mark(node: Obj, pods: Iterable[Obj]) -> list[Obj]:
    """Return those Pods of a node that must be marked as not ready. A healthy node has none."""
    found = condition(node, "Ready")
    if found is None or found["status"] not in ("False", "Unknown"):
        return []
    return unreadable.select(lambda pod: _was_ready_before(pod, found), pods)


def _was_ready_before(pod: Obj, node_condition: Obj) -> bool:
    """Return whether a Pod is ready, and its kubelet has not reported that after the node's condition changed."""
    ready = condition(pod, "Ready")
    if is_finished(pod) or ready is None or ready["status"] != "True":
        return False
    return not (node_condition.get("lastTransitionTime") and time_of(ready) > time_of(node_condition))


def zone_of(node: Obj) -> str:
    """Return the node's zone label. Nodes without the label share the zone with the empty name."""
    return labels_of(node).get(ZONE, "")


def zone_state(nodes: dict[str, bool]) -> ZoneState:
    """Classify a zone as normal, partially disrupted or fully disrupted. `nodes` maps each name to its readiness."""
    ready = sum(nodes.values())
    not_ready = len(nodes) - ready
    if not_ready and not ready:
        return ZoneState.FULL
    if not_ready > 2 and not_ready / len(nodes) >= UNHEALTHY_SHARE:
        return ZoneState.PARTIAL
    return ZoneState.NORMAL


def eviction_rate(state: ZoneState, size: int) -> float:
    """Return how many nodes per second can get a NoExecute taint in a zone with this state and number of nodes."""
    if state is ZoneState.PARTIAL:
        return SECONDARY_RATE if size > LARGE_ZONE else 0.0
    return EVICTION_RATE


def desired_taints(node: Obj) -> list[Taint]:
    """Return the taints that a node should have, given its conditions and `spec.unschedulable`."""
    desired = []
    by_readiness = {"False": NOT_READY, "Unknown": UNREACHABLE}.get(readiness(node))
    if by_readiness:
        desired += [Taint(by_readiness, "NoSchedule"), Taint(by_readiness, "NoExecute")]
    for kind, key in PRESSURE.items():
        if is_true(node, kind):
            desired.append(Taint(key, "NoSchedule"))
    if (node.get("spec") or {}).get("unschedulable"):
        desired.append(Taint(UNSCHEDULABLE, "NoSchedule"))
    return desired


def is_managed(taint: Obj) -> bool:
    """Return whether the node lifecycle controller is responsible for adding and removing this taint."""
    if taint["key"] in (NOT_READY, UNREACHABLE):
        return taint["effect"] in ("NoSchedule", "NoExecute")
    return taint["effect"] == "NoSchedule" and (taint["key"] == UNSCHEDULABLE or taint["key"] in PRESSURE.values())


def with_unknown_conditions(node: Obj, now: float) -> Obj:
    """Return a copy of the node in which the conditions that the kubelet reports are Unknown."""
    status = node.get("status") or {}
    conditions = status.get("conditions")
    for kind in KUBELET_CONDITIONS:
        old = condition(node, kind) or {"lastHeartbeatTime": node["metadata"]["creationTimestamp"]}
        if old.get("status") != "Unknown":
            entry = new_condition(kind, "Unknown", timestamp(now), *(STALE if "status" in old else NEVER))
            conditions = with_condition(conditions, old | entry)
    return {**node, "status": status | {"conditions": conditions}}


def _heartbeat(node: Obj) -> str:
    found = condition(node, "Ready")
    return str(found.get("lastHeartbeatTime", "")) if found else ""


def not_ready_request(pod: Obj, now: float) -> Request:
    """Build the status update that sets a Pod's Ready condition to False."""
    unready = (condition(pod, "Ready") or {}) | new_condition("Ready", "False", timestamp(now))
    status = pod["status"] | {"conditions": with_condition(pod["status"]["conditions"], unready)}
    return update_request("pods", {**pod, "status": status}, "status")
