"""Takes an assigned exam, corrects its grade, and reads that grade from each page and export."""

import re

import pytest
from django.db.models import F
from django.utils.html import strip_tags

from core.models import Assignment, AssignmentWork, Course, Exam, ExamTask, IdentityProvider, OutgoingScore
from core.simulator.engine.clock import WallClock
from core.teaching.campus import outbox
from core.teaching.classes.grading import gradebook
from tests.support.teaching.classroom.assignments import Assigned, in_hours
from tests.support.teaching.classroom.exam_tasks import TASK, choose, create_service, write_answer
from tests.support.teaching.labs.drills.exams import outcomes
from tests.support.teaching.labs.drills.runs import NAME


def assigned_exam(**policy):
    """Return an exam whose debriefs are open, and whose grades go to a platform."""
    work = Assigned("exam/cka")
    work.configure(debriefs_open=in_hours(-9), **policy)
    Course.objects.update(current=work.number)
    Assignment.objects.update(is_practice=False)
    platform = IdentityProvider.objects.create(name="Platform", issuer="http://localhost")
    platform.links.create(assignment_id=work.number, context="course", line_item="http://localhost/items/1")
    Course.objects.get().enrollments.get().identities.create(provider=platform, subject="ada", contexts=["course"])
    return work


def end(work):
    work.browser.post(f"{work.open()}end")
    outcomes()


def take_exam(work):
    """Earn half a point in the first task, and return its answer."""
    work.open()
    write_answer(address := create_service())
    end(work)
    return address


def pass_due_date():
    """Move the exam three hours back, and make it due an hour later."""
    hours = 3 * 3600
    Exam.objects.update(**{name: F(name) - hours for name in ("started", "deadline", "ended", "heartbeat")})
    student = AssignmentWork.objects.get()
    AssignmentWork.objects.update(submissions=[each | {"time": each["time"] - hours} for each in student.submissions])
    Assignment.objects.update(due=Exam.objects.get().ended + 3600)


def text_of(browser, url):
    return " ".join(strip_tags(browser.get(url, follow=True).text).split())


def assert_grade(work, points, maximum=4):
    """Compare every place that shows Ada's grade."""
    fraction = r"([\d.]+) / (\d+)"
    pages = {
        "exam": (work.browser, work.open(), r"([\d.]+) of (\d+) points"),
        "assignments": (work.browser, "/me/labs/", r"Points: ([\d.]+) of (\d+)"),
        "console": (work.teacher, work.base, f"Ada.*?{fraction}"),
        "gradebook": (work.teacher, f"{work.base}gradebook/", f"Ada.*?{fraction}"),
        "student": (work.teacher, work.page.partition("grades/")[0], fraction),
        "grade": (work.teacher, work.page, fraction),
    }
    shown = {name: re.search(pattern, text_of(*page)).groups() for name, (*page, pattern) in pages.items()}
    shown["CSV"] = work.exported()[:2]
    outbox.enqueue(Course.objects.get())
    shown["platform"] = tuple(f"{each:g}" for each in OutgoingScore.objects.values_list("points", "maximum").get())
    assert shown == dict.fromkeys(shown, (str(points), str(maximum)))


def grades():
    return [row.grades[0] for row in gradebook.read(Course.objects.get(), WallClock().wall()).rows]


def correct(work, points, number=1, attempt=1, note="Seen in the review"):
    task = ExamTask.objects.get(number=number, exam__attempt=attempt)
    return work.change("task", task=task.pk, points=points, note=note)


@pytest.fixture
def work():
    work = assigned_exam(attempts=2)
    choose(work, TASK, NAME)
    return work
