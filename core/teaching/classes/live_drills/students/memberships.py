"""Reads a student's teams and teammates, and the live drill that the student can join."""

from typing import NamedTuple

from django.db.models import Count
from django.urls import reverse

from core.models import Enrollment, LiveDrill, Team, TeamMember
from core.teaching.classes.live_drills import teams
from core.teaching.classes.live_drills.console.exercises import title_of
from core.teaching.classes.live_drills.lookup import current_live_drill


class OpenTeam(NamedTuple):
    """Another team, as a student sees it. The names of its members are left out."""

    number: int
    name: str
    size: int


class PastDrill(NamedTuple):
    """A live drill whose debrief the student can read."""

    title: str
    team: str
    url: str


def member_of(live: LiveDrill, enrollment: Enrollment) -> TeamMember | None:
    """Return the student's place in a team of this live drill."""
    member = live.members.filter(enrollment=enrollment).select_related("team__cluster").first()
    if member is not None:
        member.live_drill = live
    return member


def joinable_drill(enrollment: Enrollment) -> LiveDrill | None:
    """Return the live drill of the student's class, if its teams still take students."""
    live = current_live_drill(enrollment.course)
    is_joinable = live is not None and not live.is_over and not enrollment.course.closed
    return live if is_joinable else None


def is_in_current_drill(enrollment: Enrollment) -> bool:
    """Return whether the student is in a team of a live drill that is not finished."""
    unfinished = enrollment.memberships.exclude(live_drill__state=LiveDrill.State.FINISHED)
    return not enrollment.course.closed and unfinished.exists()


def team_url(member: TeamMember) -> str | None:
    """Return the page of the team's cluster, or None before the start."""
    live, cluster = member.live_drill, member.team.cluster
    if cluster is None or not (live.is_in_progress or live.is_over):
        return None
    return reverse("challenge-run" if live.kind == LiveDrill.Kind.CHALLENGE else "lab", args=[cluster.name])


def past_drills(enrollment: Enrollment) -> list[PastDrill]:
    """Return the student's live drills whose solution the class has seen, newest first."""
    members = enrollment.memberships.select_related("live_drill", "team__cluster").defer("team__series", "team__result")
    found = []
    for member in members.order_by("-live_drill"):
        if member.live_drill.is_solution_shown and (url := team_url(member)):
            found.append(PastDrill(title_of(member.live_drill), teams.name_of(member.team), url))
    return found


def teams_with_room(member: TeamMember) -> list[OpenTeam]:
    """Return the other teams that the student can switch to."""
    live = member.live_drill
    others = teams.student_teams(live).exclude(pk=member.team_id).only("number").annotate(size=Count("members"))
    with_room = others.filter(size__gt=0, size__lt=live.team_size).order_by("number")
    return [OpenTeam(team.number, teams.name_of(team), team.size) for team in with_room]


def students_in(team: Team) -> list[str]:
    """Return the names of a team's members, in the order in which they joined."""
    return list(team.members.values_list("enrollment__name", flat=True))
