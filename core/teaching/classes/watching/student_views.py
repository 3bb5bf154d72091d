"""The student's side of watching. Each view returns a part of the page with the terminal."""

from http import HTTPStatus
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods, require_POST

from core.models import Enrollment, Projection, TeamMember
from core.simulator.engine.clock import WallClock
from core.teaching.classes.lookup import enrollment_in
from core.teaching.classes.watching import commands, following, notice, projection
from core.teaching.classes.watching.forms import ConsentForm
from core.teaching.labs.forms import parse_index
from core.web.common.access.visitor import visitor_of

TEAM_COMMANDS = 12


@require_POST
def notice_shown(request: HttpRequest, code: str) -> HttpResponse:
    """Record that the notice has come into view."""
    notice.explain(_enrollment(request, code))
    return HttpResponse(status=HTTPStatus.NO_CONTENT)


@never_cache
@require_http_methods(["GET", "POST"])
def status(request: HttpRequest, code: str) -> HttpResponse:
    """Show who is following, and any request to project. Take the student's answer. `?cluster=` is that of the page."""
    student = enrollment_in(request, code)
    if student is None:
        return HttpResponse()
    cluster_id = parse_index(request.GET.get("cluster")) or 0
    if request.method == "POST":
        _apply(student, cluster_id, **ConsentForm.read(request.POST))
    asked = _open_request(student)
    context = {
        "address": request.get_full_path(),
        "followers": following.current_followers(student.followers, WallClock().wall(), cluster_id),
        "projection": asked,
        "workplace": following.workplace_in(asked.cluster_id, student) if asked else None,
        "cluster_id": cluster_id,
    }
    return render(request, "classroom/watching/status.html", context)


def _open_request(student: Enrollment) -> Projection | None:
    asked = projection.projection_in(student.course_id)
    is_open = asked and asked.enrollment_id == student.pk and asked.consent != Projection.Consent.REFUSED
    return asked if is_open and not student.course.closed else None


def _apply(student: Enrollment, cluster_id: int, **fields: Any) -> None:
    projection_id = fields["projection"] or 0
    if fields["answer"]:
        projection.answer(student, projection_id, fields["answer"])
    if fields["level"]:
        projection.set_level(student, projection_id, cluster_id, fields["level"])


@never_cache
@require_GET
def team_commands(request: HttpRequest, name: str) -> HttpResponse:
    """List the last commands of the student's team, newest first."""
    student = visitor_of(request).enrollment
    members = TeamMember.objects.filter(enrollment=student.pk if student else 0, team__cluster__name=name)
    cluster_id = members.values_list("team__cluster", flat=True).first()
    if cluster_id is None:
        raise Http404
    context = {"commands": commands.recent_commands(cluster_id, limit=TEAM_COMMANDS)[::-1], "student": student}
    return render(request, "classroom/watching/team_command_list.html", context)


def _enrollment(request: HttpRequest, code: str) -> Enrollment:
    """Raises Http404 unless the browser has joined the class."""
    student = enrollment_in(request, code)
    if student is None:
        raise Http404
    return student
