"""How a class did on each task and topic of an exam. Each student counts once, with the best graded attempt."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from django.db.models import Prefetch

from core.lib.kube.grouping import group_by
from core.lib.language import tr
from core.models import Assignment, Exam, ExamTask
from core.teaching.drills.drill import DOMAINS
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.goal_list import goal_names
from core.teaching.exams.ending import UNDECIDED
from core.teaching.exams.results import Points, points_of_task
from core.teaching.exercise_format.loading.registry import drill_catalog
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.parsing.text import inline_html
from core.teaching.topics.topics import topic_of


class TaskStatistics(NamedTuple):
    """`full_points` and `not_opened` count students. `goals` has each goal's name, and how many students met it."""

    name: str
    title: str
    topic: str
    students: int
    percent: int
    full_points: int
    not_opened: int
    goals: list[tuple[str, int]]
    is_dropped: bool


class TopicStatistics(NamedTuple):
    """`students` had at least one task of the topic."""

    title: str
    students: int
    percent: int


def counted_tasks(assignment: Assignment) -> list[ExamTask]:
    """Return the tasks of the best attempts. Excused students and tasks that wait for a review are left out."""
    exams = Exam.objects.filter(student__classroom=assignment, student__is_excused=False).order_by("-attempt")
    attempts = defaultdict(list)
    for exam in exams.prefetch_related(Prefetch("tasks", ExamTask.objects.defer("state", "early_check"))):
        tasks = list(exam.tasks.all())
        if all(task.outcome not in UNDECIDED for task in tasks):
            attempts[exam.student_id].append(tasks)
    best = (max(own, key=_rank) for own in attempts.values())
    return [task for tasks in best for task in tasks if not _awaits_review(task)]


def by_task(tasks: Sequence[ExamTask], edition: str) -> list[TaskStatistics]:
    """Return a row for each exercise, the lowest result first."""
    groups = group_by(tasks, lambda task: task.drill)
    labs = drill_catalog(edition).labs
    rows = (_of_task(group, labs.get(name)) for name, group in groups.items())
    return sorted(rows, key=lambda row: (row.percent, row.title))


def by_topic(tasks: Sequence[ExamTask]) -> list[TopicStatistics]:
    """Return a row for each topic, the lowest result first. A dropped task does not count."""
    groups = group_by((task for task in tasks if not task.is_dropped), _topic)
    rows = (TopicStatistics(title, count_students(group), _percent(group)) for title, group in groups.items())
    return sorted(rows, key=lambda row: (row.percent, row.title))


def without_results(assignment: Assignment, tasks: Sequence[ExamTask]) -> dict[str, str]:
    """Return the title, by name, of each exercise that a student has and that is not among `tasks`."""
    used = ExamTask.objects.filter(exam__student__classroom=assignment).order_by().values_list("drill", flat=True)
    names = set(used.distinct()) - {task.drill for task in tasks}
    labs = drill_catalog(assignment.edition).labs
    return {name: _title(name, labs.get(name)) for name in names}


def reopened_students(assignment: Assignment) -> list[str]:
    """Return the names of those whose exam is running again, so that its tasks have no results."""
    exams = Exam.objects.filter(student__classroom=assignment, ended=None).exclude(first_ended=None)
    return sorted(exams.values_list("student__enrollment__name", flat=True))


def count_students(tasks: Sequence[ExamTask]) -> int:
    """Return the number of students who have one of these tasks."""
    return len({task.exam.student_id for task in tasks})


def _rank(attempt: list[ExamTask]) -> tuple[float, float]:
    """Dropping a task can make two attempts equal. The one that earned more by itself then counts."""
    return sum(map(points_of_task, attempt)), sum(map(_earned, attempt))


def _of_task(tasks: list[ExamTask], lab: Lab | None) -> TaskStatistics:
    first = tasks[0]
    return TaskStatistics(
        name=first.drill,
        title=_title(first.drill, lab),
        topic=_topic(first),
        students=count_students(tasks),
        percent=_percent(tasks),
        full_points=sum(_earned(task) >= task.maximum for task in tasks),
        not_opened=sum(task.outcome == ExamTask.Outcome.SKIPPED for task in tasks),
        goals=_goals(tasks, goal_names(DrillLab(lab))) if lab else [],
        is_dropped=first.is_dropped,
    )


def _title(name: str, lab: Lab | None) -> str:
    return lab.translations.say(lab.title) if lab else name


def _goals(tasks: list[ExamTask], names: list[str]) -> list[tuple[str, int]]:
    """Return nothing if no goal was recorded, or if the exercise has had other goals."""
    if {len(task.met) for task in tasks if task.met} != {len(names)}:
        return []
    met = Counter(index for task in tasks for index, is_met in enumerate(task.met) if is_met)
    return [(inline_html(name), met[index]) for index, name in enumerate(names)]


def _topic(task: ExamTask) -> str:
    """An added exercise has only a domain."""
    topic = topic_of(task.drill)
    return tr(topic.title if topic else DOMAINS[task.domain])


def _percent(tasks: list[ExamTask]) -> int:
    return Points(sum(map(_earned, tasks)), sum(task.maximum for task in tasks)).percent


def _earned(task: ExamTask) -> float:
    """A dropped task gives everyone its points, which says nothing about the class."""
    return task.checked_points if task.is_dropped else points_of_task(task)


def _awaits_review(task: ExamTask) -> bool:
    return task.outcome == ExamTask.Outcome.REVIEW and task.awarded is None
