"""Writes the history of grades. A change and its entry commit together, inside `locked`."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import NamedTuple

from django.db import transaction

from core.lib.language import marked
from core.models import Assignment, AssignmentWork, GradeChange, Week
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.classes import dates

WAIVED = marked("A step no longer works after an upgrade.")


class Reason(NamedTuple):
    """Who makes a change, and why."""

    author: str
    note: str = ""


@contextmanager
def locked(row: AssignmentWork | Assignment) -> Iterator[None]:
    """Start a transaction, lock the row, and read it again.

    The lock lets others insert rows that refer to this one. Otherwise, their history entries could cause a deadlock.
    """
    with turn(), transaction.atomic():
        type(row).objects.select_for_update(no_key=True).get(pk=row.pk)
        row.refresh_from_db()
        yield


def assignment_of(target: AssignmentWork | Assignment) -> Assignment:
    """Return the assignment that a change belongs to."""
    return target.classroom if isinstance(target, AssignmentWork) else target


def log_change(
    target: AssignmentWork | Assignment | Week, action: str, reason: Reason, detail: str = ""
) -> GradeChange:
    """Add an entry for one student, or for a whole assignment or week."""
    work = target if isinstance(target, AssignmentWork) else None
    changes = target.changes if isinstance(target, Week) else assignment_of(target).changes
    return changes.create(student=work, time=WallClock().wall(), action=action, detail=detail, **reason._asdict())


@contextmanager
def logging_regrade(work: AssignmentWork, reason: Reason) -> Iterator[None]:
    """Add an entry if the block changes the student's points or maximum."""
    before = _fraction(work)
    yield
    if _fraction(work) != before:
        log_change(work, GradeChange.Action.REGRADE, reason, f"{before} → {_fraction(work)}")


def _fraction(work: AssignmentWork) -> str:
    return f"{work.points:g}/{work.maximum or 0:g}"


def date_change(before: float | None, after: float | None, zone: str) -> str:
    """Return the detail of a history entry about a date."""
    return " → ".join(dates.as_field(each, zone).replace("T", " ") or "–" for each in (before, after))


def format_change(before: float | None, after: float | None) -> str:
    """Return the detail of an entry, such as `2 → 1.5`."""
    return " → ".join("–" if value is None else f"{round(value, 2):g}" for value in (before, after))
