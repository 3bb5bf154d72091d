"""Partitions: cutting one link, splitting members or nodes into groups, and healing links."""

from collections.abc import Sequence

from django.db.models import Q, QuerySet

from core.lib.impairments import APISERVER, ETCD, IMPAIRMENTS, NODES
from core.lib.impairments.groups import describe_groups, links_between, parse_groups
from core.lib.language import noted
from core.models import PARTITION, Fault
from core.simulator.faults import wordings
from core.simulator.faults.acts import Act, NothingToDo
from core.simulator.faults.target_kinds import kind_of


def partition(act: Act) -> str:
    """Cut the link between the target and the peer in both directions."""
    if not act.peer:
        raise act.refuse(wordings.NO_PEER)
    check_link(act, act.peer)
    if _active(act).filter(kind=PARTITION).exists():
        raise act.refuse(wordings.CUT_ALREADY)
    Fault.objects.create(cluster=act.cluster, kind=PARTITION, target=act.target, peer=act.peer, since=act.now)
    return _with_quorum(act, noted("{target} was partitioned from {peer}", target=act.target, peer=act.peer))


def split(act: Act) -> str:
    """Cut every link between the groups in the argument. Links that are already cut stay so."""
    if act.target == ETCD:
        ends = [member.name for member in act.transaction.members]
    else:
        ends = [*act.cluster.components.filter(kind="node").values_list("target", flat=True), APISERVER]
    groups, cut = parse_groups(act.target, act.peer, ends), Fault.cut_wires(act.cluster.pk)
    new = [link for link in links_between(groups) if frozenset(link) not in cut]
    if not new:
        raise act.refuse(noted("these groups are already partitioned from each other"))
    Fault.objects.bulk_create(
        Fault(cluster=act.cluster, kind=PARTITION, target=one, peer=other, since=act.now) for one, other in new
    )
    message = noted("the network was partitioned into the groups {groups}", groups=describe_groups(groups))
    return _with_quorum(act, message)


def heal(act: Act) -> str:
    """End the partitions and impairments of the link to the peer, or without a peer all those of the target."""
    if act.peer:
        check_link(act, act.peer)
    found = list(_active(act))
    if not found:
        raise act.refuse(wordings.NOT_CUT if act.peer else wordings.NOTHING_CUT)
    _active(act).update(healed=act.now)
    if all(fault.kind != PARTITION for fault in found):
        return _with_quorum(act, removed(act.target, found))
    if act.peer:
        return _with_quorum(act, noted("{target} was reconnected to {peer}", target=act.target, peer=act.peer))
    return _with_quorum(act, noted("all network links of {target} were reconnected", target=act.target))


def forget(act: Act) -> None:
    """End the partitions and impairments of a target that no longer exists."""
    _active(Act(act.transaction, act.verb, act.target, "")).update(healed=act.now)


def removed(target: str, faults: Sequence[Fault]) -> str:
    """Return the message for impairments that were ended."""
    if len(faults) > 1:
        return noted("{count} faults were removed from {target}", count=len(faults), target=target)
    impairment = IMPAIRMENTS[faults[0].kind]
    place = impairment.place(faults[0].target, faults[0].peer)
    return impairment.cleared.format(fault=impairment.describe(faults[0].amount), place=place)


def check_link(act: Act, peer: str) -> None:
    """Raise NothingToDo or UnknownTarget unless a network link joins the target and `peer`."""
    ends = {act.target, peer}
    kinds = {kind_of(act.cluster, end) for end in (act.target, peer) if end != APISERVER}
    if len(ends) < 2 or (kinds != {"node"} and (kinds != {"member"} or APISERVER in ends)):
        raise NothingToDo(wordings.NO_WIRE.format(target=act.target, peer=peer))


def touching(target: str) -> Q:
    """Match the faults that have `target` at either end. `etcd` and `nodes` match those of any member or node."""
    if target == ETCD:
        return Q(target__startswith=ETCD)
    if target == NODES:
        return Q(target__startswith="node/") | Q(peer__startswith="node/")
    return Q(target=target) | Q(peer=target)


def _active(act: Act) -> QuerySet[Fault]:
    active = Fault.open(act.cluster.pk).filter(kind__in=(PARTITION, *IMPAIRMENTS))
    if not act.peer:
        return active.filter(touching(act.target))
    return active.filter(Q(target=act.target, peer=act.peer) | Q(target=act.peer, peer=act.target))


def _with_quorum(act: Act, text: str) -> str:
    act.transaction.transport.load()
    if act.target != ETCD and act.transaction.member(act.target) is None:
        return text
    return f"{text}: {wordings.members_left(act.transaction.quorum_state())}"
