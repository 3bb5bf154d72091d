"""Serves an access matrix as JSON."""

import orjson
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.utils.cache import get_conditional_response
from django.views.decorators.http import require_GET

from core.lib.language import translate_noted
from core.simulator.engine.history.past import Forgotten
from core.web.common.found import cluster_named
from core.web.dashboard.views.inspector import requested_view


@require_GET
def matrix(request: HttpRequest, name: str) -> HttpResponse:
    """Return the matrix that `?name=` names: now, or with `?at=` at an earlier time."""
    from core.web.dashboard.matrices.model import Filters, Matrix  # on first use, like the panels
    from core.web.dashboard.matrices.selection import MATRICES, matrix_of, version_of

    cluster, query = cluster_named(name), request.GET
    if (selected := query.get("name", "connections")) not in MATRICES:
        return JsonResponse({"error": f"unknown matrix; choose from: {', '.join(MATRICES)}"}, status=400)
    filters = Filters(query.get("rows", ""), query.get("columns", ""), "built-in" in query)
    try:
        view = requested_view(request, cluster)
    except Forgotten as error:
        return _json(Matrix(note=translate_noted(str(error))))
    version = version_of(view, selected)
    response = get_conditional_response(request, etag=version) or _json(matrix_of(view, selected, filters))
    response.headers["ETag"] = version
    return response


def _json(content: object) -> HttpResponse:
    headers = {"Cache-Control": "private, no-cache"}
    return HttpResponse(orjson.dumps(content), content_type="application/json", headers=headers)
