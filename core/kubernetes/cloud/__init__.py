"""The cloud controller manager: runs the controllers that are specific to a cloud provider.

The cloud is simulated: `machines.py` describes its instances, and `provider.py` assigns load balancer addresses.
`node.py` initializes new Nodes, and `nodelifecycle.py` deletes those whose instance is gone. `route.py` creates the
routes to Pods, and `service.py` handles LoadBalancer Services. These controllers reach the cluster only through the API
server.

Upstream: `k8s.io/cloud-provider`. This process holds no Lease, and also runs four add-ons that usually have their own
Pods: `csi/` manages disks, `ingress.py` Ingresses, `gateway/` the Gateway API, and `hostpath.py` directories on nodes.

Start with: `node.py`.
"""

from collections.abc import Collection

from core.kubernetes.client import Reconciler
from core.kubernetes.cloud.csi import DiskAttacher, DiskProvisioner, DiskResizer
from core.kubernetes.cloud.gateway.controller import GatewayController
from core.kubernetes.cloud.hostpath import HostPathProvisioner
from core.kubernetes.cloud.ingress import IngressController
from core.kubernetes.cloud.machines import CloudContext, Machine, Machines
from core.kubernetes.cloud.node import CloudNodeController
from core.kubernetes.cloud.nodelifecycle import CloudNodeLifecycleController
from core.kubernetes.cloud.route import RouteController
from core.kubernetes.cloud.service import ServiceController
from core.lib.kube.addons import CLOUD, INGRESS

REGISTRY: dict[str, type[Reconciler]] = {
    "cloud-node": CloudNodeController,
    "cloud-node-lifecycle": CloudNodeLifecycleController,
    "route": RouteController,
    "service": ServiceController,
    "ingress": IngressController,
    "gateway": GatewayController,
    "csi-provisioner": DiskProvisioner,
    "csi-attacher": DiskAttacher,
    "csi-resizer": DiskResizer,
    "hostpath-provisioner": HostPathProvisioner,
}


def is_installed(loop: type[Reconciler], without: Collection[str]) -> bool:
    """Return whether a cloud controller runs in a cluster that was created without the add-ons named in `without`."""
    return (
        loop is HostPathProvisioner
        or (INGRESS if loop in (IngressController, GatewayController) else CLOUD) not in without
    )


__all__ = ["REGISTRY", "CloudContext", "Machine", "Machines", "is_installed"]
