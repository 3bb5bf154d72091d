"""Serves an open part of the diagram as an HTML fragment."""

from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_GET

from core.lib.language import retold
from core.simulator.engine.history.past import Forgotten
from core.web.common.found import cluster_named
from core.web.dashboard.parts.model import Detail
from core.web.dashboard.views.inspector import requested_view


@require_GET
def part(request: HttpRequest, name: str) -> HttpResponse:
    """Return the part that `?name=` names: now, or with `?at=` at an earlier time."""
    from core.web.dashboard.parts.rendering import detail_of, html_of  # on first use, like the panels

    cluster = cluster_named(name)
    try:
        detail = detail_of(requested_view(request, cluster), request.GET.get("name", ""))
    except Forgotten as error:
        detail = Detail([], [], note=retold(str(error)))
    return HttpResponse(html_of(detail), headers={"Cache-Control": "no-store"})
