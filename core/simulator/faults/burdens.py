"""What can be made to weigh on a cluster: requests that come to a Service, and something that a node runs short of.

A row says that it is so; the driver of the nodes does the rest on the nodes' own disks
(`core/simulator/engine/injection/traffic.py`, `shortages.py`).
"""

from django.db.models import QuerySet

from core.lib.kube.rates import RATE_MAX, parse_rate
from core.models import LOAD, SHORTAGE, Fault
from core.simulator.faults import wordings
from core.simulator.faults.acts import Act

REQUESTS_MAX = RATE_MAX  # the name in the manual of earlier releases
RESOURCES = ("memory", "disk", "pids")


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


def _open(act: Act, kind: str) -> QuerySet[Fault]:
    return Fault.objects.filter(cluster=act.cluster, kind=kind, target=act.target, healed=None)


def _begin(act: Act, kind: str, of: str) -> None:
    Fault.objects.create(cluster=act.cluster, kind=kind, target=act.target, peer=of, since=act.now)
