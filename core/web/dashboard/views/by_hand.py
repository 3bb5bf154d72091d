"""The routes of a role's card: preview, action, advice and *Hand back all*."""

from collections.abc import Callable
from functools import wraps

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET

from core.models import Cluster
from core.web.common.access.visitor import visitor_of
from core.web.common.errors import REFUSALS, refusal
from core.web.common.found import cluster_named
from core.web.common.notifications import with_notification
from core.web.common.security import HtmxHttpRequest, ViewFunction
from core.web.dashboard.actions import person
from core.web.dashboard.views.commands import changed, command


def _query(view: Callable[[HttpRequest, Cluster], HttpResponse]) -> ViewFunction:
    """Decorate a view that changes nothing: require GET, and send an error as plain text."""

    @require_GET
    @never_cache
    @wraps(view)
    def queried(request: HttpRequest, name: str) -> HttpResponse:
        try:
            return view(request, cluster_named(name))
        except REFUSALS as error:
            problem, status, _ = refusal(error)
            return HttpResponse(problem, "text/plain; charset=utf-8", status)

    return queried


@_query
def preview(request: HttpRequest, cluster: Cluster) -> HttpResponse:
    """Return what `?action=` would send, and what would follow, as JSON."""
    from core.web.dashboard.by_hand_actions import preview_fields  # on first use, like the panels

    return JsonResponse(preview_fields(cluster, request.GET, by=person(request)))


@_query
def advice(request: HttpRequest, cluster: Cluster) -> HttpResponse:
    """Return what the real loop of `?role=` would do now, as an HTML fragment."""
    from core.web.dashboard.by_hand_actions import advice_context

    return render(request, "dashboard/by_hand/advice.html", advice_context(cluster, request.GET))


@command
def act(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Send the requests of `action` as the visitor's Kubernetes user."""
    from core.web.dashboard.by_hand_actions import perform_action

    cluster = cluster_named(name)
    message = perform_action(cluster, request.POST, visitor_of(request))
    return with_notification(changed(request, cluster), message)


@command
def hand_back(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Hand back every role."""
    from core.web.dashboard.by_hand_actions import hand_back_all

    cluster = cluster_named(name)
    message = hand_back_all(cluster, by=person(request))
    return with_notification(changed(request, cluster), message)
