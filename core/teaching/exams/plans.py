"""Decides which tasks an exam gets, and how long it lasts.

All students of an assignment have one scale. A drawn exam always has the same total, and chosen tasks have equal points.
"""

import random
from collections.abc import Collection
from dataclasses import dataclass
from typing import Any

from core.lib.language import noted
from core.models import Assignment, Exam
from core.models.drills import POINTS_PER_TASK
from core.teaching.drills.curricula import curricula_of
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.exams import weighted
from core.teaching.exams.formats import TASK_SEED_MAX, DrawnTask, Format
from core.teaching.exams.weighted import Candidate
from core.teaching.exercise_format.loading.registry import EMPTY_EDITION, drill_catalog, drill_pool, lab_named
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.topics.topics import competencies_of

NEEDS_BUTTON = noted("its repair needs a fault button, which an exam does not have")

Entry = list[Any]
"""A task in `Assignment.drawn_tasks`: its name, domain and points, and whether the class knew it when it was drawn."""


@dataclass(frozen=True, slots=True)
class Plan:
    """The exam of one student."""

    tasks: list[DrawnTask]
    minutes: int


def why_unsuitable(lab: Lab) -> str:
    """Return why an exam cannot use a drill, or an empty string. Show it with `translate_noted`."""
    card = DrillLab(lab).card
    if card.scripts.needs_button:
        return NEEDS_BUTTON
    return card.installation_advice


def candidate_of(lab: Lab) -> Candidate:
    """Return what a draw needs to know of a drill."""
    card = DrillLab(lab).card
    return Candidate(lab.name, card.domain, card.difficulty, lab.minutes, not card.is_task, competencies_of(lab.name))


def candidates(without: Collection[str] = (), assignment: Assignment | None = None) -> list[Candidate]:
    """Return what a draw can use in the assignment's edition. An added drill joins an exam only as a chosen task."""
    edition = assignment.edition if assignment and not assignment.exam_tasks else EMPTY_EDITION
    pool = drill_pool(edition).difference(without)
    labs = drill_catalog(edition).labs.values()
    return [candidate_of(lab) for lab in labs if lab.name in pool and not why_unsuitable(lab)]


def unavailable(kind: Format) -> list[Lab]:
    """Return the exercises of the curriculum that a draw leaves out because the server lacks a program."""
    labs = drill_catalog(EMPTY_EDITION).labs.values()
    return [lab for lab in labs if not lab.is_available and kind.curriculum in curricula_of(competencies_of(lab.name))]


def is_weighted(assignment: Assignment | None) -> bool:
    """Return whether tasks are drawn by competency and weighted. Otherwise, they have equal points."""
    return assignment is None or not assignment.exam_tasks


def is_drawn_for_class(assignment: Assignment) -> bool:
    """Return whether `class_draws` selects the tasks."""
    return assignment.draw != Assignment.Draw.STUDENT and is_weighted(assignment)


def minutes_of(kind: Format, assignment: Assignment | None = None) -> int:
    """Return the time limit without extra time."""
    return (assignment.exam_minutes if assignment else None) or kind.minutes


def blueprint_of(kind: Format, assignment: Assignment | None = None) -> list[Candidate]:
    """Return the exam that every draw resembles."""
    available = candidates(chosen_elsewhere(assignment), assignment)
    return [task for _, task in weighted.shortest(kind, available, minutes_of(kind, assignment))]


def size_of(kind: Format, assignment: Assignment) -> int:
    """Return the number of tasks that every student of the assignment gets."""
    if first := first_exam(assignment):
        return first.tasks.count()
    if is_drawn_for_class(assignment):
        return len(assignment.drawn_tasks)
    return len(assignment.exam_tasks or blueprint_of(kind, assignment))


def maximum_of(kind: Format, assignment: Assignment) -> int:
    """Return the points that every student of the assignment can earn."""
    return weighted.TOTAL_POINTS if is_weighted(assignment) else POINTS_PER_TASK * size_of(kind, assignment)


def settings_of(assignment: Assignment) -> tuple[object, ...]:
    """Return what decides the tasks and the minutes, to detect a concurrent change."""
    return assignment.exam_tasks, assignment.exam_minutes, assignment.draw, assignment.drawn_tasks


def plan_of(
    kind: Format,
    seed: int,
    assignment: Assignment | None = None,
    seen: Collection[str] = (),
    drawn: list[Entry] | None = None,
) -> Plan:
    """Return the exam of a seed. A weighted one avoids what was `seen`. Raises UnknownLab if a chosen task is gone.

    If the tasks are already `drawn`, the seed selects only their variants.
    """
    if drawn is not None:
        points = {name: maximum for name, _, maximum, _ in drawn}
        variants = _variants({name: domain for name, domain, *_ in drawn}, seed)
        return Plan([task._replace(maximum=points[task.drill]) for task in variants], minutes_of(kind, assignment))
    if assignment and assignment.exam_tasks:
        chosen = [candidate_of(lab_named(name, edition=assignment.edition)) for name in assignment.exam_tasks]
        return Plan(_variants({each.name: each.domain for each in chosen}, seed), minutes_of(kind, assignment))
    return _weighted_plan(kind, seed, assignment, seen)


def _weighted_plan(kind: Format, seed: int, assignment: Assignment | None, seen: Collection[str]) -> Plan:
    """Homework only counts as seen, because a whole course would leave too few tasks."""
    minutes, available = minutes_of(kind, assignment), candidates(chosen_elsewhere(assignment), assignment)
    drawn_elsewhere = {name for other in other_assignments(assignment) for name, *_ in other.drawn_tasks}
    drawn = weighted.draw(kind, available, minutes, seed, {*seen, *homework_of(assignment), *drawn_elsewhere})
    points = weighted.points_of(kind.curriculum, drawn)
    tasks = _variants({each.name: each.domain for each in drawn}, seed)
    return Plan([task._replace(maximum=points[task.drill]) for task in tasks], minutes)


def _variants(domains: dict[str, str], seed: int) -> list[DrawnTask]:
    chance = random.Random(seed)
    return [DrawnTask(name, domain, chance.randint(1, TASK_SEED_MAX)) for name, domain in domains.items()]


def first_exam(assignment: Assignment) -> Exam | None:
    """Return the exam of the student who started first, or None."""
    return Exam.objects.filter(student__classroom=assignment).order_by("pk").first()


def homework_of(assignment: Assignment | None) -> set[str]:
    """Return the drills that the class has as assignments, or as the chosen tasks of its other exams."""
    return {name for other in other_assignments(assignment) for name in (other.lab, *other.exam_tasks)}


def chosen_elsewhere(assignment: Assignment | None) -> set[str]:
    """Return the tasks that the instructor chose for the other exams of the class."""
    return {name for other in other_assignments(assignment) for name in other.exam_tasks}


def other_assignments(assignment: Assignment | None) -> list[Assignment]:
    """Return the other assignments of the class."""
    if assignment is None:
        return []
    return list(Assignment.objects.filter(course=assignment.course_id).exclude(pk=assignment.pk))
