"""A row of the console shows what is wrong for its student, and who asks for help."""

import re

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.utils.html import strip_tags

from core.journal.actors import STUDENT, TEACHER
from core.models import AssignmentWork, Course, LabRun, WatchedCommand
from core.simulator.engine.clock import ManualClock, WallClock
from core.simulator.faults import act
from core.teaching.classes.assigning import assignments
from core.teaching.classes.assigning.pauses import unpaused_seconds, with_pause
from core.teaching.classes.class_settings import courses
from core.teaching.classes.console import help_requests
from core.teaching.classes.enrollment import roster
from tests.support.teaching.classroom.help_requests import answer_form, requests_on
from tests.support.teaching.classroom.live import OUTAGE
from tests.support.teaching.classroom.students import seat
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

HTMX = {"HX-Request": "true"}
ROW = re.compile(r'<tr id="student-.*?</tr>', re.DOTALL)


@pytest.fixture
def assignment(wall_clock):
    course = Course.objects.create(code="ABCDE", opened=0)
    course.current = course.assignments.create(lab="why-three")
    course.save()
    return course.current


def start_work(assignment, name, now):
    seat(assignment, name)
    AssignmentWork.objects.update(joined=now, seen=now)
    LabRun.objects.update(moved=now)
    return AssignmentWork.objects.get(enrollment__name=name)


def enter(work, text, status, wall):
    WatchedCommand.objects.create(
        enrollment=work.enrollment, cluster=work.cluster, wall=wall, time=0, text=text, status=status
    )


def rows(client, assignment):
    page = client.get(f"/class/{assignment.code}/", headers=HTMX).text
    return [" ".join(strip_tags(row).split()) for row in ROW.findall(page)]


def examined_rows(client, assignment):
    client.get(f"/class/{assignment.code}/stuck")
    return rows(client, assignment)


def run_for(cluster, seconds, wall_clock):
    world = World.__new__(World)
    world._live_in(cluster, ManualClock(WallClock().now(cluster)))
    world.run(seconds)
    wall_clock.advance(max(0, world.now - WallClock().now(cluster)))


def test_failed_commands_mark_a_student_at_once(assignment, client, wall_clock):
    start_work(assignment, "Student 1", wall_clock.time)
    work = start_work(assignment, "Student 2", wall_clock.time)
    for number in range(3):
        enter(work, f"kubectl expose <b>{number}", 1, wall_clock.time)
    enter(work, "kubectl get pods -w", 130, wall_clock.time)
    assert "may need help" not in "".join(rows(client, assignment))
    enter(work, "kubectl expose <b>3", 1, wall_clock.time)
    enter(work, "ls", 0, wall_clock.time)
    first, second = rows(client, assignment)
    assert first.startswith("Student 2 may need help")
    assert "Last failed: kubectl expose &lt;b&gt;3" in first
    assert "Last failed" not in second


def test_an_assistant_sees_no_secret_in_a_failed_command(wall_clock):
    teacher, assistant = (User.objects.create_user(name, is_staff=True) for name in ("teacher", "assistant"))
    course = courses.create("Cloud", "UTC", teacher)
    course.assistants.add(assistant)
    assignment = assignments.add(course, "lab", "why-three", assignments.Schedule())
    work = roster.join(assignment, "Student 1")
    enter(work, "kubectl create secret generc db --from-literal=password=hunter2", 1, wall_clock.time)
    shown = {}
    for user in (teacher, assistant):
        browser = Client()
        browser.force_login(user)
        shown[user] = browser.get(f"/class/{course.code}/", headers=HTMX).text
    assert "hunter2" in shown[teacher]
    assert "create secret generc" in shown[assistant]
    assert "hunter2" not in shown[assistant]


def test_students_who_ask_for_help_come_first_until_they_get_an_answer(assignment, client, wall_clock):
    works = [start_work(assignment, f"Student {number}", wall_clock.time) for number in (1, 2, 3)]
    for work in (works[2], works[1]):
        help_requests.ask(work)
        wall_clock.advance(1)
    assert [row[:23] for row in rows(client, assignment)[:2]] == ["Student 3 asks for help", "Student 2 asks for help"]
    client.post("/class/ABCDE/help-requests", answer_form(requests_on(client, "/class/ABCDE/")[0]))
    assert ["asks for help" in row for row in rows(client, assignment)] == [True, False, False]


def test_the_time_on_a_step_stops_during_a_pause(client, wall_clock):
    assignment = assignments.add(courses.create(), "lab", "why-three", assignments.Schedule())
    roster.join(assignment, "Student 1")
    wall_clock.advance(20)
    assignments.freeze(assignment, frozen=True)
    wall_clock.advance(900)
    AssignmentWork.objects.update(seen=wall_clock.time)
    (paused,) = rows(client, assignment)
    assignments.freeze(assignment, frozen=False)
    wall_clock.advance(5)
    (resumed,) = rows(client, assignment)
    assert " 20 s " in paused
    assert " 25 s " in resumed
    assert "may need help" not in paused + resumed


def test_only_the_part_of_a_pause_after_the_start_is_left_out():
    pauses = []
    for now, is_paused in ((5, False), (10, True), (15, True), (20, False), (30, True)):
        pauses = with_pause(pauses, now, is_paused=is_paused)
    assert pauses == [(10, 20), (30, None)]
    assert [unpaused_seconds(pauses, since, 40) for since in (0, 15, 25, 35)] == [20, 10, 5, 0]


def test_the_students_own_incident_comes_before_the_instructors(client, wall_clock):
    assignment = assignments.add(courses.create(), "lab", "why-three", assignments.Schedule())
    cluster = roster.join(assignment, "Student 1").cluster
    act(cluster, "kill", "controller-manager", by=TEACHER, now=WallClock().now)
    (row,) = examined_rows(client, assignment)
    assert "controller-manager: stopped (caused by an instructor)" in row
    act(cluster, "kill", "etcd-2", by=STUDENT, now=WallClock().now)
    wall_clock.advance(6)
    (row,) = examined_rows(client, assignment)
    assert re.search(r" etcd(-2)?: ", row), row  # the symptom depends on which member leads
    assert "controller-manager: stopped" not in row


def test_a_web_process_that_gets_only_the_requests_for_the_rows_keeps_them_current(client, wall_clock):
    assignment = assignments.add(courses.create(), "lab", "why-three", assignments.Schedule())
    cluster = roster.join(assignment, "Student 1").cluster
    act(cluster, "kill", "controller-manager", by=STUDENT, now=WallClock().now)
    assert "controller-manager: stopped" in examined_rows(client, assignment)[0]
    act(cluster, "restart", "controller-manager", by=STUDENT, now=WallClock().now)
    wall_clock.advance(6)
    assert "controller-manager: stopped" not in rows(client, assignment)[0]


def test_a_row_shows_the_failed_requests_of_an_outage(client, wall_clock):
    assignment = assignments.add(courses.create(), "drill", OUTAGE, assignments.Schedule())
    cluster = roster.join(assignment, "Student 1").cluster
    run_for(cluster, 120, wall_clock)
    (row,) = examined_rows(client, assignment)
    assert re.search(r"\b[1-9]\d* % of the users’ requests fail Service ", row), row
