"""The node IPAM controller: assigns each node an IP address range for its Pods. Owns `spec.podCIDR` of Nodes.

Each Node gets its own range. Until then, its kubelet cannot set up the Pod network, and reports that it is not
ready.

Upstream: `pkg/controller/nodeipam/ipam/range_allocator.go`, which continues after the last allocated range. This
controller allocates the lowest free range, so a Node that is deleted and registers again usually gets back the range of
its running Pods.
"""

from itertools import chain

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.objects import Obj
from core.lib.kube.pods import pod_cidr
from core.lib.kube.requests import service_account
from core.lib.language import noted

RANGES = 1 << 15  # the /24 ranges in 10.128.0.0/9 (--cluster-cidr); numbers start at 10.244.0.0 and wrap around
FIRST = 1  # number 0 is for a control plane's node, as kubeadm leaves it
RETRY = 10.0  # seconds between attempts to find a free range
NONE_LEFT = ("CIDRNotAvailable", "Node {name} status is now: CIDRNotAvailable")


class NodeIPAMController(Reconciler):
    """Allocates a Pod CIDR to each Node that has none."""

    name = "node-ipam"
    user = service_account("kube-system", "node-controller")

    def start(self) -> None:
        """Watch Nodes, and index them by Pod CIDR."""
        self.reserved: set[str] = set()
        self.lowest = FIRST
        self.nodes = self.watch("nodes", self.on_node, pod_range=by_pod_cidr)

    def on_node(self, event: WatchEvent) -> None:
        """Enqueue a Node that has no Pod CIDR. When a Node is deleted, make its range available again."""
        if event.type == "DELETED":
            self.lowest = FIRST
        elif not by_pod_cidr(event.object):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Assign the lowest free Pod CIDR to the Node, or retry later if none is free."""
        node: Obj | None = self.nodes.by_key(key)
        if node is None or by_pod_cidr(node):
            return None
        cidr = self._next_free_cidr()
        if not cidr:
            reason, text = NONE_LEFT
            self.events.normal(node, reason, text.format(name=key))
            return again(RETRY, noted("no Pod CIDR is available"))
        self.reserved.add(cidr)
        try:
            await self.client.patch("nodes", "", key, {"spec": {"podCIDR": cidr, "podCIDRs": [cidr]}})
        finally:
            self.reserved.discard(cidr)
        return Result(note=noted("assigned the Pod CIDR {found}", found=cidr))

    def _next_free_cidr(self) -> str:
        options = self.context.options
        count = options.range_count if options.limits_addresses else RANGES
        for number in chain(range(self.lowest, count), range(FIRST)):
            cidr = options.node_range(number) if options.limits_addresses else pod_range(number)
            if not self.nodes.by_index("pod_range", cidr) and cidr not in self.reserved:
                self.lowest = number
                return cidr
        return ""


def by_pod_cidr(node: Obj) -> list[str]:
    """Index function: return the Node's Pod CIDR, if it has one. An IPv4 range is in its canonical form."""
    cidr = pod_cidr(node) or (node.get("spec") or {}).get("podCIDR")
    return [cidr] if cidr else []


def pod_range(number: int) -> str:
    """Return the Pod CIDR with the given number. For example, number 1 is `10.244.1.0/24`."""
    return f"10.{128 + (116 + (number >> 8)) % 128}.{number & 255}.0/24"
