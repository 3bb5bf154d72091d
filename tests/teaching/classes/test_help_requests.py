"""A student asks for help and withdraws the request, and staff mark it as answered."""

import re

import pytest

from core.models import Assignment, AssignmentWork, Enrollment, LiveDrill, TeamMember
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import personal_data, roster
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.live import LiveRoom
from tests.support.teaching.classroom.staff import shared, staffed

__all__ = ["shared"]

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("shared")]


def address_in(page):
    return re.search(r'id="help-button"[^>]*hx-post="([^"]+)"', page)[1]


def own_address():
    assignment = Assignment.objects.get()
    return f"/me/help/{assignment.code}/?assignment={assignment.pk}"


@pytest.mark.parametrize("activity", ["lab/why-three", "cluster/managed", "game-day/losing-a-node"])
def test_the_page_of_an_assignment_has_the_button(activity):
    work = Assigned(activity)
    path = work.open()
    work.browser.post(address_in(work.browser.get(path).text), {"action": "ask"})
    assert AssignmentWork.objects.get().help_requested
    assert "Help requested" in work.browser.get(path).text
    text_view = f"/clusters/{AssignmentWork.objects.get().cluster.name}/text/"
    assert "Help requested" in work.browser.get(text_view).text
    assert "help-button" not in work.teacher.get(path).text


def test_asking_twice_keeps_the_time_and_withdrawing_is_no_answer():
    work = Assigned("lab/why-three")
    work.open()
    work.browser.post(own_address(), {"action": "ask"})
    first = AssignmentWork.objects.get().help_requested
    assert personal_data.export(Enrollment.objects.get())["assignments"][0]["help_requested"] == first
    assert "every 5s" in work.browser.post(own_address(), {"action": "ask"}).text
    assert AssignmentWork.objects.get().help_requested == first
    assert work.browser.post(own_address(), {"action": "shout"}).status_code == 400
    button = work.browser.post(own_address(), {"action": "withdraw"}).text
    assert AssignmentWork.objects.get().help_requested is None
    assert "Ask for help" in button
    assert "Answered" not in button
    assert "every 5s" not in button


def test_an_assistant_answers_a_request_and_the_student_sees_it():
    work, _, assistant, outsider = staffed()
    work.browser.post(own_address(), {"action": "ask"})
    form = {"student": Enrollment.objects.get().pk}
    for browser in (outsider, work.browser):
        assert browser.post(f"{work.base}help-answered", form).status_code == 403
    assert assistant.post(f"{work.base}help-answered", form).url == work.base
    assert AssignmentWork.objects.get().help_requested is None
    assert "Answered" in work.browser.get(own_address()).text
    assert "Answered" not in work.browser.post(own_address(), {"action": "ask"}).text


def test_staff_cannot_answer_a_student_of_another_class():
    work = Assigned("lab/why-three")
    other = roster.admit(courses.create("Other"), "Student 1")
    for student in (other.pk, "", "x"):
        assert work.teacher.post(f"{work.base}help-answered", {"student": student}).status_code == 404


def test_an_exam_takes_no_request():
    work = Assigned("lab/why-three")
    path = work.open()
    Assignment.objects.update(kind="exam")
    assert work.browser.post(own_address(), {"action": "ask"}).text == ""
    assert AssignmentWork.objects.get().help_requested is None
    assert "help-button" not in work.browser.get(path).text


def test_a_team_member_asks_until_the_debrief():
    room = LiveRoom(is_started=False)
    address = f"/me/help/{room.course.code}/"
    room.students[2].post(address, {"action": "ask"})
    assert TeamMember.objects.exclude(help_requested=None).get().enrollment == room.enrollment(2)
    room.teacher.post(f"{room.base}help-answered", {"student": room.enrollment(2).pk})
    assert "Answered" in room.students[2].get(address).text
    LiveDrill.objects.update(state=LiveDrill.State.DEBRIEF)
    assert room.students[2].post(address, {"action": "ask"}).text == ""
    assert not TeamMember.objects.exclude(help_requested=None).exists()
