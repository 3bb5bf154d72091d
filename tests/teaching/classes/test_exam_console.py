"""What the staff sees of a whole class during an exam, and after it."""

import re

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils.html import strip_tags

from core.models import AssignmentWork, Exam, ExamTask
from core.teaching.classes.assigning import assignments
from tests.support.teaching.classroom.exam_attempts import PASSED, SKIPPED, TASKS, attempt, enroll, exam, graded

__all__ = ["exam"]  # fixtures

pytestmark = pytest.mark.django_db

PARTIAL = {"outcome": "partial", "credit": 0.25, "met": [True, False, False]}


def rows_at(client, url):
    return [" ".join(strip_tags(row).split()) for row in re.findall(r"(?s)<tr.*?</tr>", client.get(url).text)]


def test_the_console_shows_everyone_with_their_task_time_and_grade(exam, client, wall_clock):
    def rows():
        return [row.removesuffix(" Manage") for row in rows_at(client, f"/class/{exam.code}/")[1:]]

    attempt(enroll(exam, "Ada", extra_minutes=10))
    exam.course.enrollments.create(name="B<time>")
    attempt(enroll(exam, "Cy", override=0.5, **graded(2)), PASSED, SKIPPED)
    attempt(enroll(exam, "Di"), PASSED, {"outcome": "waiting"})
    attempt(enroll(exam, "Eve", is_excused=True, **graded(2)), PASSED, SKIPPED)
    assert rows() == [
        "Ada task 2 of 2 30 min (+10)",
        "B&lt;time&gt; not started",
        "Cy graded manually 0.5 / 4",
        "Di being graded",
        "Eve excused",
    ]
    wall_clock.advance(1700)
    assert rows()[0] == "Ada task 2 of 2 away 1 min 40 s (+10)"
    assignments.freeze(exam, frozen=True)
    wall_clock.advance(50)
    assert "1 min 40 s" in rows()[0]
    assert "timers are paused" in client.get(f"/class/{exam.code}/").text
    Exam.objects.filter(student__enrollment__name="Di").update(browsers={"a": 1, "b": 2})
    assert rows()[0] == "Di 2 browsers being graded"


@pytest.mark.parametrize("path", ["", "assignments/{}/results/"])
def test_queries_do_not_grow_with_the_class(exam, client, path):
    def queries_after_adding(count):
        for _ in range(count):
            attempt(enroll(exam, "Ada"))
            attempt(enroll(exam, "Bob", **graded(2)), PASSED, SKIPPED)
        with CaptureQueriesContext(connection) as queries:
            assert client.get(f"/class/{exam.code}/{path.format(exam.pk)}").status_code == 200
        return len(queries)

    assert queries_after_adding(1) == queries_after_adding(10)


def test_results_count_each_students_best_attempt_by_task_and_topic(exam, client):
    def results():
        context = client.get(f"/class/{exam.code}/assignments/{exam.pk}/results/").context
        tasks = [
            (each.name, each.students, each.percent, each.full_points, each.not_opened) for each in context["tasks"]
        ]
        return tasks, [each.percent for each in context["topics"]], context["tasks"][-1].goals

    attempt(ada := enroll(exam, "Ada"), PASSED, SKIPPED)
    attempt(ada, SKIPPED, SKIPPED)
    attempt(enroll(exam, "Bob"), PARTIAL, {"outcome": "failed", "awarded": 1})
    attempt(enroll(exam, "Cy"), PASSED, {"outcome": "review"})
    attempt(enroll(exam, "Di"))
    attempt(enroll(exam, "Eve", is_excused=True), PASSED, PASSED)
    tasks, topics, goals = results()
    assert tasks == [(TASKS[1], 2, 25, 0, 1), (TASKS[0], 3, 75, 2, 0)]
    assert (topics, [count for _, count in goals]) == ([25, 75], [3, 2, 2])
    ExamTask.objects.filter(drill=TASKS[0]).update(is_dropped=True)
    assert results()[:2] == (tasks, [25])


@pytest.mark.parametrize("results", [(), (PASSED, {"outcome": "review"})], ids=["running", "undecided"])
def test_a_task_without_a_result_can_be_dropped(exam, client, results):
    attempt(enroll(exam, "Ada"), *results)
    page = client.get(f"/class/{exam.code}/assignments/{exam.pk}/results/").text
    assert sorted(re.findall(r'name="name" value="(.*?)"', page)) == sorted(TASKS)


def test_the_gradebook_averages_the_grades_that_count(exam, client):
    enroll(exam, "Ada", **graded(4))
    enroll(exam, "Bob", override=1, **graded(2))
    enroll(exam, "Cy", is_excused=True, **graded(4))
    enroll(exam, "Di")
    assert rows_at(client, f"/class/{exam.code}/gradebook/")[-1] == "Average 62.5% 2.5 2 grades"
    exam.due = 600
    exam.save()
    AssignmentWork.objects.filter(enrollment__name="Di").delete()  # an exam that is running does not count
    assert rows_at(client, f"/class/{exam.code}/gradebook/")[-1] == "Average 41.7% 1.67 3 grades"
    AssignmentWork.objects.all().delete()
    assert rows_at(client, f"/class/{exam.code}/gradebook/")[-1] == "Average 0% 0 4 grades"
