"""Injects and clears the impairments of `core.lib.impairments`. etcd and the simulated network read the rows."""

from django.db.models import Q

from core.lib.impairments import BY_VERB, IMPAIRMENTS, Impairment, Peer
from core.lib.language import noted
from core.models import Fault
from core.simulator.faults import links
from core.simulator.faults.acts import Act, NothingToDo


def impair(act: Act) -> str:
    """Inject the impairment of the verb. It replaces an active one of the same kind in the same place."""
    impairment = BY_VERB[act.verb]
    peer, amount = impairment.parse(act.peer)
    if peer:
        links.check_link(act, peer)
    values = {"fault": impairment.describe(amount), "place": impairment.place(act.target, peer)}
    active = Fault.open(act.cluster.pk).filter(_placed(impairment, act.target, peer))
    if active.filter(amount=amount).exists():
        raise NothingToDo(noted("{place} already has {fault}", **values))
    active.update(healed=act.now)
    Fault.objects.create(
        cluster=act.cluster, kind=impairment.kind, target=act.target, peer=peer, amount=amount, since=act.now
    )
    act.transaction.transport.load()
    return impairment.injected.format(**values)


def clear(act: Act) -> str:
    """End the impairment that the argument `KIND [PEER]` names, or without an argument every impairment of the target."""
    kind, _, peer = act.peer.partition(" ")
    impairment = IMPAIRMENTS.get(kind) or BY_VERB.get(kind)
    if kind and impairment is None:
        names = ", ".join(IMPAIRMENTS)
        raise NothingToDo(noted("unknown kind of fault {kind!r}; choose from: {names}", kind=kind, names=names))
    active = Fault.open(act.cluster.pk).filter(kind__in=[impairment.kind] if impairment else IMPAIRMENTS)
    if impairment and peer:
        active = active.filter(_placed(impairment, act.target, peer))
    elif not (impairment and (exact := active.filter(target=act.target, peer="")).exists()):
        active = active.filter(links.touching(act.target))
    else:
        active = exact
    found = list(active)
    if not found:
        raise act.refuse(noted("{target} has no such fault"))
    active.update(healed=act.now)
    act.transaction.transport.load()
    return links.removed(act.target, found)


def _placed(impairment: Impairment, target: str, peer: str) -> Q:
    ends = Q(target=target, peer=peer)
    if peer and impairment.peer is not Peer.DESTINATION:
        ends |= Q(target=peer, peer=target)
    return ends & Q(kind=impairment.kind)
