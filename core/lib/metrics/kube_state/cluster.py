"""The series of nodes, namespaces, quotas and volumes."""

from collections.abc import Iterator

from core.lib.kube.objects import Obj, labels_of
from core.lib.metrics.kube_state.table import (
    CREATED,
    QUANTITY_LABELS,
    Items,
    Metric,
    States,
    Table,
    find,
    listed,
    named,
    quantities,
)
from core.lib.metrics.kube_state.workloads import CONDITIONS

ROLE_PREFIX = "node-role.kubernetes.io/"
NODE_LABELS = {
    "kernel_version": "/status.nodeInfo.kernelVersion",
    "os_image": "/status.nodeInfo.osImage",
    "container_runtime_version": "/status.nodeInfo.containerRuntimeVersion",
    "kubelet_version": "/status.nodeInfo.kubeletVersion",
    "system_uuid": "/status.nodeInfo.systemUUID",
    "pod_cidr": "/spec.podCIDR",
    "provider_id": "/spec.providerID",
    "internal_ip": "address",
}
TAINT_LABELS = {"key": "key", "value": "value", "effect": "effect"}


def _internal_address(node: Obj) -> list[Obj]:
    addresses = listed("status.addresses")(node)
    return [next((each for each in addresses if each.get("type") == "InternalIP"), {})]


def _roles(node: Obj) -> list[Obj]:
    return [{"role": key.removeprefix(ROLE_PREFIX)} for key in labels_of(node) if key.startswith(ROLE_PREFIX)]


def _amounts(path: str) -> Items:
    return lambda obj: quantities(find(path, obj, obj))


def _quota(quota: Obj) -> Iterator[Obj]:
    for kind in ("hard", "used"):
        for name, amount in (find(f"status.{kind}", quota, quota) or {}).items():
            yield {"resource": name, "type": kind, "amount": amount}


def _phase(*values: str) -> Metric:
    return Metric("status_phase", "The object's phase.", States("phase", "status.phase", values))


NODE = (
    *(CREATED, CONDITIONS),
    Metric("info", "The node's versions and addresses.", each=_internal_address, labels=NODE_LABELS),
    Metric("role", "The node's roles.", each=_roles, labels={"role": "role"}),
    Metric("spec_unschedulable", "Whether the node is cordoned.", "spec.unschedulable"),
    Metric("spec_taint", "The node's taints.", each=listed("spec.taints"), labels=TAINT_LABELS),
    Metric("status_capacity", "The node's resources.", "amount", _amounts("status.capacity"), QUANTITY_LABELS),
    Metric("status_allocatable", "The resources for Pods.", "amount", _amounts("status.allocatable"), QUANTITY_LABELS),
)
NAMESPACE = (CREATED, _phase("Active", "Terminating"))
QUOTA = (Metric("", "The quota's limits and usage.", "amount", _quota, {"resource": "resource", "type": "type"}),)
VOLUME = (
    _phase("Pending", "Available", "Bound", "Released", "Failed"),
    Metric("capacity_bytes", "The volume's capacity.", "spec.capacity.storage"),
)
CLAIM = (
    _phase("Lost", "Bound", "Pending"),
    Metric("resource_requests_storage_bytes", "The requested capacity.", "spec.resources.requests.storage"),
)

TABLES = (
    Table("nodes", "kube_node", {"node": "metadata.name"}, NODE),
    Table("namespaces", "kube_namespace", {"namespace": "metadata.name"}, NAMESPACE),
    Table("resourcequotas", "kube_resourcequota", named("resourcequota"), QUOTA),
    Table("persistentvolumes", "kube_persistentvolume", {"persistentvolume": "metadata.name"}, VOLUME),
    Table("persistentvolumeclaims", "kube_persistentvolumeclaim", named("persistentvolumeclaim"), CLAIM),
)
