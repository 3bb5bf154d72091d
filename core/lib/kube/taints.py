"""Taints keep pods off a node; tolerations let them on. Reference: component-helpers `scheduling/corev1`."""

from collections.abc import Iterable, Sequence

from core.lib.kube.objects import Obj

NO_SCHEDULE, PREFER_NO_SCHEDULE, NO_EXECUTE = "NoSchedule", "PreferNoSchedule", "NoExecute"

NOT_READY, UNREACHABLE = "node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"
UNSCHEDULABLE = "node.kubernetes.io/unschedulable"
MEMORY_PRESSURE, DISK_PRESSURE = "node.kubernetes.io/memory-pressure", "node.kubernetes.io/disk-pressure"
PID_PRESSURE = "node.kubernetes.io/pid-pressure"
NETWORK_UNAVAILABLE = "node.kubernetes.io/network-unavailable"
UNINITIALIZED, SHUTDOWN = "node.cloudprovider.kubernetes.io/uninitialized", "node.cloudprovider.kubernetes.io/shutdown"
OUT_OF_SERVICE = "node.kubernetes.io/out-of-service"
"""Somebody's word that the machine is off: pods are removed and volumes detached without its kubelet."""


def taints_of(node: Obj) -> list[Obj]:
    """The node's own list, if it has one: not to be changed."""
    return (node.get("spec") or {}).get("taints") or []


def no_execute_taints(node: Obj) -> list[Obj]:
    """Return the taints that evict pods. The others only keep new pods away."""
    return [taint for taint in taints_of(node) if taint.get("effect") == NO_EXECUTE]


def taint_name(taint: Obj) -> str:
    """Return `key=value`, which identifies a taint among those with the same effect."""
    return f"{taint.get('key')}={taint.get('value', '')}"


def is_tainted(node: Obj, key: str) -> bool:
    """Whether the node has a taint of this key, whatever its effect."""
    return any(taint["key"] == key for taint in taints_of(node))


def tolerates(toleration: Obj, taint: Obj) -> bool:
    """An empty effect tolerates all effects; an empty key with Exists tolerates everything."""
    effect, key = toleration.get("effect"), toleration.get("key")
    if effect and effect != taint["effect"]:
        return False
    if key and key != taint["key"]:
        return False
    if toleration.get("operator") == "Exists":
        return True
    return bool(key) and (toleration.get("value") or "") == (taint.get("value") or "")


def first_untolerated(
    taints: Iterable[Obj], tolerations: Sequence[Obj], effects: Sequence[str] = (NO_SCHEDULE, NO_EXECUTE)
) -> Obj | None:
    """The first taint with one of `effects` that no toleration tolerates."""
    for taint in taints:
        if taint["effect"] in effects and not any(tolerates(toleration, taint) for toleration in tolerations):
            return taint
    return None


def excluding_field(toleration: Obj, taint: Obj) -> str:
    """Return the only field in which a toleration misses a taint. It is empty if there is none, or more than one."""
    if tolerates(toleration, taint):
        return ""
    fields = ("effect", "value", "key")
    return next((name for name in fields if tolerates(toleration | {name: taint.get(name)}, taint)), "")
