"""The node lifecycle controller: detects nodes that stop sending heartbeats, marks them as not ready and taints them.
Owns node conditions and taints.

Watches Nodes, their Leases and pods. Desired: a node's conditions and taints tell whether its kubelet is alive and well;
actual: when its Lease or its status was last renewed. Silent for GRACE seconds (longer before its first word), its
conditions become Unknown, its pods not ready, so that no Service sends traffic to them, and it is tainted `unreachable`:
NoSchedule at once, NoExecute at most one node every ten seconds in a zone. The taint eviction controller does the rest.
When most of a zone is silent the fault is rather in the network than in the nodes, so the rate drops, and if no node at all
is heard nobody is evicted. Behaves like the real one's `pkg/controller/nodelifecycle/node_lifecycle_controller.go`.

A node counts as heard when its Lease is committed. A controller manager that starts, or becomes the leader, gives every node
a full grace period. When another worker only takes over driving it, the Leases tell when each node was heard. The real
controller checks all nodes every 5 s; here a timer fires when a node's grace period ends.
"""

from enum import StrEnum
from typing import NamedTuple

from core.kubernetes.client import Phase, Reconciler, Result, again
from core.kubernetes.client.calls import update_request
from core.kubernetes.client.leaderelection import NAMESPACE as LEADER_NAMESPACE
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.controllers.cluster.leaderelection import ControllerManagerLease
from core.kubernetes.controllers.pods.podstate import by_node
from core.lib.kube.conditions import new_condition, with_condition
from core.lib.kube.errors import ApiError, Conflict, NotFound
from core.lib.kube.nodes import readiness
from core.lib.kube.objects import Obj, condition, is_true, labels_of
from core.lib.kube.pods import is_finished
from core.lib.kube.requests import Request, service_account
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
from core.lib.kube.times import parse_timestamp, timestamp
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

STALE = ("NodeStatusUnknown", "Kubelet stopped posting node status.")
NEVER = ("NodeStatusNeverUpdated", "Kubelet never posted node status.")
REGISTERED = "Node {name} event: Registered Node {name} in Controller"
REMOVING = "Node {name} event: Removing Node {name} from Controller"
NOW_NOT_READY = "Node {name} status is now: NodeNotReady"
POD_NOT_READY = "Node is not ready"


class ZoneState(StrEnum):
    """How a zone's nodes are, as the real one judges it."""

    NORMAL = "Normal"
    PARTIAL = "PartialDisruption"
    FULL = "FullDisruption"


class Taint(NamedTuple):
    """A taint of this controller's own, which have no values."""

    key: str
    effect: str


