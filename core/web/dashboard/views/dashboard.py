"""The dashboard page, and the JSON of its first snapshot, replay and timeline. Updates arrive over the WebSocket."""

from collections.abc import Callable
from dataclasses import replace
from http import HTTPStatus
from typing import Any

import orjson
from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET

from core.lib.instance.paths import COMMAND
from core.models import Cluster
from core.simulator.engine.history.past import Forgotten
from core.simulator.engine.lifecycle.servers import server_of
from core.web.common import hooks
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import visitor_of
from core.web.common.found import cluster_named
from core.web.common.security import BESIDE, framed
from core.web.dashboard import gallery
from core.web.dashboard.feed.details import with_details
from core.web.dashboard.feed.replay import STEPS
from core.web.dashboard.feed.replay import replay as replay_of
from core.web.dashboard.feed.scribe import mark_watched
from core.web.dashboard.feed.snapshot import snapshot as picture_of
from core.web.dashboard.feed.snapshot import snapshot_then
from core.web.dashboard.feed.timeline import timeline as timeline_of
from core.web.dashboard.inspect.panel_access import filter_for
from core.web.dashboard.portable_links import refuse_damaged_time_link
from core.web.dashboard.time_links import number_in, seconds_on_clock, time_asked


@ensure_csrf_cookie
@require_GET
def dashboard(request: HttpRequest, name: str) -> HttpResponse:
    """The page. `?start=` names the starting point it was opened from, whose suggestions it shows."""
    cluster = cluster_named(name)
    context = context_of(request, cluster)
    may_be_game = cluster.pauses_at_stop or "challenge" in request.GET  # saves others a query
    context["is_game"] = may_be_game and hasattr(cluster, "challenge_run")
    if "work" in context["may"] and not context["beside"]:  # it quotes uploaded files, which viewers must not see
        context["assumptions"] = hooks.assumptions_panel(cluster)
    response = render(request, "dashboard/stage.html", context)
    return framed(response, BESIDE) if context["beside"] else response


def context_of(request: HttpRequest, cluster: Cluster) -> dict[str, Any]:
    """Return the context of the dashboard's template, and mark the cluster as watched. Raises Http404."""
    refuse_damaged_time_link(request)
    mark_watched(cluster)
    visitor = visitor_of(request)
    may_work = Permission.WORK in visitor.rights(cluster.name)
    reviewed = visitor.reviewed(cluster.name)
    return {
        "cluster": cluster,
        "whose": visitor.whose(cluster),
        "may": visitor.offered(cluster.name),
        "kubectl": may_work,
        "editable": reviewed if may_work else None,
        "reviewed_course": reviewed.course if reviewed else None,
        "teaches": Permission.TEACH in visitor.rights(),
        "is_trial": visitor.is_host and hasattr(cluster, "tried_draft"),
        "beside": "beside" in request.GET,
        "tries": suggestions(request.GET.get("start", ""), cluster.name),
    }


def suggestions(slug: str, name: str) -> list[gallery.Try]:
    """What can be tried in the cluster `name`, with commands that can be copied as they are. None for an unknown start: that
    is a link of another version."""
    try:
        tries = gallery.start_named(slug).tries
    except gallery.UnknownStart:
        return []
    if "clients" not in settings.FEATURES:
        tries = tuple(replace(one, command="") if one.command.startswith(COMMAND) else one for one in tries)
    return [replace(one, command=one.command.replace("NAME", name)) for one in tries]


@require_GET
def snapshot(request: HttpRequest, name: str) -> HttpResponse:
    """The whole picture as it is now, or with `?at=` as it was. `?compact` leaves out what the page does not draw."""
    cluster = cluster_named(name)
    time, server = time_asked(request, cluster), server_of(cluster.pk)
    shown = _feed_filter(request, cluster)
    if time is not None:
        return json_response(lambda: shown(snapshot_then(server, time)), cluster)
    if "compact" in request.GET:
        return json_response(lambda: shown(picture_of(server)), cluster)
    return json_response(lambda: shown(with_details(picture_of(server), server)), cluster)


@require_GET
def replay(request: HttpRequest, name: str) -> HttpResponse:
    """Return the changes after the time `?at=`, in batches of `?step=` virtual seconds."""
    cluster = cluster_named(name)
    least, most = STEPS
    step = min(most, max(least, number_in(request, "step") or least))
    time = time_asked(request, cluster) or cluster.started

    def read() -> dict[str, Any]:
        found = replay_of(server_of(cluster.pk), time, step)
        return found | {"batches": list(map(_feed_filter(request, cluster), found["batches"]))}

    return json_response(read, cluster)


def _feed_filter(request: HttpRequest, cluster: Cluster) -> Callable[[dict[str, Any]], dict[str, Any]]:
    rule = filter_for(cluster.pk, visitor_of(request).rights(cluster.name))
    return rule.feed_message if rule else lambda message: message


@require_GET
def timeline(request: HttpRequest, name: str) -> HttpResponse:
    """What the time bar begins with."""
    cluster = cluster_named(name)
    return json_response(lambda: timeline_of(cluster), cluster)


def json_response(make: Callable[[], dict[str, Any]], cluster: Cluster) -> HttpResponse:
    """Respond with the result of `make` as JSON, or with 410 and the earliest time if its history is gone."""
    try:
        made, status = make(), HTTPStatus.OK
    except Forgotten as gone:
        seconds = seconds_on_clock(gone.earliest, cluster.started)
        if cluster.started + seconds < gone.earliest:  # rounding tolerates a few microseconds
            seconds = round(seconds + 0.01, 2)
        made, status = {"earliest": seconds}, HTTPStatus.GONE
    return HttpResponse(orjson.dumps(made), "application/json", status, headers={"Cache-Control": "no-store"})
