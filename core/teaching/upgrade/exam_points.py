"""Lets the stored exams continue under today's rules, on the scale that their students already have.

Releases before 0.3.0 drew tasks of two points each for every student. Today, only chosen tasks have equal points, so
such an assignment gets chosen tasks. Its maximum stays, and with it the class's totals.
"""

import secrets
from dataclasses import replace

from core.lib.instance.progress import Progress
from core.models import Assignment, Exam, ExamTask, UpgradeStep
from core.models.unreadable import skipping_unreadable
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.starting import drill_named
from core.teaching.exams import class_draws, plans, weighted
from core.teaching.exams.formats import FORMATS, TASK_SEED_MAX
from core.teaching.exams.homes import move_to_own_home
from core.teaching.exams.taught import taught_before
from core.teaching.runs.result import hidden_parts, lab_of
from core.teaching.upgrade.items import convert_each

SIZES = {"cka": 12, "ckad": 12, "cka-short": 6, "ckad-short": 6}


def run(step: UpgradeStep, progress: Progress) -> None:
    """`step.data` has the IDs of the assignments with `equal_points`, and of the `open_tasks` that had a diagnosis."""
    exams = Assignment.objects.filter(kind="exam").order_by("pk")
    with_equal_points = exams.filter(pk__in=step.data["equal_points"])
    without_tasks = [each for each in with_equal_points if not each.exam_tasks]
    without_subjects = [each for each in exams if each.drawn_topics and each.drawn_subjects is None]
    without_home = Exam.objects.filter(home=None, tasks__outcome=ExamTask.Outcome.OPEN).distinct()
    open_tasks = ExamTask.objects.filter(pk__in=step.data["open_tasks"]).select_related("exam", "run")
    progress.step("Converting exams", len(without_tasks) + len(without_subjects) + len(without_home) + len(open_tasks))
    convert_each(without_tasks, _choose_tasks, progress)
    convert_each(without_subjects, _store_subjects, progress)
    convert_each(without_home, move_to_own_home, progress)
    convert_each(open_tasks, _require_terminal, progress)


def _choose_tasks(assignment: Assignment) -> None:
    """Store as many tasks as the first student has. That student's tasks make up for a draw that is too short."""
    first = plans.first_exam(assignment)
    of_first = list(first.tasks.values_list("drill", flat=True)) if first else []
    size = len(of_first) or SIZES[assignment.lab]
    drawn: list[str] = []
    with skipping_unreadable(f"the draw of the assignment {assignment.pk}"):
        drawn = _draw(assignment, size, is_size_fixed=first is not None)
    assignment.exam_tasks = list(dict.fromkeys([*drawn, *of_first]))[:size]
    assignment.save(update_fields=["exam_tasks"])


def _draw(assignment: Assignment, size: int, *, is_size_fixed: bool) -> list[str]:
    """Avoid what the class knows. If the size is fixed, the shortest other tasks follow the draw."""
    kind = replace(FORMATS[assignment.lab], size=size, fills_gaps=True)
    known = plans.homework_of(assignment)
    known.update(name for other in plans.other_assignments(assignment) for name in class_draws.names_of(other))
    known.update(ExamTask.objects.filter(exam__student__classroom=assignment).values_list("drill", flat=True))
    pool = plans.candidates(assignment=assignment)
    tasks = weighted.draw(kind, pool, plans.minutes_of(kind, assignment), secrets.randbelow(TASK_SEED_MAX), known)
    if is_size_fixed:
        tasks += sorted(pool, key=lambda each: (each.name in known, each.minutes))
    return [task.name for task in tasks]


def _store_subjects(assignment: Assignment) -> None:
    """A draw of 0.5.0 has only its topics."""
    assignment.drawn_subjects = taught_before(assignment).subjects
    assignment.save(update_fields=["drawn_subjects"])


def _require_terminal(task: ExamTask) -> None:
    """An exam has no fault buttons, so a task that cannot be repaired without one earns its points."""
    if task.run:
        task.run.fog = hidden_parts(task.run, lab_of(task.run), [])
        task.run.save(update_fields=["fog"])
    if DrillLab(drill_named(task.drill, task.seed, task.exam.edition)).scripts.needs_button:
        task.kept_points = task.maximum
        task.save(update_fields=["kept_points"])
