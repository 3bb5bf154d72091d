"""Builds the Node, its status, its Lease and its CSINode, as the kubelet writes them.

Upstream: `pkg/kubelet/nodestatus`.
"""

import hashlib
from typing import Any

from core.kubernetes.client.transport import WatchEvent
from core.kubernetes.kubelet.eviction.thresholds import MONITORING_INTERVAL, allocatable
from core.kubernetes.kubelet.starvation import pleg_error
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.machine import capacity
from core.kubernetes.runtime.records import Pressures
from core.lib.kube.conditions import new_condition, renewed
from core.lib.kube.definitions import VERSION
from core.lib.kube.node_addresses import internal_ip as internal_ip
from core.lib.kube.node_addresses import ordinal as ordinal
from core.lib.kube.objects import Obj
from core.lib.kube.pods import pod_cidr
from core.lib.kube.storage import DISK_DRIVER
from core.lib.kube.taints import NO_SCHEDULE, UNINITIALIZED
from core.lib.kube.times import timestamp
from core.lib.kube.wellknown import NODE_LEASES, default_labels
from core.linux.kernel.version import CONTAINERD_VERSION, KERNEL_VERSION

RUNTIME_VERSION = f"containerd://{CONTAINERD_VERSION}"
OS_IMAGE = "Debian GNU/Linux 13 (trixie)"
IMAGES_MAX = 50  # nodeStatusMaxImages
DISKS_MAX = 8  # of the cloud that can be attached to one machine, as to a small one of a real cloud

MIGRATED = "storage.alpha.kubernetes.io/migrated-plugins"
MIGRATED_PLUGINS = ",".join(
    f"kubernetes.io/{name}"
    for name in ("aws-ebs", "azure-disk", "azure-file", "cinder", "gce-pd", "portworx-volume", "vsphere-volume")
)

CONDITIONS = (
    # type, reason and message while all is well, and the Event that says so
    (
        "MemoryPressure",
        "KubeletHasSufficientMemory",
        "kubelet has sufficient memory available",
        "NodeHasSufficientMemory",
    ),
    ("DiskPressure", "KubeletHasNoDiskPressure", "kubelet has no disk pressure", "NodeHasNoDiskPressure"),
    ("PIDPressure", "KubeletHasSufficientPID", "kubelet has sufficient PID available", "NodeHasSufficientPID"),
)
UNDER_PRESSURE = {
    # type → reason, message and Event while the condition is true
    "MemoryPressure": (
        "KubeletHasInsufficientMemory",
        "kubelet has insufficient memory available",
        "NodeHasInsufficientMemory",
    ),
    "DiskPressure": ("KubeletHasDiskPressure", "kubelet has disk pressure", "NodeHasDiskPressure"),
    "PIDPressure": ("KubeletHasInsufficientPID", "kubelet has insufficient PID available", "NodeHasInsufficientPID"),
}
READY = ("KubeletReady", "kubelet is posting ready status")
NETWORK_DOWN = (
    "container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady "
    "message:Network plugin returns error: cni plugin not initialized"
)
NOT_READY = ("KubeletNotReady", NETWORK_DOWN)
RUNTIME_DOWN = ("KubeletNotReady", "container runtime is down")


def pod_cidr_changed(event: WatchEvent) -> bool:
    """Return whether a watch event changes the Pod CIDR of an existing Node."""
    return event.old is not None and pod_cidr(event.object) != pod_cidr(event.old)


BY_NAME = "metadata.name"  # as the field selector of a real kubelet's watch


def by_name(node: Obj) -> list[str]:
    """Index a Node by its name, so that each kubelet can watch only its own."""
    return [node["metadata"]["name"]]


def new_node(name: str, disk: Disk, now: float) -> Obj:
    """Return the Node that a kubelet registers with `--cloud-provider=external`, tainted as uninitialized."""
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {
            "name": name,
            "labels": default_labels(name) | dict(label.partition("=")[::2] for label in disk.settings.labels),
            "annotations": {"volumes.kubernetes.io/controller-managed-attach-detach": "true"},
        },
        "spec": {"taints": [{"key": UNINITIALIZED, "value": "true", "effect": NO_SCHEDULE}]},
        "status": node_status(name, disk, {}, now, ready=False),
    }


def node_reference(name: str) -> Obj:
    """Return a minimal Node for use in Events, which the kubelet can record before it has read its Node."""
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}}


def without_cloud(node: Obj) -> Obj:
    """Return a new Node as a kubelet without a cloud provider registers it: with its own address, and not tainted."""
    name = node["metadata"]["name"]
    addresses = [{"type": "InternalIP", "address": internal_ip(name)}, {"type": "Hostname", "address": name}]
    taints = [taint for taint in node["spec"]["taints"] if taint["key"] != UNINITIALIZED]
    return node | {"spec": {"taints": taints} if taints else {}, "status": node["status"] | {"addresses": addresses}}


