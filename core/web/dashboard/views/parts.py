"""Serves an open part of the diagram as an HTML fragment."""

from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_GET

from core.lib.language import retold
from core.simulator.engine.history.past import Forgotten
from core.web.common.found import cluster_named
from core.web.dashboard.parts.model import Detail
from core.web.dashboard.parts.node_model import Selection
from core.web.dashboard.views.inspector import requested_view

SUBJECTS_MAX, SUBJECT_LENGTH_MAX = 20, 330


@require_GET
def part(request: HttpRequest, name: str) -> HttpResponse:
    """Return the part that `?name=` names: now, or with `?at=` at an earlier time.

    A node unfolds the subjects in `?show=`. Its response is empty while `?version=` is still that of its HTML.
    """
    from core.web.dashboard.parts.rendering import changed_html, html_of  # on first use, like the panels

    cluster = cluster_named(name)
    selection = Selection([each[:SUBJECT_LENGTH_MAX] for each in request.GET.getlist("show")[:SUBJECTS_MAX]])
    try:
        view = requested_view(request, cluster)
        html = changed_html(view, request.GET.get("name", ""), selection, request.GET.get("version", ""))
    except Forgotten as error:
        html = html_of(Detail([], [], note=retold(str(error))))
    return HttpResponse(html, headers={"Cache-Control": "no-store"})
