"""The result of each task of an assigned exam, and the progress of its grading."""

from collections.abc import Iterator
from typing import Any, NamedTuple

from core.models import Assignment, Course, ExamTask
from core.teaching.classes.assigning import assignments
from core.teaching.exams.ending import UNDECIDED
from core.teaching.exams.results import points_of_task

FIELDS = (
    *("student_id", "student", "attempt", "task", "name", "domain", "seed"),
    *("outcome", "goals_met", "goals", "points", "maximum"),
)


class Progress(NamedTuple):
    """How many tasks of an assignment's ended exams have a result."""

    title: str
    graded: int
    total: int


def table(assignment: Assignment) -> Iterator[dict[str, Any]]:
    """Yield a row for each task of each attempt. A task without a result has no points."""
    tasks = ExamTask.objects.filter(exam__student__classroom=assignment).select_related("exam__student__enrollment")
    for task in tasks.defer("state").order_by("exam__student__enrollment__name", "exam", "number"):
        assert task.exam.student is not None, "the query selects by student"
        person = task.exam.student.enrollment
        yield {
            "student_id": person.student_id,
            "student": person.name,
            "attempt": task.exam.attempt,
            "task": task.number,
            "name": task.drill,
            "domain": task.domain,
            "seed": task.seed,
            "outcome": _outcome_of(task),
            "goals_met": " ".join(str(number) for number, is_met in enumerate(task.met, 1) if is_met),
            "goals": len(task.met) or None,
            "points": None if task.outcome in UNDECIDED else points_of_task(task),
            "maximum": task.maximum,
        }


def _outcome_of(task: ExamTask) -> str:
    if task.outcome in UNDECIDED:
        return task.outcome
    if task.is_dropped:
        return "dropped"
    return task.outcome if task.awarded is None else "reviewed"


def grading(course: Course) -> Iterator[Progress]:
    """Yield the progress of each assignment that has an ended exam without a final result."""
    ended = ExamTask.objects.filter(exam__ended__isnull=False)
    for assignment in course.assignments.filter(kind="exam"):
        tasks = ended.filter(exam__student__classroom=assignment)
        if waiting := tasks.filter(outcome__in=UNDECIDED).count():
            total = tasks.count()
            yield Progress(assignments.choice_of(assignment).title, total - waiting, total)
