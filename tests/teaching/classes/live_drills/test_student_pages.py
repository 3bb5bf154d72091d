"""A student's way into a live drill and back to it, and the notices on the class's other pages."""

import pytest
from django.test import Client

from core.models import Enrollment, Exam, LiveDrill, TeamMember
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from core.teaching.classes.live_drills import lifecycle, teams
from core.teaching.classes.live_drills.console.exercises import title_of
from core.teaching.classes.student_work.notices.versions import PageKey, read_versions
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.live import OUTAGE, LiveRoom
from tests.support.teaching.classroom.staff import shared

__all__ = ["shared"]

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("shared")]

HTMX = {"HX-Request": "true"}


def address(course, rest=""):
    return f"/me/live/{course.code}/{rest}"


def team_numbers():
    return list(TeamMember.objects.order_by("enrollment__name").values_list("team__number", flat=True))


def invite(work):
    """Prepare a live drill in a class whose student has already joined."""
    return lifecycle.prepare(Enrollment.objects.get().course, OUTAGE, 2, 1)


def test_joining_with_the_code_leads_to_a_waiting_page_that_keeps_the_exercise_secret():
    room = LiveRoom(students=1, is_started=False)
    response = Client().post("/join/", {"code": room.course.code, "name": "Student <2>"}, follow=True)
    assert response.redirect_chain == [(address(room.course), 302)]
    assert team_numbers() == [1, 1]
    page = response.text
    assert "You are in Team 1" in page
    assert "<li>Student 1</li><li>Student &lt;2&gt;</li>" in page
    assert Enrollment.objects.get(name="Student <2>").word in page
    assert f"/me/poll/{room.course.code}/" in page
    assert "your team sees your commands" in page
    assert "debrief shows some of them to the class" in page
    assert Enrollment.objects.get(name="Student <2>").watching_explained
    assert OUTAGE not in page
    assert title_of(room.live) not in page


def test_a_get_joins_no_team():
    work = Assigned("lab/why-three")
    live = invite(work)
    assert "Join the live drill" in work.browser.get(address(live.course)).text
    assert Client().get(address(live.course)).url == f"/join/{live.course.code}"
    assert not TeamMember.objects.exists()
    assert Enrollment.objects.get().watching_explained is None
    for _ in range(2):
        work.browser.post(address(live.course))
    assert team_numbers() == [1]


def test_a_student_who_joins_during_a_cancellation_still_gets_into_the_class(monkeypatch):
    room, browser = LiveRoom(students=1, is_started=False), Client()
    lock = courses.locked

    def cancel_first(course):
        """The instructor's request gets the lock before one that has already read the live drill."""
        if Enrollment.objects.count() == 2:
            LiveDrill.objects.all().delete()
        return lock(course)

    monkeypatch.setattr(courses, "locked", cancel_first)
    joined = browser.post("/join/", {"code": room.course.code, "name": "Student 2"})
    assert joined.url == "/me/labs/"
    for rest in ("", "switch"):
        live = room.course.live_drills.create(exercise=OUTAGE, seed=1, team_size=2, created=0)
        live.members.create(enrollment=room.enrollment(2), team=live.teams.create(number=1))
        assert "no live drill right now" in browser.post(address(room.course, rest), {"team": "new"}, follow=True).text


def test_a_student_switches_only_to_a_team_with_room():
    room = LiveRoom(students=3, is_started=False)
    first, third, switch = room.students[1], room.students[3], address(room.course, "switch")
    assert 'id="team-2"' in first.get(address(room.course)).text
    assert 'id="switch-team"' not in third.get(address(room.course)).text
    assert "Team 1 is full" in third.post(switch, {"team": 1}, follow=True).text
    for choice in ("0", "9", "x", ""):
        assert "does not exist" in third.post(switch, {"team": choice}, follow=True).text
    first.post(switch, {"team": 2})
    assert team_numbers() == [2, 1, 2]
    third.post(switch, {"team": "new"})
    assert team_numbers() == [2, 1, 3]


def test_an_open_lab_and_the_assignments_invite_to_the_live_drill():
    work = Assigned("lab/why-three")
    lab, own = work.open(), Enrollment.objects.get().students.get()
    invitation, key = address(own.enrollment.course, "invitation"), PageKey(own.cluster_id, own.pk)
    assert invitation in work.browser.get(lab).text
    assert invitation in work.browser.get("/me/labs/").text
    assert work.browser.get(invitation).text == ""
    assert read_versions([key], 0)[key]["invitation"] is None

    live = invite(work)
    assert read_versions([key], 0)[key]["invitation"] == live.pk
    assert "Join the live drill" in work.browser.get(invitation).text
    work.browser.post(address(live.course))
    assert "Go to your team" in work.browser.get(invitation).text

    LiveDrill.objects.update(state=LiveDrill.State.DEBRIEF)
    assert read_versions([key], 0)[key]["invitation"] is None
    assert work.browser.get(invitation).text == ""


def test_a_live_drill_does_not_interrupt_an_exam():
    work = Assigned("lab/why-three")
    person, live = Enrollment.objects.get(), invite(work)
    exam_work = person.course.assignments.create(kind="exam", lab="cka").students.create(enrollment=person)
    Exam.objects.create(name="cka", seed=1, student=exam_work, started=0, deadline=2**32)
    assert work.browser.get(address(live.course, "invitation")).text == ""
    assert work.browser.post(address(live.course)).status_code == 403
    assert work.browser.post(f"/me/help/{live.course.code}/", {"action": "ask"}).status_code == 403
    rejoined = Client().post("/join/", {"code": live.course.code, "name": person.name, "word": person.word})
    assert rejoined.url == "/me/labs/"
    assert not TeamMember.objects.exists()


def test_the_home_page_and_the_recovery_word_lead_back_to_the_team():
    room = LiveRoom(students=3, is_started=False)
    person = room.enrollment(3)
    assert room.students[3].get("/").url == address(room.course)
    rejoined = Client().post("/join/", {"code": room.course.code, "name": person.name, "word": person.word})
    assert rejoined.url == address(room.course)
    assert team_numbers() == [1, 1, 2]


def test_a_student_who_arrives_during_the_debrief_joins_no_team():
    course = courses.create("Cloud")
    live, browser = lifecycle.prepare(course, OUTAGE, 2, 1), Client()
    teams.join(live, roster.admit(course, "Student 1"))
    LiveDrill.objects.update(state=LiveDrill.State.DEBRIEF)
    assert browser.post("/join/", {"code": course.code, "name": "Student 2"}).url == "/me/labs/"
    assert "Look at the projector" in browser.post(address(course), follow=True).text
    assert team_numbers() == [1]


def test_the_waiting_page_leaves_when_the_live_drill_is_deleted():
    room = LiveRoom(students=1, is_started=False)
    room.live.delete()
    assert room.students[1].get(address(room.course), headers=HTMX)["HX-Redirect"] == "/me/labs/"
    assert "no live drill right now" in room.students[1].get("/me/labs/").text
