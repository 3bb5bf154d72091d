"""Who is in which team."""

import pytest

from core.models import LiveDrill
from core.teaching.classes.enrollment import personal_data, roster
from core.teaching.classes.live_drills import lifecycle, teams
from core.web.common.errors import BadRequest
from tests.support.teaching.classroom.live import OUTAGE, LiveRoom
from tests.support.teaching.classroom.live_set_ups import set_ups  # noqa: F401

pytestmark = pytest.mark.django_db(transaction=True)


def numbers_in(room):
    """Return the team of Student 1, Student 2 and so on."""
    return list(room.live.members.order_by("enrollment__name").values_list("team__number", flat=True))


def move(room, student, team, **options):
    member = room.live.members.get(enrollment=room.enrollment(student))
    teams.move(member, team and room.live.teams.get(number=team), **options)


def test_a_student_can_move_only_to_a_team_with_a_free_place():
    room = LiveRoom(students=3, team_size=2, is_started=False)
    with pytest.raises(BadRequest, match="Team 1 is full"):
        move(room, 3, 1, by_student=True)
    move(room, 1, 2, by_student=True)
    move(room, 3, None, by_student=True)
    assert numbers_in(room) == [2, 1, 3]


def test_after_the_start_only_an_instructor_or_a_latecomer_changes_the_teams():
    room = LiveRoom(students=4, team_size=1, is_started=False)
    move(room, 2, 1)
    move(room, 4, 1)
    lifecycle.start(room.live)
    assert [team.number for team in room.live.teams.all()] == [0, 1, 3]
    room.join(5)
    with pytest.raises(BadRequest, match="only an instructor"):
        move(room, 1, 3, by_student=True)
    for team in ("3", "0", "2", ""):
        room.teacher.post(f"{room.base}live/do/move", {"student": room.enrollment(1).pk, "team": team})
    assert numbers_in(room) == [3, 1, 3, 1, 3]
    for student in (2, 4):
        roster.forget(room.enrollment(student))
    assert room.cluster(1)


def test_a_start_needs_students_and_not_too_many_teams(monkeypatch):
    room = LiveRoom(students=0, team_size=1, is_started=False)
    with pytest.raises(BadRequest, match="no student has joined"):
        lifecycle.start(room.live)
    monkeypatch.setattr(teams, "TEAMS_MAX", 2)
    for number in range(1, 6):
        room.join(number)
    with pytest.raises(BadRequest, match="at most 2 teams, and this one has 5"):
        lifecycle.start(room.live)
    room.teacher.post(f"{room.base}live/do/regroup", {"team_size": "4"})
    assert sorted(numbers_in(room)) == [1, 1, 1, 2, 2]


def test_students_keep_their_teammates_in_the_next_live_drill():
    room = LiveRoom(students=4, team_size=2, is_started=False)
    LiveDrill.objects.update(state="finished")
    room.live = lifecycle.prepare(room.course, OUTAGE, 2)
    room.join(5)
    for student in (4, 1, 3, 2):
        teams.join(room.live, room.enrollment(student))
    assert numbers_in(room) == [1, 1, 2, 2, 3]


def test_the_export_lists_the_teams_and_names_the_exercise_only_after_the_end():
    room = LiveRoom(students=3, is_started=False)
    (during,) = personal_data.export(room.enrollment(3))["live_drills"]
    LiveDrill.objects.update(state="finished")
    (after,) = personal_data.export(room.enrollment(3))["live_drills"]
    assert (during["team"], during["exercise"], after["exercise"]) == (2, None, OUTAGE)
