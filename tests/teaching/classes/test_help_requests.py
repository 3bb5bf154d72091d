"""A student asks for help and withdraws the request, and staff mark it as answered."""

import re

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from core.models import Assignment, AssignmentWork, Course, Enrollment, LiveDrill, TeamMember
from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses
from core.teaching.classes.console import help_requests
from core.teaching.classes.enrollment import personal_data, roster
from core.teaching.classes.live_drills import lifecycle
from tests.support.teaching.classroom.assignments import Assigned
from tests.support.teaching.classroom.help_requests import HTMX, answer_form, follow_link, requests_on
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
    form = answer_form(*requests_on(assistant, work.base))
    for browser in (outsider, work.browser):
        assert browser.get(f"{work.base}help-requests").status_code == 403
        assert browser.post(f"{work.base}help-requests", form).status_code == 403
    assert assistant.post(f"{work.base}help-requests", form).url == work.base
    assert AssignmentWork.objects.get().help_requested is None
    assert "Answered" in work.browser.get(own_address()).text
    assert "Answered" not in work.browser.post(own_address(), {"action": "ask"}).text


def test_staff_cannot_answer_a_student_of_another_class():
    work = Assigned("lab/why-three")
    other = courses.create("Other")
    asking = roster.admit(other, "Student 1").students.create(classroom=other.assignments.create(), help_requested=1.0)
    assert requests_on(work.teacher, work.base) == []
    for key in (f"work {asking.pk} 1.0", "", "x", "work x 1.0", "team 1 1.0", "work 1 nan", f"work {'9' * 30} 1.0"):
        assert work.teacher.post(f"{work.base}help-requests", {"request": key}, headers=HTMX).status_code == 200
    assert AssignmentWork.objects.get().help_requested == 1.0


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
    room.teacher.post(f"{room.base}help-requests", answer_form(*requests_on(room.teacher, room.base)))
    assert "Answered" in room.students[2].get(address).text
    LiveDrill.objects.update(state=LiveDrill.State.DEBRIEF)
    assert room.students[2].post(address, {"action": "ask"}).text == ""
    assert not TeamMember.objects.exclude(help_requested=None).exists()


def ask_in_new_assignment(browser, course, title):
    """Have a student open an assignment and ask for help in it. Return the address of the button."""
    assignment = assignments.add(course, "cluster", "managed", assignments.Schedule(title=title))
    browser.post(f"/me/assignments/{assignment.pk}/open")
    address = f"/me/help/{course.code}/?assignment={assignment.pk}"
    assert "Help requested" in browser.post(address, {"action": "ask"}).text
    return address


def test_every_page_lists_a_request_from_an_assignment_that_is_not_on_the_console():
    work = Assigned("lab/why-three")
    ask_in_new_assignment(work.browser, Course.objects.get(), "Homework")
    student = f"students/{Enrollment.objects.get().pk}/"
    for page in ("", "assignments/", "students/", "gradebook/", "settings/", "polls/new", student, f"{student}follow/"):
        (request,) = requests_on(work.teacher, work.base + page)
        assert "Ada" in request
        assert "Homework" in request
    assert requests_on(work.teacher, f"{work.base}room/") == []
    assert "asks for help" in work.teacher.get(follow_link(request)).text


def test_the_form_for_a_live_drill_lists_the_requests_of_its_class():
    work = Assigned("lab/why-three")
    course = Course.objects.get()
    ask_in_new_assignment(work.browser, course, "Homework")
    assert len(requests_on(work.teacher, f"/live-drills/new?course={course.code}")) == 1
    assert requests_on(work.teacher, "/live-drills/new?course=OTHER") == []


def request_count_on(browser, address):
    """Return the link to the requests that the page of a cluster loads, or None if it loads none."""
    slot = re.search(r'id="help-count"[^>]*hx-get="([^"]+)"', browser.get(address, follow=True).text)
    return browser.get(slot[1], headers=HTMX).text.strip() if slot else None


def test_staff_in_a_students_cluster_see_the_number_of_requests_and_the_room_does_not():
    work, _, assistant, _ = staffed()
    dashboard = f"/clusters/{AssignmentWork.objects.get().cluster.name}/"
    assert request_count_on(work.teacher, dashboard) == ""
    work.browser.post(own_address(), {"action": "ask"})
    for browser, page in ((work.teacher, "lab/"), (work.teacher, "text/"), (assistant, "")):
        link = request_count_on(browser, dashboard + page)
        assert "1 request for help" in link
        assert f'href="{work.base}"' in link
        assert "Ada" not in link
    assert request_count_on(work.browser, dashboard) is None
    assert request_count_on(work.teacher, f"{dashboard}?beside=1&projected=1") is None


def test_an_answer_closes_only_the_request_that_the_page_showed(wall_clock):
    work = Assigned("lab/why-three")
    first = ask_in_new_assignment(work.browser, Course.objects.get(), "First")
    form = answer_form(*requests_on(work.teacher, work.base))
    second = ask_in_new_assignment(work.browser, Course.objects.get(), "Second")
    remaining = work.teacher.post(f"{work.base}help-requests", form, headers=HTMX).text
    assert ("First" in remaining, "Second" in remaining) == (False, True)
    assert "Answered" in work.browser.get(first).text
    assert "Help requested" in work.browser.get(second).text

    wall_clock.advance(0.001)
    work.browser.post(first, {"action": "ask"})
    work.teacher.post(f"{work.base}help-requests", form)
    assert ["First" in request for request in requests_on(work.teacher, work.base)] == [False, True]


def test_a_live_drill_lists_requests_from_labs_too_and_its_end_closes_those_of_teams():
    room = LiveRoom(students=1)
    ask_in_new_assignment(room.students[1], room.course, "Homework")
    room.students[1].post(f"/me/help/{room.course.code}/", {"action": "ask"})
    assert "asks for help" in room.teacher.get(f"{room.base}live/").text
    during = requests_on(room.teacher, room.base)
    followed = [room.teacher.get(follow_link(request)).context["workplace"].title for request in during]
    lifecycle.end(room.live)
    assert "asks for help" not in room.teacher.get(f"{room.base}live/").text
    assert followed == ["Homework", "Team 1"]
    assert requests_on(room.teacher, room.base) == during[:1]


def test_the_end_of_the_class_closes_all_requests():
    work = Assigned("lab/why-three")
    work.open()
    work.browser.post(own_address(), {"action": "ask"})
    assert "asks for help" in work.teacher.get(work.base).text
    work.teacher.post(f"{work.base}do/close")
    assert "asks for help" not in work.teacher.get(work.base).text
    assert requests_on(work.teacher, work.base) == []


def test_the_number_of_queries_does_not_depend_on_the_number_of_requests():
    work, counts = Assigned("lab/why-three"), []
    assignment = Assignment.objects.get()
    for numbers in (range(1), range(1, 30)):
        for number in numbers:
            student = assignment.course.enrollments.create(name=f"Student {number}")
            help_requests.ask(student.students.create(classroom=assignment))
        with CaptureQueriesContext(connection) as queries:
            assert work.teacher.get(f"{work.base}help-requests").text.count("<li") == numbers.stop
        counts.append(len(queries))
    assert counts[0] == counts[1]
