"""The points of an exam. A task has one for the diagnosis and one for the repair."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.db.models import QuerySet

from core.labs.drills.curricula import WEIGHTS
from core.labs.drills.drill import DOMAINS
from core.labs.exams.ending import UNDECIDED
from core.labs.exams.formats import FORMATS
from core.language import tr
from core.models import Exam, ExamTask

POINTS_PER_TASK = 2
Outcome = ExamTask.Outcome


@dataclass(frozen=True, slots=True)
class Points:
    """The points of some tasks."""

    earned: int
    maximum: int

    @property
    def percent(self) -> int:
        """The share that was earned, rounded down."""
        return 100 * self.earned // (self.maximum or 1)


@dataclass(frozen=True, slots=True)
class ExamResult:
    """`domains` has the title, the weight and the points of every domain of the curriculum."""

    title: str
    total: Points
    domains: list[tuple[str, int, Points]]
    is_final: bool


def points_of_task(task: ExamTask) -> int:
    """Return 0 while the exam runs. In private practice, what could not be set up or checked earns its points."""
    if task.awarded is not None:
        return task.awarded
    if task.outcome == Outcome.BROKEN:
        return POINTS_PER_TASK
    return task.is_diagnosed + (task.outcome in (Outcome.PASSED, Outcome.UNKNOWN))


def tasks_to_review(student_id: int) -> QuerySet[ExamTask]:
    """Return the student's tasks that an instructor has yet to decide."""
    return ExamTask.objects.filter(exam__student=student_id, outcome=Outcome.REVIEW, awarded=None)


def result_of_exam(exam: Exam) -> ExamResult:
    """Return the result so far."""
    kind, tasks = FORMATS[exam.name], list(exam.tasks.defer("state"))
    domains = [
        (tr(DOMAINS[domain]), weight, _points(task for task in tasks if task.domain == domain))
        for domain, weight in WEIGHTS[kind.curriculum].items()
    ]
    return ExamResult(kind.title, _points(tasks), domains, not any(task.outcome in UNDECIDED for task in tasks))


def _points(tasks: Iterable[ExamTask]) -> Points:
    earned = list(map(points_of_task, tasks))
    return Points(sum(earned), POINTS_PER_TASK * len(earned))
