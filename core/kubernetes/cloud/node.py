"""The cloud node controller: initializes a new Node with information from the cloud provider. Owns its addresses, its
provider ID and the uninitialized taint.

Watches Nodes. Desired: every Node that has a machine here carries its `spec.providerID`, and nobody is kept off it by the
taint `node.cloudprovider.kubernetes.io/uninitialized`, with which kubelets register where there is a cloud; actual: its
spec. Without this controller a new node stays empty: no pod tolerates the taint. Behaves like the real one's
`cloud-provider/controllers/node/node_controller.go`.

Simplified: a machine's address never changes here, so it is asked for once and not every five minutes.
"""

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.cloud.machines import CloudContext, Machine, is_cloud_node
from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType, service_account
from core.lib.kube.taints import UNINITIALIZED, taints_of
from core.lib.language import noted

SYNCED = ("Synced", "Node synced successfully")
UNKNOWN = "failed to get instance metadata for node {name}: instance not found"
RETRY = 5.0  # seconds until the cloud is asked again for a machine that it did not know


class CloudNodeController(Reconciler):
    """One key a Node."""

    name = "cloud-node"
    user = service_account("kube-system", "node-controller")

    def __init__(self, context: CloudContext) -> None:
        super().__init__(context)
        self.machines = context.machines

    def start(self) -> None:
        """Only new Nodes matter."""
        self.nodes = self.watch("nodes", self.on_node)

    def on_node(self, event: WatchEvent) -> None:
        """A Node that is initialized stays so."""
        if event.type != "DELETED" and not is_initialized(event.object):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Write down what the cloud knows, and let pods in."""
        node: Obj | None = self.nodes.by_key(key)
        if node is None or is_initialized(node):
            return None
        machine = self.machines.of(node)
        if machine is None:
            return again(RETRY, UNKNOWN.format(name=key)) if _is_tainted(node) else None
        await self.client.patch("nodes", "", key, initialization_patch(node, machine))
        status = {"status": {"addresses": addresses(machine)}}
        await self.client.patch("nodes", "", key, status, subresource="status", patch_type=PatchType.STRATEGIC)
        self.events.normal(node, *SYNCED)
        return Result(note=noted("found the machine {provider_id}", provider_id=machine.provider_id))


def is_initialized(node: Obj) -> bool:
    """Whether the cloud has spoken of the Node, and pods may come."""
    return is_cloud_node(node) and not _is_tainted(node)


def initialization_patch(node: Obj, machine: Machine) -> Obj:
    """The merge patch that makes the Node one of this cloud's."""
    taints = [taint for taint in taints_of(node) if taint["key"] != UNINITIALIZED]
    return {
        "metadata": {"resourceVersion": node["metadata"]["resourceVersion"]},
        "spec": {"providerID": machine.provider_id, "taints": taints or None},
    }


def addresses(machine: Machine) -> list[dict[str, str]]:
    """`status.addresses`, as the cloud has them."""
    return [{"type": "InternalIP", "address": machine.address}, {"type": "Hostname", "address": machine.name}]


def _is_tainted(node: Obj) -> bool:
    return any(taint["key"] == UNINITIALIZED for taint in taints_of(node))