class NodeLifecycleController(Reconciler):
    """One key a node. Memory that may be lost: when each was heard of last; a start is a new grace for all."""

    name = "node"
    user = service_account("kube-system", "node-controller")

    def start(self) -> None:
        """Leases tell of life: they are renewed every ten seconds, the Node is written only when it changes."""
        self.last_heartbeat: dict[str, float] = {}  # node → virtual time
        self.zones: dict[str, dict[str, bool]] = {}  # zone → node → whether it is ready
        self.slots: dict[str, float] = {}  # zone → when the next node of it may be tainted NoExecute
        self.all_disrupted = True  # whether no zone has a ready node
        self.pods = self.informers("pods", assigned_node=by_node)
        self.leases = self.watch(LEASES, self.on_lease)
        self.nodes = self.watch("nodes", self.on_node)

    def on_lease(self, event: WatchEvent) -> None:
        """Record a heartbeat. A resync or a new label is none. The node's timer finds the new time when it fires."""
        if event.key.namespace != NODE_LEASES or event.type == "DELETED":
            return
        renewed = event.object["spec"].get("renewTime")
        if event.old is None or event.old["spec"].get("renewTime") != renewed:
            self.last_heartbeat[event.key.name] = event.time or self._initial_heartbeat(renewed)

    def _initial_heartbeat(self, renew_time: str | None) -> float:
        """When a Lease from the initial list counts as heard: never before this controller manager became the leader."""
        if not renew_time or not self._is_resuming:
            return self.now
        own = self.leases.get(LEADER_NAMESPACE, ControllerManagerLease.lease_name)
        acquired = (own["spec"].get("acquireTime") if own else None) or renew_time
        return min(self.now, max(parse_timestamp(renew_time), parse_timestamp(acquired)))

    @property
    def _is_resuming(self) -> bool:
        """Whether this is no start: another of our processes drives the controller on, and is told what is there."""
        return self.context.is_driven and self.phase is Phase.DECLARING

    def on_node(self, event: WatchEvent) -> None:
        """A heartbeat of the old kind counts as well: a status that was written anew."""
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
        """When no node is ready, the likelier cause is that the control plane cannot hear them. So every node loses its
        NoExecute taint when that begins, and gets a new grace period when it ends."""
        all_disrupted = not any(any(nodes.values()) for nodes in self.zones.values())
        if all_disrupted != self.all_disrupted and self.phase is Phase.RUNNING:
            for name in self.last_heartbeat:
                if all_disrupted:
                    self.enqueue(name)
                else:
                    self.last_heartbeat[name] = max(self.last_heartbeat[name], self.now)
        self.all_disrupted = all_disrupted

    async def reconcile(self, key: str) -> Result | None:
        """Declare a silent node Unknown, taint it by its conditions, and tell its pods that they are not ready."""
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
        """Bring the taints in line with the conditions; seconds until the NoExecute one may be put on, 0: no wait."""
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
        existing = {Taint(entry["key"], entry["effect"]) for entry in kept}
        added = [
            {"key": taint.key, "effect": taint.effect, "timeAdded": timestamp(self.now)}
            for taint in desired
            if taint not in existing
        ]
        if kept != current or added:
            patch = {
                "metadata": {"resourceVersion": node["metadata"]["resourceVersion"]},
                "spec": {"taints": [*kept, *added] or None},
            }
            await self.client.patch("nodes", "", node["metadata"]["name"], patch)
        return wait

    def _rate_limit(self, zone: str) -> float:
        """Take the zone's next turn if it has come (0), or tell how long it is until then."""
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
        """Pods that were ready when the node was last well are not ready now; the kubelet cannot say so itself."""
        found = condition(node, "Ready")
        assert found is not None
        requests: list[Request] = []
        marked: list[Obj] = []
        for pod in self.pods.by_index("assigned_node", node["metadata"]["name"]):
            ready = condition(pod, "Ready")
            if is_finished(pod) or ready is None or ready["status"] != "True":
                continue
            if ready.get("lastTransitionTime", "") > found["lastTransitionTime"]:
                continue  # said by the kubelet since: it lives, though the node is not well
            marked.append(pod)
            requests.append(update_request("pods", _unready(pod, self.now), "status"))
        for pod, response in zip(marked, await self.client.batch(requests) if requests else (), strict=True):
            if isinstance(response, NotFound | Conflict):
                continue
            if isinstance(response, ApiError):
                raise response
            self.events.warning(pod, "NodeNotReady", POD_NOT_READY)


def zone_of(node: Obj) -> str:
    """'' for nodes without the label, which are a zone together."""
    return labels_of(node).get(ZONE, "")


def zone_state(nodes: dict[str, bool]) -> ZoneState:
    """`nodes`: whether each is ready. When most are silent, the network is a likelier cause than they are."""
    ready = sum(nodes.values())
    not_ready = len(nodes) - ready
    if not_ready and not ready:
        return ZoneState.FULL
    if not_ready > 2 and not_ready / len(nodes) >= UNHEALTHY_SHARE:
        return ZoneState.PARTIAL
    return ZoneState.NORMAL


def eviction_rate(state: ZoneState, size: int) -> float:
    """Nodes a second. In a small zone that is mostly unhealthy nobody is evicted at all."""
    if state is ZoneState.PARTIAL:
        return SECONDARY_RATE if size > LARGE_ZONE else 0.0
    return EVICTION_RATE


def desired_taints(node: Obj) -> list[Taint]:
    """The taints that a node's conditions and its spec ask for."""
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
    """Whether this controller puts it on and takes it off."""
    if taint["key"] in (NOT_READY, UNREACHABLE):
        return taint["effect"] in ("NoSchedule", "NoExecute")
    return taint["effect"] == "NoSchedule" and (taint["key"] == UNSCHEDULABLE or taint["key"] in PRESSURE.values())


def with_unknown_conditions(node: Obj, now: float) -> Obj:
    """The node with every condition that its kubelet answers for Unknown."""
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


def _unready(pod: Obj, now: float) -> Obj:
    unready = (condition(pod, "Ready") or {}) | new_condition("Ready", "False", timestamp(now))
    return {**pod, "status": pod["status"] | {"conditions": with_condition(pod["status"]["conditions"], unready)}}
