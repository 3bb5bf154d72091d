"""Decides which tasks an exam gets, how long it lasts, and by which rules it counts.

The first exam of an assignment fixes the number of tasks and the rules, so that all its students have one scale.
"""

import random
from collections.abc import Collection
from dataclasses import dataclass, replace

from core.labs.drills.drill_lab import DrillLab
from core.labs.exams import drawing, formats
from core.labs.exams.drawing import Candidate
from core.labs.exams.formats import MINUTES_PER_TASK, TASK_SEED_MAX, DrawnTask, Format
from core.labs.loading.registry import EMPTY_EDITION, drill_catalog, lab_named
from core.labs.model.lab import Lab
from core.language import noted
from core.models import Classroom, Exam

NEEDS_BUTTON = noted("its repair needs a fault button, which an exam does not have")


@dataclass(frozen=True, slots=True)
class Plan:
    """The exam of one student. `Exam` describes `has_diagnosis`."""

    tasks: list[DrawnTask]
    minutes: int
    has_diagnosis: bool = False


def why_unsuitable(lab: Lab) -> str:
    """Return why an exam cannot use a drill, or an empty string. Show it with `retold`."""
    card = DrillLab(lab).card
    if card.scripts.needs_button:
        return NEEDS_BUTTON
    return card.installation_advice


def candidate_of(lab: Lab) -> Candidate:
    """Return what a draw needs to know of a drill."""
    card = DrillLab(lab).card
    return Candidate(lab.name, card.domain, card.difficulty, lab.minutes, not card.is_task)


def candidates(without: Collection[str] = ()) -> list[Candidate]:
    """Return what a draw can use. An added drill joins an exam only if an instructor chooses it."""
    labs = drill_catalog(EMPTY_EDITION).labs.values()
    return [candidate_of(lab) for lab in labs if lab.name not in without and not why_unsuitable(lab)]


def minutes_of(kind: Format, assignment: Classroom | None = None) -> int:
    """Return the time limit without extra time."""
    return (assignment.exam_minutes if assignment else None) or MINUTES_PER_TASK * kind.size


def blueprint_of(kind: Format, assignment: Classroom | None = None) -> list[Candidate]:
    """Return the exam that every draw resembles."""
    pool = drawing.pool_of(kind.curriculum, candidates(_homework(assignment)))
    return drawing.blueprint(kind, pool, minutes_of(kind, assignment))


def size_of(kind: Format, assignment: Classroom) -> int:
    """Return the number of tasks that every student of the assignment gets."""
    if first := _first_exam(assignment):
        return first.tasks.count()
    return len(assignment.exam_tasks or blueprint_of(kind, assignment))


def plan_of(kind: Format, seed: int, assignment: Classroom | None = None) -> Plan:
    """Return the exam of a seed. Raises UnknownLab if a chosen task is gone."""
    minutes = minutes_of(kind, assignment)
    if assignment and assignment.exam_tasks:
        chosen = [candidate_of(lab_named(name, edition=assignment.edition)) for name in assignment.exam_tasks]
        return Plan(_variants({each.name: each.domain for each in chosen}, seed), minutes)
    available = candidates(_homework(assignment))
    first = _first_exam(assignment) if assignment else None
    if first is None:
        return Plan(_draw(kind, available, minutes, seed), minutes)
    kind = replace(kind, size=first.tasks.count())
    if first.has_diagnosis:
        tasks = formats.draw(kind, {each.name: each.domain for each in available if each.is_repair}, seed)
    else:
        tasks = _draw(kind, available, minutes, seed)
    if len(tasks) < kind.size:  # later homework has left too few
        tasks = _variants(dict(first.tasks.values_list("drill", "domain")), seed)
    return Plan(tasks, minutes, first.has_diagnosis)


def _draw(kind: Format, available: list[Candidate], minutes: int, seed: int) -> list[DrawnTask]:
    drawn = drawing.draw(kind, drawing.pool_of(kind.curriculum, available), minutes, seed)
    return _variants({each.name: each.domain for each in drawn}, seed)


def _variants(domains: dict[str, str], seed: int) -> list[DrawnTask]:
    chance = random.Random(seed)
    return [DrawnTask(name, domain, chance.randint(1, TASK_SEED_MAX)) for name, domain in domains.items()]


def _first_exam(assignment: Classroom) -> Exam | None:
    return Exam.objects.filter(student__classroom=assignment).order_by("pk").first()


def _homework(assignment: Classroom | None) -> set[str]:
    """Return the drills that the class has as assignments, or as the chosen tasks of its other exams."""
    if assignment is None:
        return set()
    others = Classroom.objects.filter(course=assignment.course_id).exclude(pk=assignment.pk)
    return {name for other in others for name in (other.lab, *other.exam_tasks)}
