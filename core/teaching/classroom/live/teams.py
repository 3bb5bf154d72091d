"""Puts the students of a live drill into teams."""

from django.db.models import Count, QuerySet

from core.lib.language import tr
from core.models import Enrollment, LiveDrill, Team, TeamMember
from core.models.live_drills import DOING_NOTHING
from core.teaching.classroom import courses


def name_of(team: Team) -> str:
    """Return the only name that the projector and downloads have for a team."""
    if team.number == DOING_NOTHING:
        return tr("Doing nothing")
    return tr("Team {number}", number=team.number)


def student_teams(live: LiveDrill) -> QuerySet[Team]:
    """Return the teams without *Doing nothing*, in the order of their numbers."""
    return live.teams.exclude(number=DOING_NOTHING)


def join(live: LiveDrill, enrollment: Enrollment) -> TeamMember:
    """Return the student's place in a team, and create it if the student has none."""
    with courses.locked(live.course):
        live.refresh_from_db()
        if member := live.members.filter(enrollment=enrollment).first():
            return member
        return live.members.create(enrollment=enrollment, team=_team_for_newcomer(live))


def _team_for_newcomer(live: LiveDrill) -> Team:
    """Before the start, teams fill up one by one. A latecomer joins the smallest team."""
    teams = student_teams(live).annotate(size=Count("members"))
    if live.state != LiveDrill.State.WAITING:
        return teams.order_by("size", "number")[0]
    if team := teams.filter(size__lt=live.team_size).order_by("number").first():
        return team
    last = max((team.number for team in teams), default=DOING_NOTHING)
    return live.teams.create(number=last + 1)
