"""Faults that only store a row, which the engine applies: load, resource pressure, and the faults of node pools."""

from django.db.models import QuerySet

from core.lib.apimachinery.formats import label_value
from core.lib.kube.node_pools import FAIL_CREATE, FAIL_JOIN
from core.lib.kube.rates import parse_rate
from core.lib.language import noted
from core.models import LOAD, SHORTAGE, Fault
from core.simulator.faults import wordings
from core.simulator.faults.acts import Act

RESOURCES = ("memory", "disk", "pids")
POOL_MESSAGES = {
    FAIL_CREATE: noted("the cloud has no capacity for new machines of {scope}"),
    FAIL_JOIN: noted("new machines of {scope} cannot join the cluster"),
}


def load(act: Act) -> str:
    """From now on `peer` requests a second come to the Service, in the place of those that came."""
    if not (stages := parse_rate(act.peer)):
        raise act.refuse(wordings.NO_NUMBER)
    requests = act.peer if stages[0][2] else str(stages[0][0])
    _open(act, LOAD).update(healed=act.now)
    _begin(act, LOAD, requests)
    return wordings.LOADED.format(service=act.target.removeprefix("service/"), requests=requests)


def unload(act: Act) -> str:
    """Nobody asks the Service for anything any more."""
    if not _open(act, LOAD).update(healed=act.now):
        raise act.refuse(wordings.NOT_LOADED)
    return wordings.UNLOADED.format(service=act.target.removeprefix("service/"))


def exhaust(act: Act) -> str:
    """Something outside of any pod takes so much of the node that its kubelet has to act."""
    if act.peer not in RESOURCES:
        raise act.refuse(wordings.NO_RESOURCE)
    if _open(act, SHORTAGE).filter(peer=act.peer).exists():
        raise act.refuse(wordings.SHORT_ALREADY)
    _begin(act, SHORTAGE, act.peer)
    return wordings.SHORT[act.peer].format(node=act.target.removeprefix("node/"))


def relieve(act: Act) -> str:
    """It gives back what it took: all of it, if no `peer` says what."""
    taken = _open(act, SHORTAGE)
    if not (taken.filter(peer=act.peer) if act.peer else taken).update(healed=act.now):
        raise act.refuse(wordings.NOT_SHORT)
    return wordings.RELIEVED.format(node=act.target.removeprefix("node/"))


def fail_pool(act: Act) -> str:
    """Start a fault for the pool, or for the zone or image in the argument."""
    if label_value(act.peer):
        raise act.refuse(noted("{peer!r} is not the name of a zone or a machine image"))
    if _open(act, act.verb).filter(peer=act.peer).exists():
        raise act.refuse(noted("{target} already has this fault"))
    _begin(act, act.verb, act.peer)
    return POOL_MESSAGES[act.verb].format(scope=act.peer or act.target)


def clear_pool(act: Act) -> str:
    """End the faults that the argument `KIND [VALUE]` names, or without an argument all faults of the pool."""
    named = dict(zip(("kind", "peer"), act.peer.split(maxsplit=1), strict=False))
    if not Fault.open(act.cluster.pk).filter(target=act.target, **named).update(healed=act.now):
        raise act.refuse(noted("{target} has no matching fault"))
    return noted("the fault of {target} was cleared", target=act.target)


def _open(act: Act, kind: str) -> QuerySet[Fault]:
    return Fault.objects.filter(cluster=act.cluster, kind=kind, target=act.target, healed=None)


def _begin(act: Act, kind: str, of: str) -> None:
    Fault.objects.create(cluster=act.cluster, kind=kind, target=act.target, peer=of, since=act.now)
