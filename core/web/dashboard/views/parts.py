"""Serves an open part of the diagram as an HTML fragment."""

from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_GET

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import translate_noted
from core.models.team_roles import team_roles
from core.simulator.engine.history.past import Forgotten
from core.web.common.access.visitor import visitor_of
from core.web.common.found import cluster_named
from core.web.dashboard.parts.model import Detail
from core.web.dashboard.parts.names import BY_HAND
from core.web.dashboard.parts.node_model import Selection
from core.web.dashboard.views.inspector import requested_view

SUBJECTS_MAX, SUBJECT_LENGTH_MAX = 20, 330


@require_GET
def part(request: HttpRequest, name: str) -> HttpResponse:
    """Return the part that `?name=` names: now, or with `?at=` at an earlier time.

    A node unfolds the subjects in `?show=`. For a node or a role, the response is empty while `?version=` is still
    that of its HTML.
    """
    from core.web.dashboard.parts.rendering import changed_html, html_of  # on first use, like the panels

    cluster = cluster_named(name)
    selection = Selection([each[:SUBJECT_LENGTH_MAX] for each in request.GET.getlist("show")[:SUBJECTS_MAX]])
    part_name, version = request.GET.get("name", ""), request.GET.get("version", "")
    try:
        view = requested_view(request, cluster)
        if part_name.startswith(BY_HAND):
            html = _role_html(request, view, part_name.removeprefix(BY_HAND), version)
        else:
            html = changed_html(view, part_name, selection, version)
    except Forgotten as error:
        html = html_of(Detail([], [], note=translate_noted(str(error))))
    return HttpResponse(html, headers={"Cache-Control": "no-store"})


def _role_html(request: HttpRequest, view: ClusterView, role: str, version: str) -> str:
    from core.web.dashboard.parts.by_hand.rendering import card_html  # on first use

    visitor = visitor_of(request)
    may_act = visitor.may_change(view.cluster.name)
    return card_html(view, role, may_act=may_act, known_version=version, team=team_roles(visitor.member))
