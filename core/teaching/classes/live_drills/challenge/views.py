"""Lets a student take over the role of a teammate, such as one whose laptop is closed."""

from http import HTTPStatus

from django.http import HttpResponse
from django.shortcuts import redirect

from core.lib.language import tr
from core.models import LiveDrill
from core.teaching.classes.class_settings import courses
from core.teaching.classes.live_drills.challenge.roles import take_role
from core.teaching.classes.live_drills.lookup import current_live_drill
from core.teaching.classes.live_drills.students.memberships import member_of
from core.teaching.classes.lookup import enrollment_in
from core.web.common.errors import NotNow
from core.web.common.security import HtmxHttpRequest
from core.web.dashboard.views.commands import command


@command
def take_team_role(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Give the student the role in the field `role`. It changes no cluster, so it also works during a pause."""
    from core.web.dashboard.by_hand_actions import role_in  # on first use

    role, enrollment = role_in(request.POST), enrollment_in(request, code)
    live = current_live_drill(enrollment.course) if enrollment else None
    is_playing = live is not None and live.kind == LiveDrill.Kind.CHALLENGE and live.is_in_progress
    member = member_of(live, enrollment) if live and enrollment and is_playing else None
    if member is None or member.team.cluster is None:
        raise NotNow(tr("you can take over a teammate’s role only while your team plays a challenge"))
    with courses.locked(member.live_drill.course):
        take_role(member, role)
    if request.htmx:
        return HttpResponse(status=HTTPStatus.NO_CONTENT)
    return redirect("by-hand", member.team.cluster.name)
