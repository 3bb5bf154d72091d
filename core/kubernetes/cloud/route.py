"""The route controller: configures cloud routes so that traffic for a Pod reaches its node. Owns the condition
NetworkUnavailable.

When a Node has a Pod CIDR, the controller sets NetworkUnavailable to False.

Upstream: `k8s.io/cloud-provider/controllers/route`. The simulated cloud has no route table: creating a route succeeds
immediately, and the condition is its only record.
"""

from core.kubernetes.client import Reconciler, Result
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.cloud.machines import is_cloud_node
from core.lib.kube.conditions import new_condition
from core.lib.kube.objects import Obj, condition
from core.lib.kube.requests import PatchType, service_account
from core.lib.kube.times import timestamp
from core.lib.language import noted

KIND = "NetworkUnavailable"
CREATED = ("RouteCreated", "RouteController created a route")


class RouteController(Reconciler):
    """Marks the network of each Node as available once the Node has a Pod CIDR to route to."""

    name = "route"
    component = "route_controller"
    user = service_account("kube-system", "route-controller")

    def start(self) -> None:
        """Watch Nodes."""
        self.nodes = self.watch("nodes", self.on_node)

    def on_node(self, event: WatchEvent) -> None:
        """Enqueue a Node that has a Pod CIDR but no route yet."""
        if event.type != "DELETED" and needs_route(event.object):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Simulate the creation of the Node's route, by setting its NetworkUnavailable condition to False."""
        node: Obj | None = self.nodes.by_key(key)
        if node is None or not needs_route(node):
            return None
        now = timestamp(self.now)
        entry = new_condition(KIND, "False", now, *CREATED, lastHeartbeatTime=now)
        patch = {"status": {"conditions": [entry]}}
        await self.client.patch("nodes", "", key, patch, subresource="status", patch_type=PatchType.STRATEGIC)
        return Result(note=noted("routed {cidr} to {key}", cidr=node["spec"]["podCIDR"], key=key))


def needs_route(node: Obj) -> bool:
    """Return whether a Node of this cloud has a Pod CIDR, but no route to it yet."""
    found = condition(node, KIND)
    return is_cloud_node(node) and bool(node["spec"].get("podCIDR")) and (found is None or found["status"] != "False")
