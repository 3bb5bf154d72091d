"""The form that chooses the period of a recording, and its download."""

from functools import partial

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET

from core.lib.language import language, translate_noted
from core.simulator.engine.history.past import Forgotten
from core.simulator.jobs import positions
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed
from core.web.common.access.visitor import requester_for, visitor_of
from core.web.common.found import cluster_named
from core.web.common.pages import is_connected, waits_for_job
from core.web.dashboard.history.document import history_of
from core.web.dashboard.recording.jobs import KIND, record
from core.web.dashboard.recording.period import DEFAULT_SECONDS, SECONDS_MAX, BadPeriod, period_of, stored_period

INCIDENTS_MAX = 20


@require_GET
@ensure_csrf_cookie  # it identifies the browser that asks for the progress
def form(request: HttpRequest, name: str) -> HttpResponse:
    """Offer the last ten minutes and the newest incidents."""
    stored = stored_period(cluster_named(name))
    first, now = stored.seconds(stored.start), stored.seconds(stored.end)
    incidents = history_of(stored.cluster, stored.end, now)["incidents"][::-1][:INCIDENTS_MAX]
    context = {
        "cluster": stored.cluster,
        "start": max(first, now - DEFAULT_SECONDS),
        "end": now,
        "incidents": [each | {"end": min(each["end"], each["start"] + SECONDS_MAX, now)} for each in incidents],
    }
    return render(request, "recording/form.html", context)


@waits_for_job
@require_GET
def download(request: HttpRequest, name: str) -> HttpResponse:
    """Return the period between `?from=` and `?to=` as a file."""
    client = JobClient(KIND, requester_for(visitor_of(request)), is_connected)
    publish = partial(positions.publish, kind=positions.PERCENT)
    try:
        period = period_of(cluster_named(name), request.GET.get("from", ""), request.GET.get("to", ""))
        content = record(client, period, language(), publish)
    except (BadPeriod, Forgotten, JobFailed) as error:
        return HttpResponse(translate_noted(str(error)), "text/plain; charset=utf-8", 400)
    finally:
        publish(0)
    headers = {"Content-Disposition": f'attachment; filename="{name}.html"', "Cache-Control": "no-store"}
    return HttpResponse(content, headers=headers)
