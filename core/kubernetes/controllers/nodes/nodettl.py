"""The TTL controller: tells each kubelet how long it can cache ConfigMaps and Secrets. Owns an annotation.

The annotation `node.alpha.kubernetes.io/ttl` grows with the number of nodes, which limits the load on the API server.
The size ranges overlap, so adding and removing one node does not change the TTL back and forth.

Upstream: `pkg/controller/ttl`. The simulated kubelets read from informers, and ignore the annotation.
"""

from typing import NamedTuple

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.transport import WatchEvent
from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType, service_account

ANNOTATION = "node.alpha.kubernetes.io/ttl"


class TTLBoundary(NamedTuple):
    """A range of cluster sizes, from `fewest` to `most` nodes, and the cache TTL that applies in it."""

    fewest: int
    most: int
    ttl: int  # seconds


STEPS = (
    TTLBoundary(0, 100, 0),
    TTLBoundary(90, 500, 15),
    TTLBoundary(450, 1000, 30),
    TTLBoundary(900, 2000, 60),
    TTLBoundary(1800, 2**31, 300),
)


def next_step(step: int, nodes: int) -> int:
    """Return the index of the TTL boundary for a cluster of `nodes` nodes. Keep the current `step` if it still fits."""
    while nodes > STEPS[step].most:
        step += 1
    while nodes < STEPS[step].fewest:
        step -= 1
    return step


class NodeTTLController(Reconciler):
    """Annotates each Node with the cache TTL for the current size of the cluster."""

    name = "ttl"
    user = service_account("kube-system", "ttl-controller")

    def start(self) -> None:
        """Watch Nodes, starting with the TTL for the smallest clusters."""
        self.step = 0
        self.nodes = self.watch("nodes", self.on_node)

    def on_node(self, event: WatchEvent) -> None:
        """Enqueue a Node that was added or changed, and all Nodes when the size of the cluster calls for another TTL."""
        before, self.step = self.step, next_step(self.step, len(self.nodes.objects))
        if self.step != before:
            for key in self.nodes.objects:
                self.enqueue(key, event.revision)
        if event.type != "DELETED":
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Patch the Node's TTL annotation if it does not match the size of the cluster."""
        node: Obj | None = self.nodes.by_key(key)
        if node is None:
            return None
        ttl = str(STEPS[self.step].ttl)
        if (node["metadata"].get("annotations") or {}).get(ANNOTATION) == ttl:
            return None
        patch = {"metadata": {"annotations": {ANNOTATION: ttl}}}
        await self.client.patch("nodes", "", key, patch, patch_type=PatchType.STRATEGIC)
        return None
