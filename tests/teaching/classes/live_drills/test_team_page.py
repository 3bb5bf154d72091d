"""The page of a team: what teammates share, what it leaves out, and how it follows the live drill."""

import re

import pytest
from django.test import Client

from core.models import Cluster, TeamMember
from core.teaching.classes.enrollment import roster
from core.teaching.classes.live_drills import lifecycle, teams
from core.teaching.classes.live_drills.board.rows import read_board
from core.teaching.classes.live_drills.debrief import navigation
from core.teaching.classes.room import own_polls
from core.teaching.classes.student_work.notices.versions import PageKey, read_versions
from tests.support.teaching.classroom.live import LiveRoom
from tests.support.teaching.classroom.staff import shared

__all__ = ["shared"]

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.usefixtures("shared")]

HTMX = {"HX-Request": "true"}
NOT_FOR_TEAMS = (
    "/do/clock/pause",
    "/do/clock/step",
    "/do/clock/speed",
    "/do/reset",
    "/lab/do/over",
    "/lab/do/answer",
    "/lab/do/debrief",
    "/learn/continue",
    "Checkpoints",
    "Pause or resume the clock",
    "Hand in",
    " points",
)


def lab_of(room, team):
    return f"/clusters/{room.cluster(team).name}/lab/"


def status(room, student, team):
    """Return what the page of a team's cluster gets for its bar."""
    address = f"/me/live/{room.course.code}/{room.live.pk}/team?cluster={room.cluster(team).name}"
    return room.students[student].get(address, headers=HTMX)


def changed_parts(room, student, change):
    """Return the parts for which the feed of a student's page has a notice after a change."""
    member = TeamMember.objects.get(enrollment=room.enrollment(student))
    key = PageKey(member.team.cluster_id, None, member.pk)
    before = read_versions([key], 0)[key]
    change()
    return {part for part, version in read_versions([key], 0)[key].items() if version != before[part]}


def test_the_start_leads_teammates_and_a_latecomer_to_their_shared_page():
    room = LiveRoom(students=3, is_started=False)
    waiting = f"/me/live/{room.course.code}/"
    assert "HX-Redirect" not in room.students[1].get(waiting, headers=HTMX)
    lifecycle.start(room.live)
    for student, team in ((1, 1), (2, 1), (3, 2)):
        assert room.students[student].get(waiting, headers=HTMX)["HX-Redirect"] == lab_of(room, team)
    assert "Student 1, Student 2" in status(room, 1, team=1).text

    def arrive():
        page = Client().post("/join/", {"code": room.course.code, "name": "Student 4"}, follow=True)
        assert page.redirect_chain[-1][0] == lab_of(room, 2)
        assert room.enrollment(4).word in page.text

    assert changed_parts(room, 3, arrive) == {"team"}

    hint = f"{lab_of(room, 1)}do/hint"
    assert changed_parts(room, 2, lambda: room.students[1].post(hint)) == {"step"}
    assert 'id="hints"' in room.students[2].get(f"{lab_of(room, 1)}step").text
    assert 'id="hints"' not in room.students[3].get(f"{lab_of(room, 2)}step").text


def test_no_page_of_a_team_offers_what_only_the_instructor_does():
    room = LiveRoom(students=1)
    lab = room.students[1].get(lab_of(room, 1)).text
    for shown in ("not graded", "Check my repair", "Ask for help", "team-commands", f"/me/poll/{room.course.code}/"):
        assert shown in lab
    others = [room.students[1].get(f"/clusters/{room.cluster(1).name}/{page}") for page in ("", "text/")]
    assert [each.status_code for each in others] == [200, 200]
    for page in (lab, *(each.text for each in others)):
        assert [each for each in NOT_FOR_TEAMS if each in page] == []


def test_a_teams_page_shows_a_new_recovery_word():
    room = LiveRoom(students=1)
    student, step = room.students[1], f"{lab_of(room, 1)}step"
    student.get(lab_of(room, 1))
    cached = student.get(step)["ETag"]
    assert student.get(step, headers={"If-None-Match": cached}).status_code == 304
    assert "step" in changed_parts(room, 1, lambda: roster.reset_word(room.enrollment(1)))
    assert room.enrollment(1).word in student.get(step, headers={"If-None-Match": cached}).text


def test_the_text_view_announces_a_pause_and_the_end():
    room = LiveRoom(students=1)

    def tables():
        return room.students[1].get(f"/clusters/{room.cluster(1).name}/text/", headers=HTMX).text

    assert "the live drill" not in tables().lower()
    lifecycle.pause(room.live)
    assert "Your instructor has paused the live drill" in tables()
    lifecycle.end(room.live)
    assert "The live drill has ended" in tables()


def test_the_page_follows_a_pause_a_move_and_the_debrief():
    room = LiveRoom(students=3)
    student, step = room.students[1], f"{lab_of(room, 2)}step"
    assert "team" in changed_parts(room, 1, lambda: lifecycle.pause(room.live))
    assert "paused the live drill" in status(room, 1, team=1).text
    lifecycle.resume(room.live)
    assert "paused the live drill" not in status(room, 1, team=1).text

    teams.move(TeamMember.objects.get(enrollment=room.enrollment(1)), room.live.teams.get(number=2))
    assert status(room, 1, team=1)["HX-Redirect"] == lab_of(room, 2)

    running = student.get(step)["ETag"]
    assert {"team", "step"} <= changed_parts(room, 1, lambda: lifecycle.end(room.live))
    assert "Look at the projector" in status(room, 1, team=2).text
    ended = student.get(step, headers={"If-None-Match": running}).text
    assert "The solution appears here after the debrief" in ended
    assert "Check my repair" not in ended
    assert "One way to repair it" not in student.post(f"{lab_of(room, 2)}do/debrief", follow=True).text
    assert lab_of(room, 2) not in student.get("/me/labs/").text

    poll = room.course.own_polls.create(question="Why?", choices=["a", "b"])
    assert changed_parts(room, 1, lambda: own_polls.set_phase(poll, "open")) == {"ballot"}

    assert "step" in changed_parts(room, 1, lambda: lifecycle.finish(room.live))
    debrief = student.get(lab_of(room, 2)).text
    assert "One way to repair it" in debrief
    assert [each for each in NOT_FOR_TEAMS if each in debrief] == []
    post_mortem = student.get(f"{lab_of(room, 2)}post-mortem.md").text
    assert "## Cause" in post_mortem
    assert "## Diagnosis" not in post_mortem
    assert lab_of(room, 2) in student.get("/me/labs/").text
    assert student.get("/").url == "/me/labs/"


def test_the_last_step_of_the_debrief_stops_sending_students_to_the_projector():
    room = LiveRoom(students=1)
    lifecycle.end(room.live)
    assert "team" in changed_parts(room, 1, lambda: navigation.go_to(room.live, "end", "board"))
    assert "Look at the projector" not in status(room, 1, team=1).text


def test_the_clock_of_a_team_shows_the_time_of_the_board():
    room = LiveRoom(students=1)
    lifecycle.pause(room.live)
    Cluster.objects.update(clock_base=room.live.began + 125.5)
    cluster = room.cluster(1)
    assert read_board(room.live).clock == "2:05"
    for browser in (room.students[1], room.teacher):
        text = browser.get(f"/clusters/{cluster.name}/text/").text
        assert "Clock 00:02:05, paused" in text
        assert "−00:" in text, "the event log has the set-up"
        page = browser.get(f"/clusters/{cluster.name}/", follow=True).text
        assert cluster.started + float(re.search(r'data-clock-offset="([^"]+)"', page)[1]) == room.live.began
