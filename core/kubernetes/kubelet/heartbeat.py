"""The kubelet's heartbeats: it registers its Node, renews its Lease every 10 s, and updates the Node's status.

The Lease is the cheap heartbeat that the node lifecycle controller watches (KEP-589). The status is large, so the
kubelet compares it every 10 s, and writes it only if it has changed or is five minutes old.

Upstream: `pkg/kubelet/kubelet_node_status.go`. Ours renews at multiples of 10 s without jitter, so that the Leases of
all nodes share one transaction.
"""

from typing import ClassVar

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.kubelet.node import (
    BY_NAME,
    CONDITIONS,
    UNDER_PRESSURE,
    by_name,
    disk_driver,
    new_csi_node,
    new_lease,
    new_node,
    node_info,
    node_reference,
    node_status,
    pod_cidr_changed,
    without_cloud,
)
from core.kubernetes.kubelet.starvation import MEMORY, STALLED, delay
from core.kubernetes.runtime import NodeContext
from core.kubernetes.runtime.latencies import PROFILES
from core.kubernetes.runtime.records import KubeletStart
from core.lib.kube.backoff import backoff
from core.lib.kube.errors import AlreadyExists, ApiError, Conflict, NotFound
from core.lib.kube.objects import Obj, condition, is_true
from core.lib.kube.pods import pod_cidr
from core.lib.kube.requests import node_user
from core.lib.kube.resources import LEASES
from core.lib.kube.storage import CSI_NODES, DISK_DRIVER
from core.lib.kube.times import micro_timestamp, parse_timestamp
from core.lib.kube.wellknown import NODE_LEASES

LEASE_EVERY = 10.0  # seconds; a quarter of leaseDurationSeconds
STATUS_EVERY = 300.0  # seconds; nodeStatusReportFrequency
STATUS_TRIES = 5  # nodeStatusUpdateRetry
TIME_TOLERANCE = 1e-3  # seconds; times are written in microseconds
POD_CIDR_WAIT = 1.0
"""Seconds for which a new kubelet waits for its Pod CIDR before it reports NotReady, which would briefly taint the node."""
RETRY, RETRY_MAX = 0.4, 7.0  # seconds; the first and the longest pause while the API server does not answer

MESSAGES = {
    # reason of an Event → its message
    "Starting": "Starting kubelet.",
    "NodeAllocatableEnforced": "Updated Node Allocatable limit across pods",
    "Rebooted": "Node {node} has been rebooted, boot id: {boot}",
}
STATUS_IS_NOW = "Node {node} status is now: {reason}"  # of every other reason
READY_EVENTS = {
    # (whether it was ready, whether it is) → the reason of the Event
    (False, True): "NodeReady",
    (True, False): "NodeNotReady",
}


