"""The text view: the dashboard as tables and an event log. htmx reloads it every two seconds."""

from typing import TYPE_CHECKING, Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.lib.kube import unreadable
from core.lib.language import translate_noted
from core.models import Cluster
from core.models.team_roles import team_roles
from core.simulator.engine.history.past import Forgotten
from core.simulator.faults.manual_roles import offers_manual_roles
from core.web.common.access.rights import Permission
from core.web.common.access.visitor import visitor_of
from core.web.common.found import cluster_named
from core.web.common.security import HtmxHttpRequest
from core.web.dashboard.feed.scribe import mark_watched
from core.web.dashboard.inspect.panel_access import as_seen
from core.web.dashboard.inspect.text_view import log
from core.web.dashboard.parts.node_model import Selection
from core.web.dashboard.views.inspector import requested_view
from core.web.dashboard.views.reconciliation import requested_reconciliation

if TYPE_CHECKING:
    from core.web.dashboard.parts.by_hand.card import WorkCard

PARTS_LISTED = 100  # of each kind
ENDED_SECONDS = 900  # of cluster time, in which the page looks for incidents that have ended


@ensure_csrf_cookie
@require_GET
def text(request: HtmxHttpRequest, name: str) -> HttpResponse:
    """Show the text view, or only its tables for htmx. `?at=` selects a past time."""
    cluster = cluster_named(name)
    mark_watched(cluster)
    if request.htmx:
        return text_tables(request, cluster)
    try:
        view = requested_view(request, cluster)
    except Forgotten as gone:
        view = as_seen(ClusterView.at(cluster, gone.earliest), visitor_of(request).rights(name))
    context = tables_context(request, cluster, view) | parts_in(request, view) | followed_in(request, view)
    may_change = not view.is_past and visitor_of(request).may_change(name)
    context["offers_roles"] = may_change and offers_manual_roles(cluster)
    reviewed = visitor_of(request).reviewed(name)
    context["reviewed_course"] = reviewed.course if reviewed else None
    return render(request, "dashboard/text.html", context)


def followed_in(request: HttpRequest, view: ClusterView) -> dict[str, Any]:
    """Return the reconciliation that `?follow=` selects, or why there is none."""
    if "follow" not in request.GET:
        return {"may_follow": not view.hidden}
    try:
        return {"followed": requested_reconciliation(request, view, has_snapshot=False)}
    except (Forgotten, NothingThere) as error:
        return {"not_followed": translate_noted(str(error))}


def parts_in(request: HttpRequest, view: ClusterView) -> dict[str, Any]:
    """Return the parts of the diagram that the page offers, and the one that `?parts=` opens."""
    from core.web.dashboard.parts.rendering import detail_of, part_names

    name = request.GET.get("parts", "")
    names = part_names(view, PARTS_LISTED)
    return {"part_names": names, "detail": detail_of(view, name, Selection(is_everything=True)) if name else None}


def text_tables(request: HttpRequest, cluster: Cluster) -> HttpResponse:
    """Render the current tables for htmx. A page that shows the past does not reload them."""
    view = as_seen(ClusterView.of(cluster), visitor_of(request).rights(cluster.name))
    return render(request, "dashboard/text_tables.html", tables_context(request, cluster, view))


def tables_context(request: HttpRequest, cluster: Cluster, view: ClusterView) -> dict[str, Any]:
    """What the tables show. Whose processes drive the cluster is for those who may change it."""
    with unreadable.collecting() as met:
        context = _context(request, cluster, view)
    names = dict.fromkeys([*met, *view.simulator_gaps.values()])
    return context | {"notes": (*unreadable.notices(names), *context["notes"])}


def _context(request: HttpRequest, cluster: Cluster, view: ClusterView) -> dict[str, Any]:
    from core.analysis.incidents.detection import failing
    from core.analysis.incidents.ended import likely_times
    from core.analysis.incidents.grouping import incidents
    from core.web.dashboard.expected_problems import split_expected
    from core.web.dashboard.failure_stages import stages_of
    from core.web.dashboard.incident_reports import PROBLEMS_MAX, pane_context
    from core.web.dashboard.inspect.text_view.tables import (
        tables,  # it imports most panels, which would delay the start
    )
    from core.web.dashboard.marks.text_rows import mark_rows
    from core.web.dashboard.outlook import outlook_fields
    from core.web.dashboard.reconciliations.playback import of_newest_step
    from core.web.dashboard.search import search
    from core.web.dashboard.withholding import hides_answers

    visitor, age = visitor_of(request), log.age(view)
    results = search(view, request.GET.get("q") or request.POST.get("q", ""))
    only = frozenset(results.subjects) if results and results.is_filter else None
    found = tables(view, only) | ({} if Permission.WORK in visitor.rights(cluster.name) else {"workers": None})
    lines = log.with_ids(log.lines(view, age))
    more = {"age": age, "was": view.is_past, "log": lines, "may": visitor.offered(cluster.name)}
    problems = failing(view)
    unexpected, expected = split_expected(view, problems)
    found["marks"] = mark_rows(view, problems, only)
    found["cluster"] = view.cluster
    found["work_cards"] = _work_cards(request, view) if view.manual_roles else ()
    found["stepped"] = of_newest_step(view) if view.cluster.paused else None
    outlook: dict[str, Any] = {}
    if not hides_answers(view):
        current, seen = incidents(view, unexpected), likely_times(view, view.now - ENDED_SECONDS)
        found |= pane_context(view, current, may_work=Permission.WORK in visitor.rights(cluster.name), seen=seen)
        outlook = outlook_fields(view, current)
        stages = stages_of(view, outlook, current, incidents(view, expected) if expected else ())
        failing_subjects = [{"subject": problem.subject} for problem in problems[:PROBLEMS_MAX]]
        found["failure_report"] = {"stages": stages, "problems": failing_subjects}
    return {"results": results, "warnings": problems, "outlook": outlook, **more, **found}


def _work_cards(request: HttpRequest, view: ClusterView) -> list[WorkCard]:
    from core.web.dashboard.parts.by_hand.card import cards_of

    visitor = visitor_of(request)
    return cards_of(view, may_act=visitor.may_change(view.cluster.name), team=team_roles(visitor.member))
