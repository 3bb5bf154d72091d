"""The route controller: configures cloud routes so that traffic for a Pod reaches its node. Owns the condition
NetworkUnavailable.

Watches Nodes. Desired: for the pod range of every Node there is a route to its machine, and the Node says so; actual: its
condition. Behaves like the real one's `cloud-provider/controllers/route/route_controller.go`.

Simplified: the simulated cloud makes a route at once and never refuses, and it is there as long as the Node is: so the
condition is all that is kept of it, and a route cannot be left over.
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
    """One key a Node."""

    name = "route"
    component = "route_controller"
    user = service_account("kube-system", "route-controller")

    def start(self) -> None:
        """A Node's range never changes, and so its route does not."""
        self.nodes = self.watch("nodes", self.on_node)

    def on_node(self, event: WatchEvent) -> None:
        """Only of one that has no route yet."""
        if event.type != "DELETED" and needs_route(event.object):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Order the route, and say that the network can be used."""
        node: Obj | None = self.nodes.by_key(key)
        if node is None or not needs_route(node):
            return None
        now = timestamp(self.now)
        entry = new_condition(KIND, "False", now, *CREATED, lastHeartbeatTime=now)
        patch = {"status": {"conditions": [entry]}}
        await self.client.patch("nodes", "", key, patch, subresource="status", patch_type=PatchType.STRATEGIC)
        return Result(note=noted("routed {cidr} to {key}", cidr=node["spec"]["podCIDR"], key=key))


def needs_route(node: Obj) -> bool:
    """Whether a machine of this cloud has a range for pods, but no route to it."""
    found = condition(node, KIND)
    return is_cloud_node(node) and bool(node["spec"].get("podCIDR")) and (found is None or found["status"] != "False")
