"""The cloud node controller: initializes a new Node with information from the cloud provider. Owns its addresses, its
provider ID and the uninitialized taint.

In a cluster with a cloud provider, kubelets register with the taint `node.cloudprovider.kubernetes.io/uninitialized`.
It keeps ordinary Pods off the node until this controller sets `spec.providerID` and removes the taint.

Upstream: `k8s.io/cloud-provider/controllers/node`, which refreshes the addresses every five minutes. Here, a machine's
address never changes, so the controller reads it once.
"""

from core.kubernetes.client import Reconciler, Result, again
from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.cloud.machines import CloudContext, Machine, is_cloud_node
from core.lib.kube.node_pools import node_labels
from core.lib.kube.objects import Obj
from core.lib.kube.requests import PatchType, service_account
from core.lib.kube.taints import UNINITIALIZED, taints_of
from core.lib.language import noted

SYNCED = ("Synced", "Node synced successfully")
UNKNOWN = "failed to get instance metadata for node {name}: instance not found"
RETRY = 5.0  # seconds between lookups of a machine that was not found


class CloudNodeController(Reconciler):
    """Initializes each new Node with the provider ID and the addresses of its machine."""

    name = "cloud-node"
    user = service_account("kube-system", "node-controller")

    def __init__(self, context: CloudContext) -> None:
        super().__init__(context)
        self.machines = context.machines

    def start(self) -> None:
        """Watch Nodes."""
        self.nodes = self.watch("nodes", self.on_node)

    def on_node(self, event: WatchEvent) -> None:
        """Enqueue a Node that is not initialized yet."""
        if event.type != "DELETED" and not is_initialized(event.object):
            self.enqueue(event.key, event.revision)

    async def reconcile(self, key: str) -> Result | None:
        """Set the Node's provider ID and addresses, add its pool's labels and taints, and remove `uninitialized`."""
        node: Obj | None = self.nodes.by_key(key)
        if node is None or is_initialized(node):
            return None
        machine = self.machines.of(node)
        if machine is None:
            return again(RETRY, UNKNOWN.format(name=key)) if awaits_initialization(node) else None
        patch = initialization_patch(node, machine)
        if launch := self.machines.launches.get(key):
            taints = [*launch.template["taints"], *(patch["spec"]["taints"] or ())]
            patch["spec"]["taints"] = list({(each["key"], each["effect"]): each for each in taints}.values()) or None
            patch["metadata"]["labels"] = node_labels(launch.pool, launch.template)
        await self.client.patch("nodes", "", key, patch)
        status = {"status": {"addresses": addresses(machine)}}
        await self.client.patch("nodes", "", key, status, subresource="status", patch_type=PatchType.STRATEGIC)
        self.events.normal(node, *SYNCED)
        return Result(note=noted("found the machine {provider_id}", provider_id=machine.provider_id))


def is_initialized(node: Obj) -> bool:
    """Return whether the Node has this cloud's provider ID and no `uninitialized` taint."""
    return is_cloud_node(node) and not awaits_initialization(node)


def initialization_patch(node: Obj, machine: Machine) -> Obj:
    """Return the merge patch that sets the Node's provider ID and removes its `uninitialized` taint."""
    taints = [taint for taint in taints_of(node) if taint["key"] != UNINITIALIZED]
    return {
        "metadata": {"resourceVersion": node["metadata"]["resourceVersion"]},
        "spec": {"providerID": machine.provider_id, "taints": taints or None},
    }


def addresses(machine: Machine) -> list[dict[str, str]]:
    """Return the `status.addresses` for the Node of a machine."""
    return [{"type": "InternalIP", "address": machine.address}, {"type": "Hostname", "address": machine.name}]


def awaits_initialization(node: Obj) -> bool:
    """Return whether the Node has the `uninitialized` taint."""
    return any(taint["key"] == UNINITIALIZED for taint in taints_of(node))
