"""An exam of built-in tasks counts only after the instructor decides so, because their solutions are public."""

import csv
import io

import pytest

from core.models import Assignment, Course, Enrollment
from tests.support.teaching.classroom.assignments import Assigned, folder
from tests.support.teaching.classroom.exam_attempts import graded
from tests.support.teaching.classroom.exam_tasks import TASK, choose, upload_task
from tests.support.teaching.labs.custom_lab import home

__all__ = ["folder", "home"]

pytestmark = pytest.mark.django_db(transaction=True)

PUBLIC = "Built-in tasks are public"


def with_results(*, is_weighted=True):
    """Ada has all points of a lab, and none of the exam."""
    work = Assigned("exam/cka-short")
    Course.objects.update(is_weighted=is_weighted)
    ada, exam = Enrollment.objects.get(), Assignment.objects.get()
    exam.students.create(enrollment=ada, maximum=100, **graded(0))
    lab = exam.course.assignments.create(kind="lab", lab="mine", weight=40)
    lab.students.create(enrollment=ada, maximum=100, **graded(100))
    return work


def totals(work):
    (row,) = csv.DictReader(io.StringIO(work.teacher.get(f"{work.base}gradebook.csv?format=plain").text))
    return row["Total (%)"], row["Total maximum"]


def weight_of(work):
    (row,) = work.teacher.get(f"{work.base}assignments/").context["rows"]
    return row["weight"]


@pytest.mark.parametrize("is_weighted", [True, False])
def test_a_new_exam_counts_only_on_request(is_weighted):
    work = with_results(is_weighted=is_weighted)
    assert totals(work) == ("100", "100")
    assert "Does not count toward your total" in work.browser.get("/me/labs/").text
    assert PUBLIC in work.configure("count")
    assert totals(work) == ("50", "200")
    assert "Does not count toward your total" not in work.browser.get("/me/labs/").text


def test_only_a_weight_above_0_makes_it_count():
    work = with_results()
    for weight, total in ((0, "100"), (10, "80")):
        work.teacher.post(f"{work.base}assignments/weights", {f"weight-assignment-{work.number}": weight})
        assert totals(work)[0] == total


def test_a_switch_to_weeks_gives_it_no_weight():
    work = with_results(is_weighted=False)
    work.teacher.post(f"{work.base}assignments/weights", {"grading": "weeks"})
    assert Course.objects.get().is_weighted
    assert (totals(work)[0], Assignment.objects.get(kind="exam").weight) == ("100", None)


def test_the_forms_say_that_the_tasks_are_public():
    work = Assigned("exam/cka-short")
    for page in ("", f"{work.number}/", f"{work.number}/tasks/"):
        assert PUBLIC in work.teacher.get(f"{work.base}assignments/{page}").text


def test_one_built_in_task_makes_an_exam_practice_unless_it_has_a_weight():
    work = Assigned("exam/cka-short")
    upload_task(work.teacher)
    choose(work, "unseen")
    assert weight_of(work) == "40"
    assert PUBLIC not in work.teacher.get(f"{work.base}assignments/{work.number}/tasks/").text
    choose(work, "unseen", TASK)
    assert weight_of(work) == "0"
    work.configure("count")
    choose(work, TASK)
    assert weight_of(work) == "40"


def test_an_exam_of_an_earlier_release_keeps_its_weight():
    work = Assigned("exam/cka-short")
    Assignment.objects.update(is_practice=False)
    choose(work, TASK)
    assert weight_of(work) == "40"
