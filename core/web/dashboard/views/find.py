"""Serves the results of *Find* as an htmx fragment."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET

from core.lib.kube import unreadable
from core.lib.language import translate_noted
from core.simulator.engine.history.past import Forgotten
from core.web.common.found import cluster_named
from core.web.dashboard.views.inspector import requested_view


@never_cache
@require_GET
def find(request: HttpRequest, name: str) -> HttpResponse:
    """List what matches `?q=`: now, or with `?at=` at an earlier time."""
    from core.web.dashboard.search import Results, search  # on first use, like the panels

    try:
        with unreadable.collecting() as met:
            results = search(requested_view(request, cluster_named(name)), request.GET.get("q", ""))
    except Forgotten as error:
        results = Results(error=translate_noted(str(error)))
    return render(request, "dashboard/find_results.html", {"results": results, "unreadable": unreadable.notices(met)})
