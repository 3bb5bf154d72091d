"""In the `kubeadm` layout, etcd members talk over the links between their nodes, so a fault on one link affects both."""

from collections.abc import Iterator
from contextlib import contextmanager

from core.lib.impairments import IMPAIRMENTS
from core.lib.kube.controlplane import member_on
from core.models import PARTITION, EtcdMember, Fault
from core.simulator.faults.acts import Act

Key = tuple[str, str, str]


@contextmanager
def following_nodes(act: Act) -> Iterator[None]:
    """Repeat for the etcd members what the block does to the links of their nodes."""
    if not act.cluster.is_kubeadm:
        yield
        return
    before = implied(act.cluster.pk)
    yield
    after, active = implied(act.cluster.pk), Fault.open(act.cluster.pk)
    for key in before.keys() | after.keys():
        if before.get(key) != after.get(key):
            kind, target, peer = key
            active.filter(kind=kind, target=target, peer=peer).update(healed=act.now)
    for (kind, target, peer), amount in after.items():
        if before.get((kind, target, peer)) != amount:
            Fault.objects.create(cluster=act.cluster, kind=kind, target=target, peer=peer, amount=amount, since=act.now)


def implied(cluster_id: int) -> dict[Key, float]:
    """Return the amounts of the faults between members that follow from the active faults between their nodes."""
    members = set(EtcdMember.objects.filter(cluster_id=cluster_id).values_list("name", flat=True))
    return {
        (fault.kind, target, peer): fault.amount
        for fault in Fault.open(cluster_id).filter(kind__in=(PARTITION, *IMPAIRMENTS))
        if (target := member_on(fault.target)) in members
        and ((peer := member_on(fault.peer)) in members or not fault.peer)
    }
