"""Shows two clusters, or one cluster at two times, side by side, and lists their differences."""

from collections.abc import Mapping
from dataclasses import dataclass
from itertools import chain, islice

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET

from core.analysis.readmodel.hidden_components import as_shown, hidden_in, status_shown
from core.journal.events import Continued
from core.journal.reading import newest
from core.journal.sentences import sentence
from core.kubernetes.apiserver.store.retained import RetainedObjects
from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.lib.language import tr
from core.models import Cluster, State
from core.simulator.engine.history.past import Forgotten, position_at, status_then
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.engine.lifecycle.status import Status
from core.web.common.found import cluster_named
from core.web.common.security import POLICY, HtmxHttpRequest, framed
from core.web.dashboard.comparing import Objects, Odd, odd_objects, odd_parts
from core.web.dashboard.templatetags.formatting import clock
from core.web.dashboard.time_links import time_link

SHOWN = 100  # things that differ; more are counted


@dataclass(frozen=True, slots=True)
class Side:
    """One of the two. `at`: seconds since the cluster began; None: it is live."""

    cluster: Cluster
    at: float | None

    @property
    def title(self) -> str:
        """Its name, and when."""
        name = self.cluster.name
        return name if self.at is None else tr("{cluster} at {time}", cluster=name, time=clock(self.at))

    @property
    def parted(self) -> str:
        """When its ways parted from another's, and how exact it is."""
        began = newest(self.cluster.pk, [Continued], 1, how="fork")
        return f"{clock(began[0].time - self.cluster.started)}: {sentence(began[0].event)}" if began else ""

    @property
    def address(self) -> str:
        """The address of this side's dashboard, which shows only the diagram."""
        when = time_link(self.at, 0).removeprefix("?") + "&" if self.at is not None else ""
        return f"{reverse('stage', args=[self.cluster.name])}?{when}beside=1"


@ensure_csrf_cookie
@require_GET
def compare(request: HtmxHttpRequest, one: str, other: str) -> HttpResponse:
    """`?left=` and `?right=` are times, in seconds since the cluster began. htmx asks for the list alone."""
    sides = side(request, one, "left"), side(request, other, "right")
    found = iter(differing(*sides))
    shown = list(islice(found, SHOWN))
    context = {"sides": sides, "differing": shown, "more": sum(1 for _ in found), "here": request.get_full_path()}
    context["histories"] = [f"{reverse('history-data', args=[name])}?from=0" for name in dict.fromkeys((one, other))]
    page = "differences" if request.htmx else "compare"
    return framed(render(request, f"dashboard/{page}.html", context), POLICY)


def side(request: HttpRequest, name: str, which: str) -> Side:
    """What is asked for; nonsense means now."""
    cluster = cluster_named(name)
    try:
        at = float(request.GET[which])
    except KeyError, ValueError:
        return Side(cluster, None)
    return Side(cluster, at if 0 <= at < float("inf") else None)


def differing(one: Side, other: Side) -> chain[Odd]:
    """What runs first: there the stories part."""
    (parts, objects), (others, theirs) = state(one), state(other)
    return chain(odd_parts(parts, others), odd_objects(objects, theirs))


def state(side: Side) -> tuple[Mapping[str, str], Objects]:
    """Return the running components and the objects. A time that is no longer stored becomes the earliest one."""
    cluster, cache = side.cluster, server_of(side.cluster.pk).cache
    cache.catch_up()
    if side.at is None:
        return states(status_shown(cluster, nodes=False)), objects_in(cache)
    try:
        then = position_at(cluster, cluster.started + side.at)
    except Forgotten as error:
        then = position_at(cluster, error.earliest)
    status = as_shown(status_then(cluster, then), hidden_in(cluster.pk))
    return states(status), objects_in(RetainedObjects(cache, then.revision))


def states(status: Status) -> Mapping[str, str]:
    """Members that run by their role, everything else by its state."""
    running = {row["name"]: row["role"] or row["state"] for row in status["etcd"]["members"]}
    members = {row["name"]: row["state"] for row in status["etcd"]["members"] if row["state"] != State.RUNNING}
    return running | members | {row["name"]: row["state"] for row in status["components"]}


def objects_in(cache: WatchCache) -> Objects:
    """All of them, by their names."""
    with cache.lock:
        return {
            resource: {str(key): stored.object for key, stored in table.items()}
            for resource, table in cache.objects.items()
        }
