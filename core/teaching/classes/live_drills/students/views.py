"""A student's way into a live drill, and the parts of other pages that follow its state."""

from contextlib import suppress
from typing import Any

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET, require_http_methods, require_POST
from django_htmx.http import HttpResponseClientRedirect

from core.lib.language import tr
from core.models import Enrollment, LiveDrill, Team, TeamMember
from core.teaching.classes.live_drills import teams
from core.teaching.classes.live_drills.lookup import current_live_drill
from core.teaching.classes.live_drills.students import memberships
from core.teaching.classes.lookup import enrollment_in
from core.teaching.classes.watching import notice
from core.teaching.labs.forms import parse_index
from core.web.common.errors import BadRequest
from core.web.common.security import HtmxHttpRequest

TEMPLATES = "classroom/live/students"


@never_cache
@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def live_drill(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Show the waiting page, or redirect to the team's cluster. Only a POST joins a team, so a link preview does not."""
    enrollment = enrollment_in(request, code)
    if enrollment is None:
        return _leave(request, redirect("join-class", code))
    live = current_live_drill(enrollment.course)
    if live is None or enrollment.course.closed:
        messages.info(request, tr("This class has no live drill right now."))
        return _leave(request, redirect("my-labs"))
    if request.method == "POST":
        if not live.is_over:
            with suppress(LiveDrill.DoesNotExist):  # an instructor has just canceled it
                teams.join(live, enrollment)
        return redirect("live-drill", code)
    member = memberships.member_of(live, enrollment)
    if member is not None and (url := memberships.team_url(member)):
        return _leave(request, redirect(url))
    context = _waiting_context(live, enrollment, member)
    if request.htmx:
        return render(request, f"{TEMPLATES}/place.html", context)
    if member is not None:  # otherwise, the request may be a prefetch that the student never sees
        notice.explain(enrollment)
    return render(request, f"{TEMPLATES}/waiting.html", context)


def _waiting_context(live: LiveDrill, enrollment: Enrollment, member: TeamMember | None) -> dict[str, Any]:
    """The context has the state of the live drill but not the row, whose exercise is secret until the start."""
    context: dict[str, Any] = {"person": enrollment, "code": enrollment.course.code}
    context |= {"state": live.state, "is_over": live.is_over}
    if member is None:
        return context
    context |= _team_context(member)
    if live.state == LiveDrill.State.WAITING and live.team_size > 1:
        context["open_teams"] = memberships.teams_with_room(member)
        context["can_start_team"] = len(context["students"]) > 1
    return context


def _team_context(member: TeamMember) -> dict[str, Any]:
    return {"member": member, "team": teams.name_of(member.team), "students": memberships.students_in(member.team)}


@require_POST
def switch_team(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Move the student to the team with the number `team`, or with `new` to an empty one."""
    enrollment = enrollment_in(request, code)
    live = current_live_drill(enrollment.course) if enrollment else None
    member = memberships.member_of(live, enrollment) if live and enrollment else None
    if member is not None:
        try:
            teams.move(member, _chosen_team(member.live_drill, request.POST.get("team", "")), by_student=True)
        except BadRequest as error:
            messages.error(request, str(error))
        except LiveDrill.DoesNotExist:  # an instructor has just canceled it, which the next page says
            pass
    return redirect("live-drill", code)


def _chosen_team(live: LiveDrill, choice: str) -> Team | None:
    """Raises BadRequest."""
    if choice == "new":
        return None
    number = parse_index(choice)
    team = teams.student_teams(live).filter(number=number).first() if number else None
    if team is None:
        raise BadRequest(tr(teams.UNKNOWN_TEAM))
    return team


def _leave(request: HtmxHttpRequest, response: HttpResponse) -> HttpResponse:
    """Make a redirect replace the whole page, also if a part of the page has sent the request."""
    return HttpResponseClientRedirect(response["Location"]) if request.htmx else response


@never_cache
@require_GET
def invitation(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Return the notice that leads from another page of the class to its live drill. It is empty during an exam."""
    enrollment = enrollment_in(request, code)
    live = memberships.joinable_drill(enrollment) if enrollment and not request.visitor.exams else None
    if enrollment is None or live is None:
        return HttpResponse()
    context = {"code": code, "is_member": live.members.filter(enrollment=enrollment).exists()}
    return render(request, f"{TEMPLATES}/invitation.html", context)


@never_cache
@require_GET
def team_status(request: HtmxHttpRequest, code: str, number: int) -> HttpResponse:
    """Return the team and the state of the live drill `number`, for the page of the cluster `?cluster=`.

    If the student has been moved to another team, the page goes to that team's cluster.
    """
    enrollment = enrollment_in(request, code)
    live = enrollment.course.live_drills.filter(pk=number).first() if enrollment else None
    member = memberships.member_of(live, enrollment) if live and enrollment else None
    if member is None or member.team.cluster is None:
        return _leave(request, redirect("my-labs"))
    if request.GET.get("cluster") != member.team.cluster.name:
        return _leave(request, redirect(memberships.team_url(member) or "my-labs"))
    context = _team_context(member) | {"code": code}
    return render(request, f"{TEMPLATES}/team_status.html", context)
