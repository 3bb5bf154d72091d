"""An instructor's corrections to an exam. Every page and export must show the same grade after each."""

import csv
import io
import re

import pytest

from core.models import Assignment, AssignmentWork, Course, Exam, ExamTask, GradeChange
from core.teaching.classes.enrollment import roster
from core.teaching.classes.student_work import runs
from core.teaching.exams import ending
from core.teaching.exams.formats import FORMATS
from core.teaching.exams.results import points_of_task
from core.teaching.exams.running import start_exam
from tests.support.teaching.classroom.corrections import (
    assert_grade,
    assigned_exam,
    correct,
    end,
    grades,
    pass_due_date,
    take_exam,
    text_of,
    work,
)
from tests.support.teaching.classroom.exam_tasks import TASK, results

__all__ = ["work"]  # fixtures

pytestmark = pytest.mark.django_db(transaction=True)


def exam_without_clusters(name, seed):
    student = runs.work_in(Assignment.objects.get(), roster.admit(Course.objects.get(), name))
    return start_exam(FORMATS["cka"], seed, student=student)


def test_every_correction_reaches_every_page_and_is_never_late(work):
    take_exam(work)
    pass_due_date()
    handed_in = grades()[0].handed_in
    for change, points in (
        (lambda: correct(work, "1,75"), 1.75),
        (lambda: correct(work, 0), 0),
        (lambda: work.configure("collect"), 0),
        (lambda: work.configure("drop", name=TASK, note="Unclear"), 2),
        (lambda: work.configure("restore", name=TASK), 0),
        (lambda: correct(work, 1, number=2), 1),
        (lambda: work.change("undo", task=ExamTask.objects.get(number=1).pk, points=0), 1.5),
    ):
        change()
        change()
        assert_grade(work, points)
        assert sum(float(row[2]) for row in results(work)) == points
        assert (grades()[0].handed_in, grades()[0].points_on_time, grades()[0].minutes_late) == (handed_in, points, 0)
    changes = GradeChange.objects.filter(action="task", author="grace", time__gt=handed_in).order_by("pk")
    assert [each.detail for each in changes] == ["1: 0.5 → 1.75", "1: 1.75 → 0", "2: 0 → 1", "1: 0 → 0.5"]
    assert GradeChange.objects.get(action="drop").note == "Unclear"
    assert "Graded by your instructor 1/2" in text_of(work.browser, work.open())


def test_a_manual_grade_and_an_excuse_appear_on_the_pages_of_the_exam(work):
    take_exam(work)
    work.change("override", points=3)
    assert_grade(work, 3)
    assert "Your instructor set this grade. Points of this attempt: 0.5" in text_of(work.browser, work.open())
    assert "graded manually" in text_of(work.teacher, work.base)
    task_page = work.browser.post(f"{work.open()}tasks/1").url
    assert "Your instructor set your grade to 3 of 4 points" in text_of(work.browser, task_page)
    work.change("excuse")
    assert "does not count" in text_of(work.browser, work.open())


def test_the_best_attempt_counts_after_a_correction(work):
    take_exam(work)
    work.open(after=1)
    correct(work, 2)
    assert work.exported()[0] == "2"
    end(work)
    assert_grade(work, 2)
    assert "Your best attempt counts. Points of this attempt: 0" in text_of(work.browser, work.open())
    correct(work, 1, attempt=2)
    correct(work, 0)
    assert_grade(work, 1)


def test_a_wrong_correction_changes_nothing(work):
    work.open()
    assert "has no result yet" in correct(work, 1)
    end(work)
    history = GradeChange.objects.count()
    for points in ("2.01", "-1", "nan", "many"):
        assert 'role="alert"' in correct(work, points), points
    assert "enter a reason" in correct(work, 1, note=" ")
    assert "enter a reason" in work.configure("drop", name=TASK)
    assert "choose a task" in work.configure("drop", name="other", note="x")
    ending.end(other := exam_without_clusters("Bob", 1))
    assert "choose a task" in work.change("task", task=other.tasks.first().pk, points=1, note="x")
    assert ([each.points for each in grades()], GradeChange.objects.count()) == ([0, 0], history)


def test_a_dropped_task_earns_its_points_in_every_draw_that_has_it():
    work = assigned_exam()
    Assignment.objects.update(draw=Assignment.Draw.STUDENT)
    ended, other = exam_without_clusters("Bob", 1), exam_without_clusters("Cy", 2)
    ending.end_all(Exam.objects.all())
    running = exam_without_clusters("Di", 1)
    task = ended.tasks.exclude(drill__in=other.tasks.values("drill")).first()
    work.configure("drop", name=task.drill, note="Unclear")
    exam_without_clusters("Ed", 1)
    assert [each.points for each in grades()] == [None, task.maximum, 0, None, None]
    assert sum(map(points_of_task, running.tasks.all())) == 0
    assert "This task was dropped" in work.teacher.get(f"/exams/{running.pk}/").text
    ending.end_all(Exam.objects.all())
    rows = csv.DictReader(io.StringIO(work.teacher.get(f"{work.base}gradebook.csv?format=plain").text))
    points = str(task.maximum)
    assert [(row["A: points"], row["A: maximum"]) for row in rows] == [
        (each, "100") for each in ("", points, "0", points, points)
    ]
    assert results(work).count(("dropped", "", points)) == 3
    work.configure("restore", name=task.drill)
    assert [each.points for each in grades()] == [None, 0, 0, 0, 0]


@pytest.mark.soak
def test_each_card_of_the_grade_has_a_heading(work):
    end(work)
    pass_due_date()
    cards = work.teacher.get(work.page).text.split('<form class="form-card"')[1:]
    assert len(cards) >= 4
    assert all("<h2" in card.partition("</form>")[0] for card in cards)


def test_blank_points_do_not_undo_a_correction(work):
    end(work)
    correct(work, 1)
    assert "enter the new points" in correct(work, " ").lower()
    assert grades()[0].points == 1


@pytest.mark.soak
def test_zero_points_have_no_sign(work):
    end(work)
    correct(work, "-0")
    assert GradeChange.objects.get(action="task").detail == "1: 0 → 0"


def review_url(work):
    return f"{work.base}runs/{AssignmentWork.objects.get().pk}/review/"


@pytest.mark.soak
def test_the_review_names_an_unopened_task_and_its_correction(work):
    end(work)
    correct(work, 1, number=2)
    text = text_of(work.teacher, review_url(work))
    assert "2. A Service is unreachable · Points: 1 of 2 · before the correction: 0" in text
    assert text.count("before the correction") == 1
    assert "Help for this page" in text


@pytest.mark.soak
def test_dropping_a_task_returns_to_the_results(work):
    end(work)
    page = f"{work.base}assignments/{work.number}/"
    for action in ("drop", "restore"):
        assert work.teacher.post(page, {"action": action, "name": TASK, "note": "Unclear"}).url == f"{page}results/"


@pytest.mark.soak
def test_a_reopened_exam_is_listed_as_work_to_do(work):
    end(work)
    work.change("reopen", minutes=5)
    text = text_of(work.browser, "/me/labs/")
    assert re.search("To do .* the timer is running Continue", text)
    assert text.count("Reopened") == 1


@pytest.mark.soak
def test_the_review_does_not_attribute_a_reopening_to_the_student(work):
    take_exam(work)
    work.change("reopen", minutes=5)
    assert "The cluster was restored" in text_of(work.teacher, f"{review_url(work)}?current")
