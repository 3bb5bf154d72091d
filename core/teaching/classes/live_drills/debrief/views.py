"""The instructor's requests during and after a debrief."""

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from core.models import Course, LiveDrill
from core.teaching.classes.forms import ShortText
from core.teaching.classes.live_drills.console.exercises import title_of
from core.teaching.classes.live_drills.debrief import navigation
from core.teaching.classes.live_drills.debrief.chain import stored_chain
from core.teaching.classes.live_drills.debrief.chain_page import chain_page
from core.teaching.classes.live_drills.debrief.download import debrief_csv, debrief_html
from core.teaching.classes.live_drills.debrief.solution import links_of
from core.teaching.classes.live_drills.debrief.steps import drill_of
from core.teaching.classes.lookup import course_to_edit, course_with
from core.web.common.errors import BadRequest
from core.web.common.forms import CommandForm
from core.web.common.pages import waits_for_job
from core.web.common.security import framed

FILES = {"html": debrief_html, "csv": debrief_csv}


class StepForm(CommandForm):
    """The step to show, and the step that the console showed."""

    step = ShortText()
    shown = ShortText()


@require_POST
def go_to_step(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Show another step in the room view."""
    live = _ended_live_drill(course_to_edit(request, code), number)
    try:
        fields = StepForm.read(request.POST)
        navigation.go_to(live, fields["step"], fields["shown"])
    except BadRequest as error:
        messages.warning(request, str(error))
    return redirect("live-console", live.course.code)


@require_GET
def chain_diagrams(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Return the diagrams of an outage's chain, for a frame in the room view."""
    live = _ended_live_drill(course_with(code), number)
    drill = drill_of(live)
    links = links_of(drill, stored_chain(live)) if drill else []
    if not any(link.diagram for link in links):
        raise Http404
    page = chain_page(title_of(live), links, has_captions=False)
    return framed(HttpResponse(page), "frame-ancestors 'self'")  # the page has the rest of its policy


@waits_for_job
@never_cache
@require_GET
def download(request: HttpRequest, code: str, number: int, form: str) -> HttpResponse:
    """Return the debrief as `html`, or the teams' results as `csv`."""
    live = _ended_live_drill(course_with(code), number)
    if form not in FILES:
        raise Http404
    headers = {"Content-Disposition": f'attachment; filename="{live.course.code}-{live.exercise}-debrief.{form}"'}
    return HttpResponse(FILES[form](live), f"text/{form}; charset=utf-8", headers=headers)


def _ended_live_drill(course: Course, number: int) -> LiveDrill:
    """Raises Http404."""
    states = (LiveDrill.State.DEBRIEF, LiveDrill.State.FINISHED)
    return get_object_or_404(course.live_drills.all(), pk=number, state__in=states)