def node_status(name: str, disk: Disk, old: Obj, now: float, *, ready: bool) -> Obj:
    """Return the Node status that the kubelet reports, based on the previous status `old`.

    It keeps extended resources, the addresses from the cloud provider, the conditions of other components, and the
    `lastTransitionTime` of each unchanged condition.
    """
    resources = {**(old.get("capacity") or {}), **node_capacity(disk)}
    known = {condition["type"]: condition for condition in old.get("conditions", ())}
    pressures = pressures_of(disk, now)
    conditions = [
        _condition(kind, "True", *UNDER_PRESSURE[kind][:2], known, now)
        if kind in pressures
        else _condition(kind, "False", reason, message, known, now)
        for kind, reason, message, _ in CONDITIONS
    ]
    why = READY if ready else NOT_READY if disk.serving else RUNTIME_DOWN
    if disk.serving and (error := pleg_error(disk.starvation, now)):
        why = ("KubeletNotReady", error)
    conditions.append(_condition("Ready", "True" if ready else "False", *why, known, now))
    merged = known | {condition["type"]: condition for condition in conditions}  # keeps other conditions, in order
    return {
        "addresses": old.get("addresses") or [{"type": "Hostname", "address": name}],
        "capacity": resources,
        "allocatable": allocatable(resources, disk.settings),
        "conditions": list(merged.values()),
        "daemonEndpoints": {"kubeletEndpoint": {"Port": 10250}},
        "nodeInfo": node_info(name, disk.boot, disk.settings.version),
        **({"images": found} if (found := images(disk, now)) else {}),  # Go leaves an empty list out
    }


def node_capacity(disk: Disk) -> dict[str, str]:
    """Return the node's `status.capacity`, with the kubelet's `maxPods` applied."""
    max_pods = disk.settings.max_pods
    return capacity(disk.node, disk.settings.size) | ({} if max_pods is None else {"pods": str(max_pods)})


def pressures_of(disk: Disk, now: float) -> list[str]:
    """Return the node's pressure conditions, which the eviction manager observed within the transition period."""
    noted = disk.note(Pressures)
    lasts = max(
        disk.settings.pressure_transition, MONITORING_INTERVAL + 1
    )  # at least until the eviction manager looks again
    return [kind for kind, at in noted.seen.items() if now - at < lasts] if noted else []


def node_info(name: str, boot: int, version: str = VERSION) -> dict[str, str]:
    """Return a Node's `status.nodeInfo`. The boot ID is derived from the boot counter `boot`."""
    machine = hashlib.sha256(f"machine {name}".encode()).hexdigest()[:32]
    return {
        "machineID": machine,
        "systemUUID": _uuid(machine),
        "bootID": _uuid(hashlib.sha256(f"boot {boot} of {name}".encode()).hexdigest()),
        "kernelVersion": KERNEL_VERSION,
        "osImage": OS_IMAGE,
        "containerRuntimeVersion": RUNTIME_VERSION,
        "kubeletVersion": version,
        "kubeProxyVersion": "",
        "operatingSystem": "linux",
        "architecture": "amd64",
    }


def images(disk: Disk, now: float) -> list[dict[str, Any]]:
    """Return a Node's `status.images`, with the largest image first."""
    present = sorted((-image.size, image.name, image.id) for image in disk.images if image.done_at <= now)
    return [{"names": [digest, name], "sizeBytes": -size} for size, name, digest in present[:IMAGES_MAX]]


def new_lease(node: Obj, renewed: str) -> Obj:
    """Return a new heartbeat Lease. The Node owns it, so it is deleted with the Node."""
    meta = node["metadata"]
    owner = {"apiVersion": "v1", "kind": "Node", "name": meta["name"], "uid": meta["uid"]}
    return {
        "apiVersion": "coordination.k8s.io/v1",
        "kind": "Lease",
        "metadata": {"name": meta["name"], "namespace": NODE_LEASES, "ownerReferences": [owner]},
        "spec": {"holderIdentity": meta["name"], "leaseDurationSeconds": 40, "renewTime": renewed},
    }


def new_csi_node(node: Obj, *, has_disks: bool = True) -> Obj:
    """Return a new CSINode, which lists the node's CSI drivers and its migrated in-tree plugins."""
    meta = node["metadata"]
    owner = {"apiVersion": "v1", "kind": "Node", "name": meta["name"], "uid": meta["uid"]}
    return {
        "apiVersion": "storage.k8s.io/v1",
        "kind": "CSINode",
        "metadata": {"name": meta["name"], "annotations": {MIGRATED: MIGRATED_PLUGINS}, "ownerReferences": [owner]},
        "spec": {"drivers": [disk_driver(meta["name"])] if has_disks else None},
    }


def disk_driver(node: str) -> Obj:
    """Return the CSINode entry of the simulated cloud's disk driver."""
    return {"name": DISK_DRIVER, "nodeID": node, "topologyKeys": None, "allocatable": {"count": DISKS_MAX}}


def _condition(kind: str, status: str, reason: str, message: str, known: dict[str, Obj], now: float) -> Obj:
    stamp = timestamp(now)
    return renewed(new_condition(kind, status, stamp, reason, message, lastHeartbeatTime=stamp), known.get(kind))


def _uuid(digits: str) -> str:
    return f"{digits[:8]}-{digits[8:12]}-{digits[12:16]}-{digits[16:20]}-{digits[20:32]}"
