"""The History page, and the JSON that every History view loads."""

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from core.lib.language import tr
from core.simulator.engine.clock import WallClock
from core.web.common.access.visitor import visitor_of
from core.web.common.found import cluster_named
from core.web.common.pages import in_a_lane
from core.web.dashboard.history.diffs import diffs_of
from core.web.dashboard.history.document import history_of, translated
from core.web.dashboard.inspect.panel_access import filter_for
from core.web.dashboard.time_links import number_in
from core.web.dashboard.views.dashboard import json_response

PARAMETERS = ("from", "to", "revision")


@require_GET
def page(request: HttpRequest, name: str) -> HttpResponse:
    """Show the history alone. `?table` starts with its text view."""
    return render(request, "dashboard/history.html", {"cluster": cluster_named(name)})


@in_a_lane
@require_GET
def data(request: HttpRequest, name: str) -> HttpResponse:
    """Return the period between `?from=` and `?to=`, or the diff of one `?revision=`."""
    cluster, clock = cluster_named(name), WallClock()
    numbers = {each: number_in(request, each) for each in PARAMETERS if each in request.GET}
    for parameter, number in numbers.items():
        if number is None:
            return JsonResponse({"error": tr("`{name}` must be a number", name=parameter)}, status=400)
    if (revision := numbers.get("revision")) is not None:
        revisions = [int(revision)] if 0 < revision <= cluster.revision else []
        rule, offset = filter_for(cluster.pk, visitor_of(request).rights(name)), clock.offset(cluster)
        shown = rule.api_object if rule else None
        return json_response(lambda: diffs_of(cluster, revisions, is_shared=False, offset=offset, shown=shown), cluster)
    start, end = numbers.get("from"), numbers.get("to")
    return json_response(lambda: translated(history_of(cluster, clock.now(cluster), start, end)), cluster)
