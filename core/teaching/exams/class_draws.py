"""Draws an assigned exam once for its class, and again for each retake or later sitting.

The draw is stored. Until a student starts, it is replaced if what the class is taught changes, or if a task becomes
known to the class or unusable.
"""

import secrets
from collections.abc import Collection
from dataclasses import replace

from django.db import transaction

from core.lib.language import tr
from core.models import Assignment, AssignmentWork, GradeChange
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.exams import plans, weighted
from core.teaching.exams.formats import FORMATS, TASK_SEED_MAX
from core.teaching.exams.taught import Taught, taught_before, taught_for_draw
from core.teaching.exercise_format.loading.registry import drill_pool, lab_named
from core.teaching.runs.policy import MINUTE
from core.teaching.topics.topics import topics


def refresh(assignment: Assignment) -> None:
    """Store a draw if the assignment has no valid one, and update the instance."""
    if not plans.is_drawn_for_class(assignment) or _is_started(assignment):
        return
    taught = taught_before(assignment)
    if taught == taught_for_draw(assignment) and _is_usable(assignment):
        return
    tasks = _draw(assignment, taught, secrets.randbelow(TASK_SEED_MAX))
    with turn(), transaction.atomic():
        row = Assignment.objects.select_for_update(no_key=True).get(pk=assignment.pk)
        if plans.settings_of(row) == plans.settings_of(assignment) and not _is_started(row):
            row.drawn_tasks, row.drawn_topics, row.drawn_subjects = tasks, taught.topics, taught.subjects
            row.save(update_fields=["drawn_tasks", "drawn_topics", "drawn_subjects"])
    assignment.drawn_tasks, assignment.drawn_topics = row.drawn_tasks, row.drawn_topics
    assignment.drawn_subjects = row.drawn_subjects


def names_of(assignment: Assignment) -> list[str]:
    """Return the tasks that the whole class gets, whether they were chosen or drawn."""
    return assignment.exam_tasks or [name for name, *_ in assignment.drawn_tasks]


def shortage(assignment: Assignment) -> str:
    """Return a warning if the stored draw has fewer tasks than its format, or an empty string."""
    if not plans.is_drawn_for_class(assignment):
        return ""
    count, size = len(assignment.drawn_tasks), FORMATS[assignment.lab].size
    return tr("Too few tasks: the draw has {count} of {size}.", count=count, size=size) if count < size else ""


def repeats_in_retake(assignment: Assignment) -> int:
    """Return how many tasks of the class's draw a sample retake repeats."""
    if not plans.is_drawn_for_class(assignment):
        return 0
    names = names_of(assignment)
    retake = _draw(assignment, taught_for_draw(assignment), 0, replaced=names) or assignment.drawn_tasks
    return sum(name in names for name, *_ in retake)


def tasks_for(work: AssignmentWork, seed: int, seen: Collection[str]) -> list[plans.Entry] | None:
    """Return the tasks of the attempt that a student is starting, or None if the exam is not drawn for the class."""
    assignment = work.classroom
    if not plans.is_drawn_for_class(assignment):
        return None
    refresh(assignment)
    tasks: list[plans.Entry] = assignment.drawn_tasks
    if work.attempt > 1 or _is_later_sitting(work):
        return _draw(assignment, taught_for_draw(assignment), seed, seen, replaced=names_of(assignment)) or tasks
    return tasks


def _is_started(assignment: Assignment) -> bool:
    return bool(assignment.drawn_tasks) and plans.first_exam(assignment) is not None


def _is_usable(assignment: Assignment) -> bool:
    pool = drill_pool(assignment.edition) - plans.chosen_elsewhere(assignment)
    known = _known_tasks(plans.other_assignments(assignment))
    if any(name in known and not was_known for name, _, _, was_known in assignment.drawn_tasks):
        return False
    return all(
        name in pool and not plans.why_unsuitable(lab_named(name, edition=assignment.edition))
        for name in names_of(assignment)
    )


def _known_tasks(others: list[Assignment]) -> set[str]:
    """Return the homework, and the draws of the exams that have started."""
    examined = {name for other in others if _is_started(other) for name in names_of(other)}
    return examined | {other.lab for other in others}


def _is_later_sitting(work: AssignmentWork) -> bool:
    """The first sitting ends with a deadline, a collection, the debriefs or a new opening date."""
    assignment, now = work.classroom, WallClock().wall()
    ends = [date + MINUTE * (1 + work.waited_minutes) for date in (assignment.due, assignment.closes) if date]
    if work.extension and any(end <= now for end in ends):
        return True
    if (first := plans.first_exam(assignment)) is None:
        return False
    ends += [date for date in (assignment.opens, assignment.debriefs_open, assignment.closed) if date]
    ends += assignment.changes.filter(action=GradeChange.Action.COLLECT).values_list("time", flat=True)
    return any(first.started < end <= now for end in ends)


def _draw(
    assignment: Assignment,
    taught: Taught,
    seed: int,
    seen: Collection[str] = (),
    replaced: Collection[str] = (),
) -> list[plans.Entry]:
    """Homework is repeated before a task of an exam is, and both only if too few others fit.

    The draw is as long as the `replaced` one, even if the time limit has changed since that was drawn.
    """
    kind = replace(FORMATS[assignment.lab], fills_gaps=True)
    minutes, others = plans.minutes_of(kind, assignment), plans.other_assignments(assignment)
    available = plans.candidates(plans.chosen_elsewhere(assignment), assignment)
    pool = [each for each in available if taught.covers(each.name)]
    homework = {other.lab for other in others}
    examined = {*seen, *replaced, *(name for other in others for name in names_of(other))}
    if replaced:
        estimate = sum(lab_named(name, edition=assignment.edition).minutes for name in replaced)
        if estimate > minutes or len(weighted.shortest(kind, pool, minutes)) > len(replaced):
            minutes = estimate
    size = len(weighted.shortest(kind, pool, minutes))
    for avoided in (examined, homework):
        rest = [each for each in pool if each.name not in avoided]
        if len(weighted.shortest(kind, rest, minutes)) < size:
            break
        pool = rest
    drawn = weighted.draw(kind, pool, minutes, seed, avoided)
    is_partial = len(taught.topics) < len(topics())  # by domain, one short task could then be worth a third
    points = weighted.points_by_minutes(drawn) if is_partial else weighted.points_of(kind.curriculum, drawn)
    known = _known_tasks(others)
    return [[task.name, task.domain, points[task.name], task.name in known] for task in drawn]
