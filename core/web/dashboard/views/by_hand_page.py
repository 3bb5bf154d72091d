"""The text view's page for roles. It uses only links and forms, so it works without JavaScript."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import tr, translate_noted
from core.models import Cluster
from core.models.team_roles import team_roles
from core.web.common.access.visitor import visitor_of
from core.web.common.errors import REFUSALS, NotNow, refusal
from core.web.common.found import cluster_named
from core.web.common.guards.team_routes import NOT_FOR_TEAMS
from core.web.dashboard.actions import break_or_heal, person

ROLE_VERBS = ("take-over", "hand-back")
ALL = "all"


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def page(request: HttpRequest, name: str) -> HttpResponse:
    """Show the work of each role, with the preview of `?action=`, or with `?advice` for `?role=`.

    `?page=` selects more items of `?role=`.
    A POST has `action`, or a role in `take-over` or `hand-back`.
    """
    cluster = cluster_named(name)
    try:
        if request.method == "POST":
            messages.info(request, translate_noted(_perform(request, cluster)))
            return redirect("by-hand", name)
        context, status = _requested(request, cluster), 200
    except REFUSALS as error:
        problem, status, _ = refusal(error)
        context = {"problem": problem}
    context |= _roles(request, cluster)
    return render(request, "dashboard/by_hand/page.html", context, status=status)


def _perform(request: HttpRequest, cluster: Cluster) -> str:
    from core.web.dashboard.by_hand_actions import hand_back_all, perform_action, role_in

    by = person(request)
    if visitor_of(request).member and any(verb in request.POST for verb in ROLE_VERBS):
        raise NotNow(tr(NOT_FOR_TEAMS))
    if request.POST.get("hand-back") == ALL:
        return hand_back_all(cluster, by=by)
    for verb in ROLE_VERBS:
        if verb in request.POST:
            role = role_in({"role": request.POST[verb]})
            return break_or_heal(cluster, {"verb": verb, "target": role.target}, by=by)
    return perform_action(cluster, request.POST, visitor_of(request))


def _requested(request: HttpRequest, cluster: Cluster) -> dict[str, Any]:
    from core.web.dashboard.by_hand_actions import advice_context, preview_fields

    if "action" in request.GET:
        return {"preview": preview_fields(cluster, request.GET, by=person(request))}
    return advice_context(cluster, request.GET) if "advice" in request.GET else {}


def _roles(request: HttpRequest, cluster: Cluster) -> dict[str, Any]:
    from core.web.dashboard.inspect.by_hand import free_roles
    from core.web.dashboard.inspect.role_words import WORDS
    from core.web.dashboard.parts.by_hand.card import cards_of

    view = ClusterView.of(cluster)
    visitor = visitor_of(request)
    may_act, team = visitor.may_change(cluster.name), team_roles(visitor.member)
    paged_role = request.GET.get("role", "")
    number = request.GET.get("page", "")[:9]
    page = int(number) if number.isdecimal() else 1
    return {
        "cluster": cluster,
        "work_cards": cards_of(view, may_act=may_act, paged_role=paged_role, page=page, team=team),
        "offers": [(role, WORDS[role]) for role in free_roles(view) if may_act and team is None],
    }
