"""The staff's side of watching: following a student, and asking to project the terminal."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from core.lib.language import tr
from core.models import Course, Enrollment
from core.teaching.classes.lookup import course_to_edit, course_with
from core.teaching.classes.submissions.views import is_assistant
from core.teaching.classes.watching import commands, following, projection
from core.teaching.classes.watching.following import Workplace
from core.web.common.access.visitor import visitor_of
from core.web.common.security import HtmxHttpRequest

LAST_COMMANDS = 10  # on the pages that only list them


@never_cache
@require_GET
def follow(request: HtmxHttpRequest, code: str, number: int) -> HttpResponse:
    """Show a student's recent commands and their output. An htmx request gets the part that changes."""
    course = course_with(code)
    student = get_object_or_404(course.enrollments, pk=number)
    is_taking_exam = following.is_taking_exam(student)
    workplace = None if is_taking_exam else following.workplace_of(student)
    context: dict[str, Any] = {
        "course": course,
        "student": student,
        "is_taking_exam": is_taking_exam,
        "workplace": workplace,
        "is_assistant": is_assistant(request, course),
        "projection": projection.projection_in(course.pk),
    }
    if workplace:
        user = visitor_of(request).user
        following.record_follower(student, user.get_username() if user else "")
        context["commands"] = _followed_commands(workplace, student, is_masked=context["is_assistant"])[::-1]
    return render(request, f"classroom/watching/{'followed' if request.htmx else 'follow'}.html", context)


def _followed_commands(workplace: Workplace, student: Enrollment, *, is_masked: bool) -> list[tuple[Any, str]]:
    """An assistant gets no output, because it can quote a container, and needs no consent of the student."""
    if not is_masked:
        return commands.with_output(workplace.cluster.pk, student.pk)
    found = commands.recent_commands(workplace.cluster.pk, enrollment_id=student.pk, is_masked=True)
    return [(command, "") for command in found]


@require_POST
def ask_to_project(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Ask a student for consent to project their terminal."""
    course = course_to_edit(request, code)
    student = get_object_or_404(course.enrollments, pk=number)
    workplace = following.workplace_of(student)
    if workplace is None or following.is_taking_exam(student) or course.closed:
        messages.warning(request, tr("This student has no terminal that you can project now."))
    else:
        projection.ask(student, workplace)
    return redirect("follow-student", course.code, student.pk)


@require_POST
def stop_projecting(request: HttpRequest, code: str) -> HttpResponse:
    """Stop projecting, and return to the console. With `follow`, return to the page that follows the student."""
    course = course_to_edit(request, code)
    stopped = projection.projection_in(course.pk)
    projection.stop(course)
    if stopped and "follow" in request.POST:
        return redirect("follow-student", course.code, stopped.enrollment_id)
    return redirect("class", course.code)


def last_commands_context(
    request: HttpRequest, course: Course, student: Enrollment, workplace: Workplace | None
) -> dict[str, Any]:
    """Return what `classroom/watching/last_commands.html` needs."""
    if workplace is None or following.is_taking_exam(student):
        return {}
    is_masked = is_assistant(request, course)
    cluster_id = workplace.cluster.pk
    found = commands.recent_commands(cluster_id, enrollment_id=student.pk, limit=LAST_COMMANDS, is_masked=is_masked)
    return {"watched_student": student, "workplace": workplace, "last_commands": found[::-1]}
