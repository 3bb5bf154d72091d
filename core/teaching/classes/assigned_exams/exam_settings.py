"""An instructor's choice of the tasks and the minutes of an exam, and of whether it is open-book."""

from collections.abc import Collection, Mapping

from django.db import transaction

from core.lib.language import tr, translate_noted
from core.models import Assignment, GradeChange
from core.models.turns import turn
from core.teaching.classes.assigning import pinning
from core.teaching.classes.grading.grade_history import Reason, format_change, locked, log_change
from core.teaching.classes.grading.week_grades import EXAM_WEIGHT
from core.teaching.exams import class_draws, plans
from core.teaching.exams.formats import FORMATS
from core.teaching.exercise_format.loading.registry import built_in_drills, drill_catalog
from core.teaching.exercise_format.model.lab import Lab
from core.web.common.errors import BadRequest

TASKS_MAX = 25
MINUTES_MAX = 600


def is_fixed(assignment: Assignment) -> bool:
    """Return whether a student has an exam or a manual grade, so that a change would mix two scales."""
    works = assignment.students
    return works.filter(exams__isnull=False).exists() or works.exclude(override=None).exists()


def has_public_tasks(assignment: Assignment) -> bool:
    """Return whether the exam draws or has a built-in task, whose solution anyone can read."""
    return not assignment.exam_tasks or not built_in_drills().isdisjoint(assignment.exam_tasks)


def count_toward_total(assignment: Assignment, reason: Reason) -> None:
    """Give a practice exam the usual weight of an exam."""
    with locked(assignment):
        if assignment.is_practice:
            Assignment.objects.filter(pk=assignment.pk).update(is_practice=False, weight=EXAM_WEIGHT)
            log_change(assignment, GradeChange.Action.WEIGHT, reason, format_change(0, EXAM_WEIGHT))


def offered(assignment: Assignment, hidden: Collection[str]) -> dict[str, Lab]:
    """Return the drills that are not hidden, and those that are already chosen, in their pinned edition."""
    current = {name: lab for name, lab in drill_catalog().labs.items() if name not in hidden}
    pinned = drill_catalog(assignment.edition).labs
    return current | {name: pinned[name] for name in class_draws.names_of(assignment) if name in pinned}


def configure(
    assignment: Assignment, names: list[str], minutes: int | None, labs: Mapping[str, Lab], draw: str = ""
) -> None:
    """Store and pin a choice from `labs`. Raises BadRequest.

    Without names, the exam gets a new `draw`, by default of the same kind. The names of the class's draw keep it.
    """
    _check_draw(draw, names)
    names = list(dict.fromkeys(names))
    _check_tasks(names, labs)
    keeps_draw = bool(names) and not assignment.exam_tasks and set(names) == set(class_draws.names_of(assignment))
    if keeps_draw:
        names = []
    if minutes is None and names:
        minutes = sum(labs[name].minutes for name in names)
    if minutes is not None and not 1 <= minutes <= MINUTES_MAX:
        raise BadRequest(tr("the time limit must be from 1 to {most} minutes", most=MINUTES_MAX))
    with turn(), transaction.atomic():
        row = Assignment.objects.select_for_update(no_key=True).get(pk=assignment.pk)
        if is_fixed(row):
            raise BadRequest(tr("the exam can no longer change, because a student has started it or has a grade"))
        before, was_public = row.exam_tasks, has_public_tasks(row)
        row.exam_tasks, row.exam_minutes = names, minutes
        row.draw = draw or row.draw
        if not keeps_draw:
            row.drawn_tasks, row.drawn_topics = [], []
        if names != before:
            pinning.update(row, kept=set(before).intersection(names))
        if has_public_tasks(row) != was_public:
            row.is_practice = row.weight is None and not was_public
        row.save(update_fields=["exam_tasks", "exam_minutes", "draw", "drawn_tasks", "drawn_topics", "is_practice"])
        class_draws.refresh(row)
        if plans.is_drawn_for_class(row) and not row.drawn_topics:
            raise BadRequest(tr("no week opens before this exam; draw from all topics, or select the tasks"))
        if not plans.size_of(FORMATS[row.lab], row):
            raise BadRequest(tr("no task fits this time limit"))


def set_open_book(assignment: Assignment, reason: Reason, *, is_open_book: bool) -> None:
    """Store the choice, which also applies to exams that are running. Raises BadRequest."""
    if assignment.kind != "exam":
        raise BadRequest(tr("only an exam can be open-book"))
    action = GradeChange.Action.OPEN_BOOK if is_open_book else GradeChange.Action.CLOSED_BOOK
    with locked(assignment):
        if assignment.is_open_book != is_open_book:
            Assignment.objects.filter(pk=assignment.pk).update(is_open_book=is_open_book)
            log_change(assignment, action, reason)


def _check_draw(draw: str, names: list[str]) -> None:
    if draw and (names or draw not in Assignment.Draw.values):
        raise BadRequest(tr("choose either a kind of draw from the list, or tasks"))


def _check_tasks(names: list[str], labs: Mapping[str, Lab]) -> None:
    if len(names) > TASKS_MAX:
        raise BadRequest(tr("an exam can have at most {most} tasks", most=TASKS_MAX))
    for name in names:
        if name not in labs:
            raise BadRequest(tr("choose the tasks from the list"))
        if why := plans.why_unsuitable(labs[name]):
            raise BadRequest(f"{name}: {translate_noted(why)}")
