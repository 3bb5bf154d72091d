"""The points of an exam, by task and by domain."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.db.models import QuerySet

from core.lib.language import tr
from core.models import Exam, ExamTask, drills
from core.teaching.drills.curricula import PASS_PERCENT, WEIGHTS
from core.teaching.drills.drill import DOMAINS
from core.teaching.exams.ending import UNDECIDED
from core.teaching.exams.formats import FORMATS
from core.teaching.exercise_format.loading.registry import UnknownLab, lab_named

POINTS_PER_TASK = drills.POINTS_PER_TASK
Outcome = ExamTask.Outcome


@dataclass(frozen=True, slots=True)
class Points:
    """The points of some tasks."""

    earned: float
    maximum: int

    @property
    def percent(self) -> int:
        """The share that was earned, rounded down."""
        return round(100 * self.earned) // (self.maximum or 1)

    @property
    def has_passed(self) -> bool:
        """Whether they reach the pass mark of the real exams."""
        return self.percent >= PASS_PERCENT


@dataclass(frozen=True, slots=True)
class ExamResult:
    """`domains` has the title, the weight and the points of each domain. One outside the curriculum weighs 0."""

    title: str
    total: Points
    domains: list[tuple[str, int, Points]]
    is_final: bool
    graded: int = 0
    size: int = 0
    is_corrected: bool = False


def points_of_task(task: ExamTask) -> float:
    """Return the points that count, with an instructor's corrections. They are 0 until the task has a result."""
    if task.outcome in UNDECIDED:
        return 0
    if task.is_dropped:
        return task.maximum
    return task.checked_points if task.awarded is None else task.awarded


def title_of_task(task: ExamTask) -> str:
    """Return the title in the reader's language, or the name of an exercise that was removed."""
    try:
        lab = lab_named(task.drill, edition=task.exam.edition)
    except UnknownLab:
        return task.drill
    return lab.translations.say(lab.title)


def review_choices(task: ExamTask) -> list[float]:
    """Return the points that an instructor can give an undecided task. It keeps those that it has."""
    halves = (half / 2 for half in range(2 * task.maximum + 1))
    return [points for points in halves if points >= points_of_task(task)]


def tasks_to_review(student_id: int) -> QuerySet[ExamTask]:
    """Return the student's tasks that an instructor has yet to decide."""
    return ExamTask.objects.filter(exam__student=student_id, outcome=Outcome.REVIEW, awarded=None, is_dropped=False)


def result_of_exam(exam: Exam) -> ExamResult:
    """Return the result so far."""
    kind, tasks = FORMATS[exam.name], list(exam.tasks.defer("state", "early_check"))
    weights = WEIGHTS[kind.curriculum]
    domains = [
        (tr(DOMAINS[domain]), weights.get(domain, 0), _points([task for task in tasks if task.domain == domain]))
        for domain in dict.fromkeys([*weights, *(task.domain for task in tasks)])
    ]
    graded = sum(task.outcome not in UNDECIDED for task in tasks)
    is_corrected = any(task.is_dropped or task.awarded is not None for task in tasks)
    return ExamResult(kind.title, _points(tasks), domains, graded == len(tasks), graded, len(tasks), is_corrected)


def counted_points(exam: Exam, earned: Points) -> Points:
    """Return the student's grade, which a manual grade or a better attempt can set apart from what this exam earned."""
    if (work := exam.student) is None:
        return earned
    return Points(max(work.points, earned.earned) if work.override is None else work.override, earned.maximum)


def _points(tasks: Sequence[ExamTask]) -> Points:
    return Points(round(sum(map(points_of_task, tasks)), 2), sum(task.maximum for task in tasks))
