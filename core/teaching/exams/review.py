"""The list of a running exam's tasks. It shows only what the learner has already seen or done."""

from typing import NamedTuple

from django.db.models import Count, Q

from core.models import DrillEvent, Exam, ExamTask
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.session import lab_of
from core.teaching.parsing.text import displayed_text


class ReviewRow(NamedTuple):
    """`commands` counts those of the dashboard's terminal."""

    task: ExamTask
    ticket: str
    commands: int


class Review(NamedTuple):
    """The rows, and the numbers of the tasks that the learner may want to see before ending the exam."""

    rows: list[ReviewRow]
    flagged: list[int]
    unopened: list[int]


def review_of(exam: Exam) -> Review:
    """Return the state of each task. A paused exam shows no tickets."""
    is_command = Q(run__events__kind=DrillEvent.Kind.COMMAND)
    commands = dict(exam.tasks.values_list("number").annotate(count=Count("run__events", filter=is_command)))
    tasks = exam.tasks.defer("state").select_related("run__cluster")
    rows = [
        ReviewRow(
            task,
            ticket="" if exam.is_paused else _ticket(task),
            commands=commands[task.number],
        )
        for task in tasks
    ]
    flagged = [task.number for task in tasks if task.is_flagged]
    return Review(rows, flagged, [task.number for task in tasks if task.run is None])


def _ticket(task: ExamTask) -> str:
    if task.run is None or (lab := lab_of(task.run)).drill is None:
        return ""
    return displayed_text(lab.translations.say(DrillLab(lab).ticket.text))
