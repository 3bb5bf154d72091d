"""Serves the document of the Application view."""

import orjson
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.views.decorators.http import conditional_page, require_GET

from core.lib.language import translate_noted
from core.simulator.engine.history.past import Forgotten
from core.web.common.found import cluster_named
from core.web.dashboard.application.model import Document
from core.web.dashboard.views.inspector import requested_view

VALUES_MAX, LENGTH_MAX = 100, 700


@require_GET
@conditional_page
def application(request: HttpRequest, name: str) -> HttpResponse:
    """Return the document: now, or with `?at=` at an earlier time. `focus` and `open` can be repeated."""
    from core.web.dashboard.application.cache import document_json  # on first use, like the panels
    from core.web.dashboard.application.document import Query

    cluster = cluster_named(name)
    focus, opened = request.GET.getlist("focus"), request.GET.getlist("open")
    if followed := request.GET.get("request"):
        focus = [f"packet/{followed}"]
    if len(focus) > VALUES_MAX or any(len(subject) > LENGTH_MAX for subject in focus):
        error = f"`focus` takes at most {VALUES_MAX} subjects of {LENGTH_MAX} characters each"
        return JsonResponse({"error": error}, status=400)
    try:
        view = requested_view(request, cluster)
        namespace, workload = request.GET.get("namespace", ""), request.GET.get("workload", "")
        query = Query(focus, set(opened), namespace, workload=workload, hides_fields="hide_fields" in request.GET)
        content = document_json(view, query, is_traffic_map=request.GET.get("level") == "traffic")
    except Forgotten as forgotten:
        content = orjson.dumps(Document(notes=[translate_noted(str(forgotten))]))
    headers = {"Cache-Control": "private, no-cache"}
    return HttpResponse(content, content_type="application/json", headers=headers)
