"""The cloud node lifecycle controller: deletes a Node when its machine no longer exists. Owns the shutdown taint.

While a Node is not ready, the controller looks up its machine every five seconds. It taints the Node if the machine is
shut down, and deletes the Node if the machine is gone. A deleted machine is therefore detected only after the node
lifecycle controller's grace period. The Pod garbage collector then deletes its Pods.

Upstream: `k8s.io/cloud-provider/controllers/nodelifecycle`, which polls all Nodes. This controller sets a timer only
for those that are not ready.
"""

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.cloud.machines import CloudContext, is_cloud_node
from core.kubernetes.cloud.node import awaits_initialization
from core.lib.kube.objects import Obj, is_true
from core.lib.kube.requests import service_account
from core.lib.kube.taints import NO_SCHEDULE, SHUTDOWN, taints_of
from core.lib.language import noted

PERIOD = 5.0  # seconds; --node-monitor-period
DELETING = ("DeletingNode", "Deleting node {name} because it does not exist in the cloud provider")


class CloudNodeLifecycleController(Reconciler):
    """Checks the machine of each Node that is not ready, and taints or deletes the Node if it is shut down or gone."""

    name = "cloud-node-lifecycle"
    user = service_account("kube-system", "node-controller")

    def __init__(self, context: CloudContext) -> None:
        super().__init__(context)
        self.machines = context.machines

    def start(self) -> None:
        """Watch Nodes."""
        self.nodes = self.watch("nodes", self.on_node)

    def on_node(self, event: WatchEvent) -> None:
        """Enqueue a Node that is not ready, or that still has the shutdown taint."""
        if event.type != "DELETED" and (not is_true(event.object, "Ready") or _is_tainted(event.object)):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Delete an unready Node whose machine is gone, or taint it if the machine is shut down. Untaint a ready Node."""
        node: Obj | None = self.nodes.by_key(key)
        if node is None or not (is_cloud_node(node) or awaits_initialization(node)):
            return None
        if is_true(node, "Ready"):
            await self._set_shutdown_taint(node, is_shut_down=False)
            return None
        machine = self.machines.of(node)
        if machine is None:
            reason, text = DELETING
            self.events.normal(node, reason, text.format(name=key))
            await self.client.delete("nodes", "", key, preconditions={"uid": node["metadata"]["uid"]})
            return Result(note=noted("deleted the Node because its machine no longer exists"))
        if machine.is_shut_down:
            await self._set_shutdown_taint(node, is_shut_down=True)
        return again(PERIOD)

    async def _set_shutdown_taint(self, node: Obj, *, is_shut_down: bool) -> None:
        """Add the shutdown taint to the Node if `is_shut_down` is true, and remove it otherwise."""
        if _is_tainted(node) == is_shut_down:
            return
        taints = [taint for taint in taints_of(node) if taint["key"] != SHUTDOWN]
        if is_shut_down:
            taints.append({"key": SHUTDOWN, "effect": NO_SCHEDULE})
        meta = node["metadata"]
        patch = {"metadata": {"resourceVersion": meta["resourceVersion"]}, "spec": {"taints": taints or None}}
        await self.client.patch("nodes", "", meta["name"], patch)


def _is_tainted(node: Obj) -> bool:
    return any(taint["key"] == SHUTDOWN for taint in taints_of(node))
