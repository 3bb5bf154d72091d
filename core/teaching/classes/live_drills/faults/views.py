"""The part of a live drill's console in which an instructor adds a fault."""

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_GET, require_POST

from core.lib.language import tr
from core.models import LiveDrill
from core.teaching.classes.faults.choices import DURATIONS, FaultChoice
from core.teaching.classes.faults.offers import offers_in
from core.teaching.classes.forms import AddedFaultForm
from core.teaching.classes.live_drills.faults.scheduling import LEAD, add_fault
from core.teaching.classes.live_drills.faults.status import statuses
from core.teaching.classes.live_drills.lookup import clusters_of, current_live_drill
from core.teaching.classes.lookup import course_with
from core.web.common.errors import BadRequest


@require_GET
def form(request: HttpRequest, code: str) -> HttpResponse:
    """Return the form with the list of faults, for htmx."""
    live = _live_drill(code)
    groups = offers_in(clusters_of(live), is_live=True)
    context = {"course": live.course, "groups": groups, "durations": DURATIONS}
    return render(request, "classroom/live/faults/form.html", context)


@require_GET
def status(request: HttpRequest, code: str) -> HttpResponse:
    """Return the added faults and what has become of them, for htmx."""
    live = current_live_drill(course_with(code))
    return render(request, "classroom/live/faults/status.html", {"statuses": statuses(live) if live else []})


@require_POST
def add(request: HttpRequest, code: str) -> HttpResponse:
    """Add a fault to all clusters, and return to the console."""
    live = _live_drill(code)
    try:
        fields = AddedFaultForm.read(request.POST)
        if fields["duration"] is None:
            raise BadRequest(tr("choose a duration from the list"))
        added = add_fault(live, FaultChoice.parse(fields["fault"]), fields["duration"], is_hidden=fields["is_hidden"])
    except BadRequest as error:
        messages.warning(request, str(error))
    else:
        messages.info(request, tr("“{fault}” starts after {lead} s of cluster time", fault=added.title, lead=LEAD))
    return redirect("live-console", code)


def _live_drill(code: str) -> LiveDrill:
    live = current_live_drill(course_with(code))
    if live is None:
        raise Http404(tr("this class has no live drill"))
    return live
