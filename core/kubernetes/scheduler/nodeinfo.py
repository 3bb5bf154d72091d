"""The scheduler's summary of a node: its labels, its taints and the total requests of its Pods.

The totals are updated incrementally, so a scheduling cycle never sums a node's Pods.
"""

from typing import Any

from core.kubernetes.scheduler.podinfo import PodInfo
from core.kubernetes.scheduler.resources import CPU, EPHEMERAL, MEMORY, PODS, Amounts
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.pods import ANY_ADDRESS
from core.lib.kube.quantities import counts
from core.lib.kube.taints import PREFER_NO_SCHEDULE
from core.lib.kube.wellknown import REGION, ZONE


class NodeInfo:
    """A node, with the resources, host ports and claims that its Pods use. `node` is None if only Pods are known."""

    __slots__ = (
        "allocatable",
        "claims",
        "hard_taints",
        "images",
        "labels",
        "name",
        "node",
        "pods",
        "pods_max",
        "ports",
        "requested",
        "scored_cpu",
        "scored_memory",
        "soft_taints",
        "unschedulable",
        "zone",
    )

    def __init__(self, name: str) -> None:
        self.name = name
        self.node: Obj | None = None
        self.labels: dict[str, str] = {}
        self.zone = ""
        self.unschedulable = False
        self.hard_taints: tuple[dict[str, Any], ...] = ()
        self.soft_taints: tuple[dict[str, Any], ...] = ()
        self.allocatable: Amounts = {}
        self.pods_max = 0
        self.images: dict[str, int] = {}
        self.pods: dict[str, PodInfo] = {}
        self.requested: Amounts = {CPU: 0, MEMORY: 0, EPHEMERAL: 0}
        self.scored_cpu = 0
        self.scored_memory = 0
        self.ports: dict[tuple[str, int], dict[str, int]] = {}
        self.claims: dict[str, int] = {}  # `namespace/name` → how many pods here use it

    def set_node(self, node: Obj) -> None:
        """Store a Node, and extract the labels, taints, allocatable resources and images that plugins read."""
        spec, status = node.get("spec") or {}, node.get("status") or {}
        self.node = node
        self.labels = labels_of(node)
        region, zone = self.labels.get(REGION, ""), self.labels.get(ZONE, "")
        self.zone = f"{region}:{zone}" if region or zone else ""
        self.unschedulable = bool(spec.get("unschedulable"))
        taints = spec.get("taints") or ()
        self.hard_taints = tuple(taint for taint in taints if taint["effect"] != PREFER_NO_SCHEDULE)
        self.soft_taints = tuple(taint for taint in taints if taint["effect"] == PREFER_NO_SCHEDULE)
        self.allocatable = counts(status.get("allocatable") or status.get("capacity"))
        self.pods_max = self.allocatable.get(PODS, 0)
        self.images = {
            name: image.get("sizeBytes", 0) for image in status.get("images") or () for name in image.get("names") or ()
        }

    def add(self, pod: PodInfo) -> None:
        """Add a Pod's requests, host ports and claims to the node's totals."""
        self.pods[pod.uid] = pod
        self.count(pod, 1)

    def remove(self, pod: PodInfo) -> None:
        """Subtract a Pod's requests, host ports and claims from the node's totals."""
        del self.pods[pod.uid]
        self.count(pod, -1)

    def has_conflict(self, address: str, protocol: str, port: int) -> bool:
        """Return whether a host port is in use on the node. 0.0.0.0 conflicts with every address."""
        taken = self.ports.get((protocol, port))
        return taken is not None and (address == ANY_ADDRESS or address in taken or ANY_ADDRESS in taken)

    def count(self, pod: PodInfo, sign: int) -> None:
        """Add a Pod to the totals, or subtract it if `sign` is -1. `pods` does not change."""
        requested, demand = self.requested, pod.demand
        for name, value in demand.amounts.items():
            requested[name] = requested.get(name, 0) + sign * value
        self.scored_cpu += sign * demand.scored_cpu
        self.scored_memory += sign * demand.scored_memory
        for claim in pod.claims:
            self.claims[claim] = self.claims.get(claim, 0) + sign
            if not self.claims[claim]:
                del self.claims[claim]
        for address, protocol, port in pod.host_ports:
            taken = self.ports.setdefault((protocol, port), {})
            taken[address] = taken.get(address, 0) + sign
            if not taken[address]:
                del taken[address]
            if not taken:
                del self.ports[protocol, port]

    def __repr__(self) -> str:
        return f"NodeInfo({self.name}, {len(self.pods)} pods)"
