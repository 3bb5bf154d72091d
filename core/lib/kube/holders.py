"""Who holds a Lease of the control plane: its identity begins with the name of its machine."""

from core.lib.kube.objects import Obj

HOST = "control-plane"


def host_of(process: str) -> str:
    """The machine that a process of the control plane is on: `control-plane-2` for `scheduler-2`."""
    _, _, number = process.rpartition("-")
    return f"{HOST}-{number}" if number.isdigit() else HOST


def leader_of(kind: str, lease: Obj | None) -> str:
    """Which process of a kind holds its Lease: `scheduler-2`; empty when nobody ever did."""
    holder = ((lease or {}).get("spec") or {}).get("holderIdentity") or ""
    host, _, _ = holder.partition("_")
    return kind + host.removeprefix(HOST).removesuffix("-1") if host.startswith(HOST) else ""
