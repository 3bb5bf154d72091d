"""Puts the students of a live drill into teams. Every change holds the lock of the class."""

import random
from collections import Counter
from itertools import count
from typing import Any

from django.db.models import Count, F, QuerySet

from core.lib.language import marked, tr
from core.models import Enrollment, LiveDrill, Team, TeamMember
from core.models.changes import announce_change
from core.models.live_drills import DOING_NOTHING
from core.teaching.classes.class_settings import courses
from core.teaching.classes.live_drills.challenge.roles import divide_roles, give_role_to_newcomer
from core.web.common.errors import BadRequest

TEAMS_MAX = 30

NO_STUDENTS = marked("no student has joined yet; open the room view, and wait until the teams fill up")
TOO_MANY_TEAMS = marked(
    "a live drill can have at most {most} teams, and this one has {count}; under “Change teams”, form larger teams"
)
UNKNOWN_TEAM = marked("this team does not exist; choose another one")
HAS_STARTED = marked("the live drill has started, so only an instructor can move a student")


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
        member = live.members.create(enrollment=enrollment, team=_team_for_newcomer(live, enrollment))
        give_role_to_newcomer(member)
        return member


def move(member: TeamMember, team: Team | None, *, by_student: bool = False) -> None:
    """Move a student to a team, or with None to an empty one. Raises BadRequest.

    A student can move only before the start, and only to a team that is not full. An instructor has neither limit.
    """
    live = member.live_drill
    with courses.locked(live.course):
        live.refresh_from_db()
        is_waiting = live.state == LiveDrill.State.WAITING
        if by_student and not is_waiting:
            raise BadRequest(tr(HAS_STARTED))
        if team is None and is_waiting:
            team = _empty_team(live, member)
        if team is None or not student_teams(live).filter(pk=team.pk).exists():
            raise BadRequest(tr(UNKNOWN_TEAM))
        if by_student and team.members.exclude(pk=member.pk).count() >= live.team_size:
            raise BadRequest(tr("{team} is full; choose another team", team=name_of(team)))
        is_newcomer = not team.members.filter(pk=member.pk).exists()
        member.team = team
        member.save(update_fields=["team"])
        if is_newcomer:
            give_role_to_newcomer(member)
    announce_change(live.course)


def regroup(live: LiveDrill, team_size: int) -> None:
    """Form new teams at random, as even in size as possible. Raises BadRequest."""
    with courses.locked(live.course):
        live.refresh_from_db()
        if live.state != LiveDrill.State.WAITING:
            raise BadRequest(tr("you can form new teams only before the start"))
        live.team_size = team_size
        live.save(update_fields=["team_size"])
        members = list(live.members.values_list("pk", flat=True))
        random.SystemRandom().shuffle(members)
        team_count = -(-len(members) // team_size)
        for index in range(team_count):
            live.members.filter(pk__in=members[index::team_count]).update(team=_numbered(live, index + 1))
        student_teams(live).filter(members=None).delete()
    announce_change(live.course)


def prepare_for_start(live: LiveDrill) -> None:
    """Delete the empty teams, count the others and divide any roles. Hold the lock of the class. Raises BadRequest."""
    student_teams(live).filter(members=None).delete()
    team_count = student_teams(live).count()
    if team_count == 0:
        raise BadRequest(tr(NO_STUDENTS))
    if team_count > TEAMS_MAX:
        raise BadRequest(tr(TOO_MANY_TEAMS, most=TEAMS_MAX, count=team_count))
    divide_roles(live)


def memberships_of(enrollment: Enrollment) -> list[dict[str, Any]]:
    """Return the student's teams for the data export. Only a live drill that is over names its exercise."""
    members = enrollment.memberships.select_related("live_drill").annotate(number=F("team__number"))
    return [
        {
            "exercise": member.live_drill.exercise if member.live_drill.is_over else None,
            "created": member.live_drill.created,
            "team": member.number,
            "help_requested": member.help_requested,
            "roles": member.manual_roles,
        }
        for member in members
    ]


def _team_for_newcomer(live: LiveDrill, enrollment: Enrollment) -> Team:
    """Before the start, teams fill up one by one, and keep places for their earlier members."""
    if live.state != LiveDrill.State.WAITING:
        return student_teams(live).annotate(size=Count("members")).order_by("size", "number")[0]
    current, earlier = _team_numbers(live), _earlier_team_numbers(live)
    own = earlier.get(enrollment.pk)
    if own is not None and list(current.values()).count(own) < live.team_size:
        return _numbered(live, own)
    taken = Counter((earlier | current).values())
    return _numbered(live, next(number for number in count(1) if taken[number] < live.team_size))


def _earlier_team_numbers(live: LiveDrill) -> dict[int, int]:
    """Return the teams of the class's previous live drill, if they had the same size."""
    previous = live.course.live_drills.filter(state=LiveDrill.State.FINISHED).order_by("pk").last()
    return _team_numbers(previous) if previous and previous.team_size == live.team_size else {}


def _team_numbers(live: LiveDrill) -> dict[int, int]:
    """Return the number of each student's team, by the ID of the enrollment."""
    return dict(live.members.values_list("enrollment_id", "team__number"))


def _empty_team(live: LiveDrill, member: TeamMember) -> Team:
    used = set(live.members.exclude(pk=member.pk).values_list("team__number", flat=True))
    return _numbered(live, next(number for number in count(1) if number not in used))


def _numbered(live: LiveDrill, number: int) -> Team:
    return live.teams.get_or_create(number=number)[0]
