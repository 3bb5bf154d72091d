"""The kubelet's word about its node: registration, the Lease every 10 s, the status every 5 minutes and when it changed.

One key, the node's name. The Lease is the cheap sign of life that the node controller watches (KEP-589); the status is
large, so it is compared every ten seconds and written only when something but its heartbeat times is new, or five minutes
have passed. Simplified: renewals fall on full tens of seconds of virtual time without jitter, so that the Leases of all
nodes are one transaction, and an idle cluster idles.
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
    pod_cidr,
    pod_cidr_changed,
    without_cloud,
)
from core.kubernetes.runtime import NodeContext
from core.kubernetes.runtime.latencies import PROFILES
from core.kubernetes.runtime.records import KubeletStart
from core.lib.kube.backoff import backoff
from core.lib.kube.errors import AlreadyExists, ApiError, Conflict, NotFound
from core.lib.kube.objects import Obj, condition, is_true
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
"""Seconds for which a new kubelet waits for its pods' addresses before it complains that it has none: they are given at
once, and a node that was not ready for a moment would be tainted, and the taints taken off again."""
RETRY, RETRY_MAX = 0.4, 7.0  # seconds; the first and the longest pause while the API server does not answer

MESSAGES = {
    # reason of an Event → what it says
    "Starting": "Starting kubelet.",
    "NodeAllocatableEnforced": "Updated Node Allocatable limit across pods",
    "Rebooted": "Node {node} has been rebooted, boot id: {boot}",
}
STATUS_IS_NOW = "Node {node} status is now: {reason}"  # of every other reason
READY_EVENTS = {
    # (whether it was ready, whether it is) → what is said of it
    (False, True): "NodeReady",
    (True, False): "NodeNotReady",
}


class NodeHeartbeat(Reconciler):
    """Keeps its own Node and Lease. Memory that may be lost: the lease as last answered, when the status was last sent.

    A start of the kubelet reports and renews at once. Driven on by another of our processes it has not started: it finds in
    the Node and the Lease when it last did, and waits for the next time.
    """

    name: ClassVar[str] = "heartbeat"
    component = "kubelet"

    def __init__(self, context: NodeContext) -> None:
        self.node = context.node
        self.user = node_user(context.node)
        super().__init__(context)
        self.disk, self.has_cloud = context.disk, context.has_cloud
        self.started, self.announced = self._start_of_process(context.starts)
        self.reported: float | None = None if self.announced else 0.0  # None: the Node says when
        self.renews_at_once = not self.announced
        self.failures = 0
        self.lease: Obj | None = None
        self.has_csi_node = False
        self.reference = node_reference(self.node)

    def _start_of_process(self, starts: int) -> tuple[float, bool]:
        """When this start of the kubelet was, and whether it was told of: on the disk, since the simulated process does
        not start again when another of our processes goes on driving it."""
        noted = self.disk.note(KubeletStart)
        if noted is not None and noted.starts == starts:
            return noted.at, True
        self.disk.notes.put(KubeletStart(starts, self.now))
        return self.now, False

    def start(self) -> None:
        """Only its own Node matters, and that is looked at when it is time to report, or when it got addresses for pods."""
        self.nodes = self.watch("nodes", self._on_node, among=(BY_NAME, self.node), **{BY_NAME: by_name})
        self.enqueue(self.node)

    def _on_node(self, event: WatchEvent) -> None:
        """With them the network can be set up, and the node is ready."""
        if pod_cidr_changed(event):
            self.enqueue(self.node, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Register the Node if there is none, report its conditions, and renew the Lease by which others know it lives."""
        if self.disk.settings.api_error:
            return None
        ready_at = self.started + PROFILES[self.context.profile].node
        try:
            known = self.nodes.get("", key)
            node, before = (known, known) if known else await self._register()
            if not self.announced:
                self._record_start(before)
            if not self.reported and not pod_cidr(node) and self.now < self.started + POD_CIDR_WAIT:
                return again(self.started + POD_CIDR_WAIT - self.now)
            is_up = self.now >= ready_at  # as told; when the writes have been answered it may be later than that
            await self._sync_status(
                node, ready=is_up and self.disk.serving and self.disk.has_cni and bool(pod_cidr(node))
            )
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
        """Create the Node; that, and what it was before: nothing, if it is new. As in life this happens at the kubelet's
        start; a Node deleted later comes back with the next heartbeat here, where a real kubelet waits for its restart."""
        new = new_node(self.node, self.disk, self.now)
        try:
            return await self.client.create("nodes", new if self.has_cloud else without_cloud(new)), {}
        except AlreadyExists:
            node = await self.client.get("nodes", "", self.node)
            return node, node

    async def _ensure_csi_node(self, node: Obj) -> None:
        """Say at each start which storage drivers the node has: that of the cloud's disks, and what others registered."""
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
        """Say that the kubelet starts; what it found on a new node, or that the node was rebooted since it was `known`."""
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
        """An Event about the node."""
        emit = self.events.warning if reason == "Rebooted" else self.events.normal
        emit(
            self.reference, reason, MESSAGES.get(reason, STATUS_IS_NOW).format(node=self.node, reason=reason, **fields)
        )

    async def _sync_status(self, node: Obj, *, ready: bool) -> None:
        """Tell the status if it is news. Somebody else's write in between (a taint, a label) is read, and the news told
        again at once: waiting for the next heartbeat would leave a new node NotReady for up to ten seconds."""
        for _ in range(STATUS_TRIES - 1):
            try:
                return await self._try_update_status(node, ready=ready)
            except Conflict:
                node = await self.client.get("nodes", "", self.node)
        return await self._try_update_status(node, ready=ready)

    async def _try_update_status(self, node: Obj, *, ready: bool) -> None:
        """Write the status if it is due, or says something new. Raises Conflict."""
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
        """Renew the Lease, once in each ten seconds."""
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
        except (Conflict, NotFound):
            self.lease = None  # somebody changed or deleted it: the retry reads or creates it
            raise
        self.renews_at_once = False

    def _is_renewed(self, lease: Obj) -> bool:
        """Whether it was renewed since the last full ten seconds."""
        renewed = (lease.get("spec") or {}).get("renewTime")
        return renewed is not None and self.now - parse_timestamp(renewed) < self.now % LEASE_EVERY + TIME_TOLERANCE


def _without_heartbeats(status: Obj) -> Obj:
    conditions = [
        {name: value for name, value in each.items() if name != "lastHeartbeatTime"}
        for each in status.get("conditions", ())
    ]
    return {**status, "conditions": conditions}
