"""The describer of Nodes."""

from decimal import Decimal

from core.kubernetes.apiserver.tables.cluster import roles_of
from core.kubernetes.apiserver.tables.columns import UNSET, at
from core.kubernetes.apiserver.tables.durations import since
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import as_written, resources_of
from core.lib.kube.quantities import Amounts, amounts, increase
from core.lib.kube.resources import LEASES
from core.lib.kube.taints import taints_of
from core.lib.kube.wellknown import NODE_LEASES
from core.terminal.kubectl.describers.common import (
    Context,
    Lines,
    heading,
    listing,
    metadata,
    optional,
    time_text,
    timed_conditions,
)

SYSTEM_INFO = {
    "Machine ID": "machineID",
    "System UUID": "systemUUID",
    "Boot ID": "bootID",
    "Kernel Version": "kernelVersion",
    "OS Image": "osImage",
    "Operating System": "operatingSystem",
    "Architecture": "architecture",
    "Container Runtime Version": "containerRuntimeVersion",
    "Kubelet Version": "kubeletVersion",
    "Kube-Proxy Version": "kubeProxyVersion",
}
STANDARD = ("cpu", "memory", "ephemeral-storage")
FIELDS = ("requests", "limits")
POD_COLUMNS = ("CPU Requests", "CPU Limits", "Memory Requests", "Memory Limits", "Age")


def describe_node(context: Context, node: Obj) -> Lines:
    """Describe a Node, its Pods and what they request."""
    spec, status, name = node.get("spec") or {}, node.get("status") or {}, key_of(node).name
    yield f"Name:\t{name}"
    yield f"Roles:\t{roles_of(node, context.client.now)}"
    yield from metadata(node)
    yield f"CreationTimestamp:\t{time_text(node['metadata']['creationTimestamp'])}"
    taints = sorted(taints_of(node), key=lambda taint: (taint["effect"], taint["key"]))
    yield from listing(
        "Taints", (f"{'='.join(filter(None, (t['key'], t.get('value'))))}:{t['effect']}" for t in taints)
    )
    yield f"Unschedulable:\t{str(bool(spec.get('unschedulable'))).lower()}"
    yield from describe_lease(context, name)
    yield from timed_conditions(status, "LastHeartbeatTime", "lastHeartbeatTime")
    yield "Addresses:"
    yield from (f"  {each['type']}:\t{each['address']}" for each in status.get("addresses") or ())
    for field in ("capacity", "allocatable"):
        if status.get(field):
            yield f"{field.title()}:"
            yield from (f"  {resource}:\t{amount}" for resource, amount in sorted(status[field].items()))
    yield "System Info:"
    yield from (f"  {title}:\t{status.get('nodeInfo', {}).get(field, '')}" for title, field in SYSTEM_INFO.items())
    yield from optional("PodCIDR", spec.get("podCIDR"))
    yield from optional("PodCIDRs", ",".join(spec.get("podCIDRs", ())))
    yield from optional("ProviderID", spec.get("providerID"))
    selector = f"spec.nodeName={name},status.phase!=Succeeded,status.phase!=Failed"
    pods = context.related("pods", fieldSelector=selector)
    yield from describe_usage(context, pods, amounts(status.get("allocatable")))
    yield from context.events(node)


def describe_lease(context: Context, name: str) -> Lines:
    """Yield a Node's Lease, or why it cannot be read."""
    try:
        spec = context.client.ask("get", LEASES, NODE_LEASES, name).get("spec") or {}
    except ApiError as error:
        yield f"Lease:\tFailed to get lease: {error.message}"
        return
    yield f"Lease:\n  HolderIdentity:\t{spec.get('holderIdentity', UNSET)}"
    for title, field in (("AcquireTime", "acquireTime"), ("RenewTime", "renewTime")):
        yield f"  {title}:\t{time_text(spec[field]) if field in spec else UNSET}"


def describe_usage(context: Context, pods: list[Obj], allocatable: Amounts) -> Lines:
    """Yield the requests and limits of each Pod, and their sums."""
    yield f"Non-terminated Pods:\t({len(pods)} in total)"
    yield from heading("  ", "Namespace", "Name", "", *POD_COLUMNS)
    totals: dict[str, Amounts] = {field: {} for field in FIELDS}
    for pod in pods:
        own = {field: resources_of(pod["spec"], field) for field in FIELDS}
        cells = [
            share(own[field], name, units_of([pod], field), allocatable)
            for name in ("cpu", "memory")
            for field in FIELDS
        ]
        age = since(pod["metadata"]["creationTimestamp"], context.client.now)
        yield "  " + "\t".join((*key_of(pod), "", *cells, age))
        for field in FIELDS:
            increase(totals[field], own[field])
    yield "Allocated resources:\n  (Total limits may be over 100 percent, i.e., overcommitted.)"
    yield from heading("  ", "Resource", "Requests", "Limits")
    for name in (*STANDARD, *sorted(allocatable.keys() - {*STANDARD, "pods"}, key=lambda name: ("/" in name, name))):
        cells = [share(totals[field], name, units_of(pods, field), allocatable) for field in FIELDS]
        yield "\t".join((f"  {name}", *(cell.partition(" ")[0] if "/" in name else cell for cell in cells)))


def units_of(pods: list[Obj], field: str) -> Obj:
    """Return a spec with only the requests or only the limits of Pods. Each sum has the unit of its first term."""
    specs = [pod["spec"] for pod in pods]
    parts = [each for spec in specs for each in (*spec["containers"], *spec.get("initContainers", ()), spec)]
    return {"containers": [{"resources": {field: at(each, "resources", field)}} for each in parts]}


def share(used: Amounts, name: str, spec: Obj, allocatable: Amounts) -> str:
    """Return an amount in the units of `spec`, and its percentage of what the node can allocate."""
    amount, most = used.get(name, Decimal(0)), allocatable.get(name)
    return f"{as_written({name: amount}, spec)[name]} ({int(amount * 100 / most) if most else 0}%)"
