"""The staff's side of watching: following a student, and asking to project the terminal."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST
from django_htmx.http import HttpResponseClientRefresh

from core.lib.language import tr
from core.models import Course, Enrollment
from core.teaching.classes.console.help_requests import open_requests
from core.teaching.classes.lookup import course_to_edit, course_with
from core.teaching.classes.submissions.views import is_assistant
from core.teaching.classes.watching import commands, following, projection
from core.teaching.classes.watching.following import Workplace
from core.teaching.labs.forms import parse_index
from core.web.common.access.visitor import visitor_of
from core.web.common.security import HtmxHttpRequest

LAST_COMMANDS = 10  # on the pages that only list them


@never_cache
@require_GET
def follow(request: HtmxHttpRequest, code: str, number: int) -> HttpResponse:
    """Show a student's recent commands in one cluster, and their output. An htmx request gets the part that changes."""
    course = course_with(code)
    student = get_object_or_404(course.enrollments, pk=number)
    is_taking_exam = following.is_taking_exam(student)
    workplace = None if is_taking_exam else _selected_workplace(request, student)
    if workplace and request.htmx and "cluster" not in request.GET:
        return HttpResponseClientRefresh()  # the page had no cluster, and stays with this one from now on
    context: dict[str, Any] = {
        "course": course,
        "student": student,
        "is_taking_exam": is_taking_exam,
        "workplace": workplace,
        "selected": str(workplace.cluster.pk) if workplace else request.GET.get("cluster", ""),
        "last_used": None if is_taking_exam else following.workplace_of_last_command(student),
        "is_assistant": is_assistant(request, course),
        **projection_context(course),
    }
    if workplace:
        user = visitor_of(request).user
        following.record_follower(student, workplace.cluster.pk, user.get_username() if user else "")
        context["commands"] = _followed_commands(workplace, student, is_masked=context["is_assistant"])[::-1]
        asking = {(each.enrollment_id, each.cluster_id) for each in open_requests(course)}
        context["asks_for_help"] = (student.pk, workplace.cluster.pk) in asking
    return render(request, f"classroom/watching/{'followed' if request.htmx else 'follow'}.html", context)


def _selected_workplace(request: HttpRequest, student: Enrollment) -> Workplace | None:
    """Return the student's cluster with the ID `?cluster=`, or without an ID the one that the student is using."""
    if "cluster" not in request.GET:
        return following.workplace_of(student)
    return following.workplace_in(parse_index(request.GET.get("cluster")) or 0, student)


def _to_follow(course: Course, enrollment_id: int, cluster_id: int | None) -> HttpResponse:
    query = {"cluster": cluster_id} if cluster_id else None
    return redirect(reverse("follow-student", args=[course.code, enrollment_id], query=query))


def _followed_commands(workplace: Workplace, student: Enrollment, *, is_masked: bool) -> list[tuple[Any, str]]:
    """An assistant gets no output, because it can quote a container, and needs no consent of the student."""
    if not is_masked:
        return commands.with_output(workplace.cluster.pk, student.pk)
    found = commands.recent_commands(workplace.cluster.pk, enrollment_id=student.pk, is_masked=True)
    return [(command, "") for command in found]


@require_POST
def ask_to_project(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Ask a student for consent to project their terminal in the cluster that the page follows."""
    course = course_to_edit(request, code)
    student = get_object_or_404(course.enrollments, pk=number)
    workplace = _selected_workplace(request, student)
    if workplace is None or following.is_taking_exam(student) or course.closed:
        messages.warning(request, tr("This student has no terminal that you can project now."))
    else:
        projection.ask(student, workplace)
    return _to_follow(course, student.pk, workplace.cluster.pk if workplace else None)


@require_POST
def stop_projecting(request: HttpRequest, code: str) -> HttpResponse:
    """Stop projecting, and return to the console. With a cluster's ID in `follow`, return to following the student."""
    course = course_to_edit(request, code)
    stopped = projection.projection_in(course.pk)
    projection.stop(course)
    if stopped and "follow" in request.POST:
        return _to_follow(course, stopped.enrollment_id, parse_index(request.POST.get("follow")))
    return redirect("class", course.code)


def projection_context(course: Course) -> dict[str, Any]:
    """Return what `classroom/watching/projection_status.html` needs."""
    current = None if course.closed else projection.projection_in(course.pk)
    return {"projection": current, "projected": projection.projected_workplace(current)}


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
