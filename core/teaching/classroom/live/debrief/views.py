"""The instructor's requests during and after a debrief."""

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.views.decorators.http import require_POST

from core.models import Course, LiveDrill
from core.teaching.classroom.forms import ShortText
from core.teaching.classroom.live.debrief import navigation
from core.teaching.classroom.lookup import course_to_edit
from core.web.common.errors import BadRequest
from core.web.common.forms import CommandForm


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
    return redirect("class", live.course.code)


def _ended_live_drill(course: Course, number: int) -> LiveDrill:
    """Raises Http404."""
    return get_object_or_404(course.live_drills.exclude(ended=None), pk=number)
