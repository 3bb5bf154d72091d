"""Facts about all etcd members together. `core/kubernetes/etcd/quorum_state.py` computes their failure tolerance."""

from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.controlplane import ETCD, is_control_plane, target_on
from core.lib.language import translate_noted


@dataclass(frozen=True, slots=True)
class Member:
    """`role`: as the ring shows it; how it is while it does not run."""

    name: str
    role: str
    votes: bool
    runs: bool


@dataclass(frozen=True, slots=True)
class Group:
    """
    total     members that vote; `needed` of them must confirm a write
    leader    one that reaches that many
    summary   how many failures it tolerates now, in words
    newcomer  the name of the next member; empty if there is no machine for one
    """

    total: int
    needed: int
    has_quorum: bool
    leader: str | None
    summary: str
    members: tuple[Member, ...]
    newcomer: str


def read(view: ClusterView) -> Group:
    """There is one."""
    etcd = view.status["etcd"]
    members = tuple(
        Member(row["name"], row["role"] or row["state"], row["votes"], row["state"] == "running")
        for row in etcd["members"]
    )
    return Group(
        total=etcd["total"],
        needed=etcd["needed"],
        has_quorum=etcd["quorum"],
        leader=etcd["leader"],
        summary=translate_noted(etcd["say"]),
        members=members,
        newcomer=vacancy(view, members) if view.cluster.is_kubeadm else next_name(members),
    )


def vacancy(view: ClusterView, members: tuple[Member, ...]) -> str:
    """Return the name for a member on a control plane node that has none, or an empty string."""
    nodes = (part.node for part in view.parts.values() if part.kind == "node" and is_control_plane(part.node))
    names = {target_on(ETCD, node) for node in nodes} - {member.name for member in members}
    return min(names, default="")


def next_name(members: tuple[Member, ...]) -> str:
    """After the highest number, so that nobody gets the name of one who may come back."""
    numbers = [int(member.name.rpartition("-")[2]) for member in members]
    return f"etcd-{max(numbers, default=-1) + 1}"
