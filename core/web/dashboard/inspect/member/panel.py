"""The panel of an etcd member."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import tr, trc
from core.models import State
from core.web.dashboard.inspect.impairments import degradable
from core.web.dashboard.inspect.member import facts, words
from core.web.dashboard.inspect.panel import Act, Panel, lifecycle
from core.web.dashboard.inspect.static_pods import host_of, static_pod_notes


def member(view: ClusterView, name: str) -> Panel:
    """`name`: etcd-0, etcd-1 …"""
    found = facts.read(view, name)
    return Panel(
        kick=tr("etcd member"),
        title=f"{name} · {words.standing(found)}",
        tone="etcd",
        why=words.why(found),
        notes=(*words.notes(found), *static_pod_notes(view, name)),
        figures=(
            (tr("term"), found.term),
            (tr("voted for"), found.voted_for or trc("voted for", "no vote cast")),
            *(
                [(tr("election timeout"), tr("{seconds:.1f} s without a heartbeat", seconds=found.timeout))]
                if found.timeout
                else []
            ),
            (tr("commit index"), found.commit),
            (tr("last index"), found.last_index),
            (tr("revision"), facts.revision_at(view, found.commit)),
        ),
        acts=acts(found),
        commands=(
            f"etcdctl --endpoints={host_of(view, name)}:2379 endpoint status -w table",
            "etcdctl member list -w table",
        ),
        facts=found,
        degradable=degradable(view, name),
        rows={"log": [(entry, words.payload(entry)) for entry in found.log]},
    )


def acts(found: facts.Member) -> tuple[Act, ...]:
    """Its vote, its process, its disk, its wires to the others, and its place among them."""
    is_stopped = found.state == State.STOPPED
    wipe = (Act("wipe", found.name, label=tr("Wipe disk")),) if is_stopped else ()
    promote = (Act("promote", found.name),) if found.is_learner else ()
    remove = (Act("remove", found.name, label=tr("Remove member")),) if found.peers else ()
    wires = (
        Act("heal", found.name, peer.name, tr("Reconnect to {peer}", peer=peer.name))
        if peer.is_cut
        else Act("partition", found.name, peer.name, tr("Partition from {peer}", peer=peer.name))
        for peer in found.peers
    )
    return *promote, *lifecycle(found.name, found.state), *wipe, *wires, *remove