class NodeHeartbeat(Reconciler):
    """The control loop that registers a kubelet's Node, updates its status and renews its Lease.

    A kubelet that has just started does all this immediately. If another simulator worker only takes it over, it reads
    the times of its last heartbeats from the Node and the Lease, and keeps their schedule.
    """

    name: ClassVar[str] = "heartbeat"
    component = "kubelet"

    def __init__(self, context: NodeContext) -> None:
        self.node = context.node
        self.user = node_user(context.node)
        super().__init__(context)
        self.disk, self.has_cloud = context.disk, context.has_cloud
        self.started, self.announced = self._start_of_process(context.starts)
        self.started = max(self.started, self.disk.settings.joins_at)
        self.reported: float | None = None if self.announced else 0.0  # None: the Node says when
        self.renews_at_once = not self.announced
        self.failures = 0
        self.lease: Obj | None = None
        self.has_csi_node = False
        self.reference = node_reference(self.node)

    def _start_of_process(self, starts: int) -> tuple[float, bool]:
        """Return when this kubelet process started, and whether that start was already recorded.

        The record is on the node's disk, because a move to another simulator worker is not a restart.
        """
        noted = self.disk.note(KubeletStart)
        if noted is not None and noted.starts == starts:
            return noted.at, True
        self.disk.notes.put(KubeletStart(starts, self.now))
        return self.now, False

    def start(self) -> None:
        """Watch the kubelet's own Node, and enqueue the first heartbeat."""
        self.nodes = self.watch("nodes", self._on_node, among=(BY_NAME, self.node), **{BY_NAME: by_name})
        self.enqueue(self.node)

    def _on_node(self, event: WatchEvent) -> None:
        """Enqueue a heartbeat when the Node gets its Pod CIDR, because it can then become Ready."""
        if pod_cidr_changed(event):
            self.enqueue(self.node, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Send one heartbeat: register the Node if it is missing, update its status, and renew its Lease."""
        if self.disk.settings.api_error:
            return None
        state = self.disk.starvation
        if wait := delay(state, self.now, is_stalled=(state.resource, state.stage) == (MEMORY, STALLED)):
            return again(min(wait, LEASE_EVERY))
        if self.now < self.disk.settings.joins_at:
            return again(self.started - self.now)
        ready_at = self.started + PROFILES[self.context.profile].node
        try:
            known = self.nodes.get("", key)
            node, before = (known, known) if known else await self._register()
            if not self.announced:
                self._record_start(before)
            if not self.reported and not pod_cidr(node) and self.now < self.started + POD_CIDR_WAIT:
                return again(self.started + POD_CIDR_WAIT - self.now)
            is_up = self.now >= ready_at  # read before the writes, during which time can pass
            ready = is_up and self.disk.serving and self.disk.has_cni and bool(pod_cidr(node))
            await self._sync_status(node, ready=ready and state.stage != STALLED)
            await self._renew_lease(node)
            await self._ensure_csi_node(node)
        except ApiError as error:
            self.failures += 1
            return again(backoff(RETRY, RETRY_MAX, self.failures), error.message)
        self.failures = 0
        if not is_up:
            return again(max(0.0, ready_at - self.now))
        return again(LEASE_EVERY - self.now % LEASE_EVERY)

    async def _register(self) -> tuple[Obj, Obj]:
        """Create the Node unless it exists. Return it and its previous state, which is empty for a new Node.

        A deleted Node is registered again at the next heartbeat, whereas a real kubelet needs a restart.
        """
        new = new_node(self.node, self.disk, self.now)
        try:
            return await self.client.create("nodes", new if self.has_cloud else without_cloud(new)), {}
        except AlreadyExists:
            node = await self.client.get("nodes", "", self.node)
            return node, node

    async def _ensure_csi_node(self, node: Obj) -> None:
        """Create the node's CSINode, or add the cloud's disk driver to it, once after each start."""
        if self.has_csi_node:
            return
        try:
            known = await self.client.get(CSI_NODES, "", self.node)
        except NotFound:
            await self.client.create(CSI_NODES, new_csi_node(node, has_disks=self.has_cloud))
        else:
            drivers = known["spec"].get("drivers") or []
            if self.has_cloud and all(each["name"] != DISK_DRIVER for each in drivers):
                spec = {**known["spec"], "drivers": [*drivers, disk_driver(self.node)]}
                await self.client.update(CSI_NODES, {**known, "spec": spec})
        self.has_csi_node = True

    def _record_start(self, known: Obj) -> None:
        """Record the kubelet's startup Events, including Rebooted if the Node `known` has another boot ID."""
        self.announced = True
        self._record_event("Starting")
        for notice in self.disk.settings.notices:
            self.events.warning(self.reference, "NotSimulated", notice)
        boot = node_info(self.node, self.disk.boot)["bootID"]
        before = ((known.get("status") or {}).get("nodeInfo") or {}).get("bootID")
        if not before:
            for reason in (*(reason for *_, reason in CONDITIONS), "NodeAllocatableEnforced"):
                self._record_event(reason)
        elif before != boot:
            self._record_event("Rebooted", boot=boot)

    def _record_event(self, reason: str, **fields: str) -> None:
        """Record an Event about the Node. `fields` fill the message template of `reason`."""
        emit = self.events.warning if reason == "Rebooted" else self.events.normal
        message = MESSAGES.get(reason, STATUS_IS_NOW).format(node=self.node, reason=reason, **fields)
        emit(self.reference, reason, message)

    async def _sync_status(self, node: Obj, *, ready: bool) -> None:
        """Update the Node's status if necessary, and retry immediately after a conflict.

        Waiting for the next heartbeat would leave a new node NotReady for up to ten seconds.
        """
        for _ in range(STATUS_TRIES - 1):
            try:
                return await self._try_update_status(node, ready=ready)
            except Conflict:
                node = await self.client.get("nodes", "", self.node)
        return await self._try_update_status(node, ready=ready)

    async def _try_update_status(self, node: Obj, *, ready: bool) -> None:
        """Write the Node's status if it has changed or is due, with an Event for each transition. Raises Conflict."""
        old = node.get("status") or {}
        current = node_status(self.node, self.disk, old, self.now, ready=ready)
        new = {**{name: value for name, value in old.items() if name != "images"}, **current}
        if self.reported is None:
            beat = (condition(node, "Ready") or {}).get("lastHeartbeatTime")
            self.reported = parse_timestamp(beat) if beat else 0.0
        due = self.now - self.reported >= STATUS_EVERY
        if not due and _without_heartbeats(old) == _without_heartbeats(new):
            return
        await self.client.update_status("nodes", {**node, "status": new})
        self.reported = self.now
        if reason := READY_EVENTS.get((is_true(node, "Ready"), ready)):
            self._record_event(reason)
        for kind, _, _, relief in CONDITIONS:
            if (now := is_true({"status": new}, kind)) != is_true(node, kind):
                self._record_event(UNDER_PRESSURE[kind][-1] if now else relief)

    async def _renew_lease(self, node: Obj) -> None:
        """Create or renew the node's Lease, once in each ten-second interval."""
        stamp = micro_timestamp(self.now)
        if self.lease is None:
            try:
                self.lease = await self.client.get(LEASES, NODE_LEASES, self.node)
            except NotFound:
                self.lease = await self.client.create(LEASES, new_lease(node, stamp))
        if not self.renews_at_once and self._is_renewed(self.lease):
            return
        fresh = {**self.lease, "spec": {**(self.lease.get("spec") or {}), "renewTime": stamp}}
        try:
            if (self.lease.get("spec") or {}).get("renewTime") != stamp:
                self.lease = await self.client.update(LEASES, fresh)
        except Conflict, NotFound:
            self.lease = None  # another client changed or deleted it: the retry reads or creates it
            raise
        self.renews_at_once = False

    def _is_renewed(self, lease: Obj) -> bool:
        """Return whether the Lease was already renewed in the current ten-second interval."""
        renewed = (lease.get("spec") or {}).get("renewTime")
        return renewed is not None and self.now - parse_timestamp(renewed) < self.now % LEASE_EVERY + TIME_TOLERANCE


def _without_heartbeats(status: Obj) -> Obj:
    conditions = [
        {name: value for name, value in each.items() if name != "lastHeartbeatTime"}
        for each in status.get("conditions", ())
    ]
    return {**status, "conditions": conditions}
