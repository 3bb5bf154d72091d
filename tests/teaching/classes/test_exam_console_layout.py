"""The console of a class fits a laptop."""

import pytest

from core.models import AssignmentWork, Component, Course, Exam, LabRun
from core.teaching.classes.assigning import assignments
from tests.support.chromium import chromium
from tests.support.teaching.classroom.exam_attempts import PASSED, SKIPPED, attempt, enroll, exam, graded
from tests.support.teaching.classroom.people import student_in
from tests.support.teaching.classroom.static_pages import show
from tests.support.teaching.classroom.students import seat
from tests.support.teaching.classroom.watching import add_command
from tests.support.world import World

__all__ = ["exam"]

pytestmark = [pytest.mark.system, pytest.mark.django_db]


def test_22_students_are_visible_without_scrolling(exam, client):
    for number in range(16):
        attempt(enroll(exam, f"Working student {number}", extra_minutes=15 * (number % 2)))
    for number in range(3):
        attempt(enroll(exam, f"Finished student {number}", override=number or None, **graded(2)), PASSED, SKIPPED)
        exam.course.enrollments.create(name=f"Absent student {number}", student_id=f"203000{number}")
    Exam.objects.filter(pk=Exam.objects.first().pk).update(browsers={"a": 1, "b": 2})
    pages = [client.get(f"/class/{exam.code}/", headers={"Accept-Language": code}).text for code in ("en", "de")]
    with chromium() as browser:
        for html in pages:
            boxes = [row.bounding_box() for row in show(browser, html).locator(".exam-students tbody tr").all()]
            assert len(boxes) == 22
            assert max(box["y"] + box["height"] for box in boxes) <= 650


@pytest.mark.soak
def test_the_console_of_a_lab_has_room_for_three_students(client):
    work = student_in(World(workers=0).cluster, "Ada")
    LabRun.objects.create(cluster=work.cluster, lab="why-three")
    course = work.classroom.course
    assignments.add(course, "exam", "cka", assignments.Schedule())
    course.current = work.classroom
    course.save()
    headers = [{"Accept-Language": code, "Host": "localhost"} for code in ("en", "de")]
    pages = [client.get(f"/class/{course.code}/", headers=each).text for each in headers]
    with chromium() as browser:
        for html in pages:
            box = show(browser, html).locator(".students tbody tr").bounding_box()
            assert box["y"] + 3 * box["height"] <= 650


def test_a_failed_command_leaves_room_for_the_other_columns(client, wall_clock):
    course = Course.objects.create(code="ABCDE", opened=0)
    course.current = course.assignments.create(lab="why-three")
    course.save()
    seat(course.current, "Student Number One")
    AssignmentWork.objects.update(joined=wall_clock.time, seen=wall_clock.time, help_requested=wall_clock.time)
    LabRun.objects.update(step=1, moved=wall_clock.time)
    cluster = AssignmentWork.objects.get().cluster
    for number in range(6):
        Component.objects.create(cluster=cluster, target=f"worker-{number}", kind="node", since=0)
    add_command("kubectl create configmap " + "very-long-name-" * 10, 1)
    pages = [client.get("/class/ABCDE/", headers={"Accept-Language": code}).text for code in ("en", "de")]
    with chromium() as browser:
        for html in pages:
            page = show(browser, html)
            page.set_viewport_size({"width": 1280, "height": 650})
            name, step, *_, problems, actions = (cell.bounding_box() for cell in page.locator(".students td").all())
            assert min(name["width"], step["width"], problems["width"]) >= 150
            table = page.locator("#grid").bounding_box()
            assert actions["x"] + actions["width"] <= table["x"] + table["width"] + 1
