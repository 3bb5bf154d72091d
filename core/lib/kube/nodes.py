"""Reading a node: its STATUS and what it complains of. Reference: kubernetes `pkg/printers/internalversion`, `printNode`."""

from core.lib.kube.objects import Obj, condition


def readiness(node: Obj) -> str:
    """The status of its condition Ready; empty before the kubelet's first word."""
    found = condition(node, "Ready")
    return found["status"] if found else ""


def word_of(node: Obj) -> str:
    """Whether it is ready, in a word: `Ready`, `NotReady`, or `Unknown` before the kubelet's first."""
    return {"True": "Ready", "": "Unknown"}.get(readiness(node), "NotReady")


def status_of(node: Obj) -> str:
    """Its STATUS as `kubectl get nodes` has it: `Ready,SchedulingDisabled`."""
    word = word_of(node)
    return f"{word},SchedulingDisabled" if (node.get("spec") or {}).get("unschedulable") else word


def pressures(node: Obj) -> list[str]:
    """The conditions that say that something is wrong: `MemoryPressure`, `NetworkUnavailable`."""
    entries = (node.get("status") or {}).get("conditions") or ()
    return [entry["type"] for entry in entries if entry["type"] != "Ready" and entry["status"] == "True"]


def address_of(node: Obj) -> str:
    """A Node's InternalIP; empty before its kubelet reported one."""
    for entry in (node.get("status") or {}).get("addresses") or ():
        if entry["type"] == "InternalIP":
            address: str = entry["address"]
            return address
    return ""
