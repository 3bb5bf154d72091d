"""Where each person of a class is in an exam. The number of queries does not depend on the size of the class."""

from collections import defaultdict
from enum import StrEnum
from typing import Any, NamedTuple

from django.db.models import QuerySet

from core.lib.language import marked
from core.models import Assignment, AssignmentWork, Enrollment, Exam, ExamTask
from core.models.prepared import prepared
from core.teaching.classes import dates
from core.teaching.classes.console.progress import AWAY
from core.teaching.classes.grading import gradebook
from core.teaching.classes.grading.grades import Work
from core.teaching.exams.ending import UNDECIDED
from core.teaching.runs.policy import policy_in


class Phase(StrEnum):
    """Each value is a marked string."""

    NOT_STARTED = marked("not started")
    RUNNING = marked("in progress")
    GRADING = marked("being graded")
    ENDED = marked("handed in")


class ExamRow(NamedTuple):
    """What the console shows about a person, apart from the time.

    task      the number of the task that was opened last, of `tasks`; 0 if none is set up
    browsers  when each browser first opened the attempt that had the most; empty if none had several
    """

    code: str
    assignment: int
    enrollment: int
    work_id: int
    name: str
    roster_id: str
    points: float | None
    maximum: float | None
    note: str
    needs_review: bool
    extra_minutes: int
    phase: Phase = Phase.NOT_STARTED
    task: int = 0
    tasks: int = 0
    browsers: tuple[str, ...] = ()
    is_away: bool = False

    @property
    def is_running(self) -> bool:
        """Whether the person is taking the exam now."""
        return self.phase == Phase.RUNNING


class ExamProgress(NamedTuple):
    """A row, and the wall seconds on its timer."""

    row: ExamRow
    seconds_left: float = 0


class _Task(NamedTuple):
    number: int
    outcome: str
    is_current: bool


def progress_of(assignment: Assignment, now: float) -> list[ExamProgress]:
    """Return everyone in the class, by name. Those who have used several browsers come first."""
    works = {person: Work(*fields) for person, *fields in _works(assignment.pk)}
    exams, tasks = defaultdict(list), defaultdict(list)
    for exam in _exams(assignment.pk):
        exams[exam.student_id].append(exam)
    for exam_id, number, outcome, owner in _tasks(assignment.pk):
        tasks[exam_id].append(_Task(number, outcome, is_current=owner is not None))
    found = []
    for person in gradebook.enrollments_of(assignment.course):
        row = _row(assignment, person, works.get(person.pk, gradebook.NO_WORK), now)
        if attempts := exams[row.work_id]:
            row = row._replace(browsers=_second_browsers(attempts, assignment.course.time_zone))
            found.append(_started(row, attempts[-1], tasks[attempts[-1].pk], now))
        else:
            found.append(ExamProgress(row))
    return sorted(found, key=lambda each: not each.row.browsers)


def _row(assignment: Assignment, person: Enrollment, work: Work, now: float) -> ExamRow:
    grade = gradebook.grade_in(work, assignment, now)
    return ExamRow(
        code=assignment.code,
        assignment=assignment.pk,
        enrollment=person.pk,
        work_id=work.pk,
        name=person.name,
        roster_id=person.student_id,
        points=grade.points,
        maximum=work.maximum,
        note=grade.note,
        needs_review=grade.needs_review,
        extra_minutes=policy_in(assignment, work).extra_minutes,
        is_away=now - person.seen > AWAY,
    )


def _started(row: ExamRow, exam: Exam, tasks: list[_Task], now: float) -> ExamProgress:
    if seconds_left := exam.seconds_left(now):
        current = next((task.number for task in tasks if task.is_current), 0)
        return ExamProgress(row._replace(phase=Phase.RUNNING, task=current, tasks=len(tasks)), seconds_left)
    is_graded = all(task.outcome not in UNDECIDED for task in tasks)
    return ExamProgress(row._replace(phase=Phase.ENDED if is_graded else Phase.GRADING, tasks=len(tasks)))


def _second_browsers(attempts: list[Exam], zone: str) -> tuple[str, ...]:
    times = max((sorted(exam.browsers.values()) for exam in attempts), key=len)
    return tuple(dates.as_text(time, zone) for time in times) if len(times) > 1 else ()


@prepared
def _works(assignment_id: int) -> QuerySet[AssignmentWork, Any]:
    return AssignmentWork.objects.filter(classroom=assignment_id).values_list("enrollment_id", *Work._fields)


@prepared
def _exams(assignment_id: int) -> QuerySet[Exam]:
    return Exam.objects.filter(student__classroom=assignment_id).order_by("attempt")


@prepared
def _tasks(assignment_id: int) -> QuerySet[ExamTask, Any]:
    tasks = ExamTask.objects.filter(exam__student__classroom=assignment_id).order_by()
    return tasks.values_list("exam_id", "number", "outcome", "run__cluster__student")
