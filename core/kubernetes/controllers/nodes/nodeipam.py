"""The node IPAM controller: assigns each node an IP address range for its Pods. Owns `spec.podCIDR` of Nodes.

Watches Nodes. Desired: every Node has a range of 256 addresses of its own; actual: its spec. A kubelet whose node has none
cannot set its network up, and says that it is not ready. Behaves like the real one's
`pkg/controller/nodeipam/ipam/range_allocator.go`.

Simplified: the lowest free range is given, where the real one goes on from the last; so a Node that is deleted and registers
anew finds its pods' addresses in its range.
"""

from itertools import chain

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.objects import Obj
from core.lib.kube.requests import service_account
from core.lib.language import noted

RANGES = 1 << 15  # of a /24 each in the pods' network, 10.128.0.0/9 (--cluster-cidr), counted from 10.244.0.0 and round
FIRST = 1  # number 0 is for a control plane's node, as kubeadm leaves it
RETRY = 10.0  # seconds until it is looked again for a free range
NONE_LEFT = ("CIDRNotAvailable", "Node {name} status is now: CIDRNotAvailable")


class NodeIPAMController(Reconciler):
    """One key a Node. Memory that may be lost: the ranges that are being given, and below which number all are taken."""

    name = "node-ipam"
    user = service_account("kube-system", "node-controller")

    def start(self) -> None:
        """Only Nodes without a range matter, and those that leave one behind."""
        self.reserved: set[str] = set()
        self.lowest = FIRST
        self.nodes = self.watch("nodes", self.on_node, pod_range=by_pod_cidr)

    def on_node(self, event: WatchEvent) -> None:
        """What is given is never taken away while the Node is there."""
        if event.type == "DELETED":
            self.lowest = FIRST
        elif not by_pod_cidr(event.object):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Give it the lowest range that nobody has."""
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
        for number in chain(range(self.lowest, RANGES), range(FIRST)):
            cidr = pod_range(number)
            if not self.nodes.by_index("pod_range", cidr) and cidr not in self.reserved:
                self.lowest = number
                return cidr
        return ""


def by_pod_cidr(node: Obj) -> list[str]:
    """Index function: the Node's range, if it has one."""
    cidr = (node.get("spec") or {}).get("podCIDR")
    return [cidr] if cidr else []


def pod_range(number: int) -> str:
    """10.244.1.0/24 for 1."""
    return f"10.{128 + (116 + (number >> 8)) % 128}.{number & 255}.0/24"
