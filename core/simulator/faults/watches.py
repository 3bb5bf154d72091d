"""What can go wrong with the watches of a component: it misses an event, or has to list again.

The cluster's worker reads the rows that this module writes (`core.simulator.engine.injection.dropped_events`).
"""

from django.db.models import Q, QuerySet

from core.lib.kube.resources import REGISTRY
from core.models import DROP, LAPSES, RELIST, Component, Fault, State
from core.simulator.faults import wordings
from core.simulator.faults.acts import Act

WATCH_NOTHING = frozenset({"apiserver", "runtime"})
"""Components that hear of the cluster's objects in other ways than by a watch, or of none."""


def lose_event(act: Act) -> str:
    """Whoever drives the component sees to it, and turns the fault into a drift when the event is lost."""
    _check_watching(act)
    if act.peer and act.peer not in REGISTRY:
        raise act.refuse(wordings.UNKNOWN_RESOURCE)
    if _lapses(act).exists():
        raise act.refuse(wordings.LOSES_ALREADY)
    Fault.objects.create(cluster=act.cluster, kind=DROP, target=act.target, peer=act.peer, since=act.now)
    return (wordings.LOSES_OF if act.peer else wordings.LOSES).format(target=act.target, peer=act.peer)


def list_anew(act: Act) -> str:
    """As if its watch had ended with *too old resource version*."""
    _check_watching(act)
    if not _lapses(act).update(kind=RELIST):
        Fault.objects.create(cluster=act.cluster, kind=RELIST, target=act.target, since=act.now)
    return wordings.LISTS.format(target=act.target)


def forget(act: Act, row: Component) -> None:
    """The component ended, or its machine: what it had in memory is gone, and with it what that had missed."""
    ended = Q(target__endswith=f"/{row.node}") if row.kind == "node" else Q(target=row.target)
    found = Fault.objects.filter(ended, cluster=act.cluster, kind__in=LAPSES, healed=None)
    found.update(healed=act.now)


def _check_watching(act: Act) -> None:
    row = Component.objects.get(cluster=act.cluster, target=act.target)
    if row.kind in WATCH_NOTHING:
        raise act.refuse(wordings.WATCHES_NOTHING)
    if row.state == State.STOPPED:
        raise act.refuse(wordings.WATCHES_NOT)


def _lapses(act: Act) -> QuerySet[Fault]:
    return Fault.objects.filter(cluster=act.cluster, kind__in=LAPSES, target=act.target, healed=None)
