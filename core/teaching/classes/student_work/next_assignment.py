"""Chooses the assignment to which *Continue* leads a student."""

from collections.abc import Sequence

from core.models import Assignment
from core.teaching.classes.grading.grade_labels import WorkLabels


def next_assignment(works: Sequence[WorkLabels], after: int | None = None) -> Assignment | None:
    """Return the first assignment that the student can work on after the one with the ID `after`, wrapping around.

    It passes over exams, because opening one starts its timer.
    """
    numbers = [work.column.assignment.pk for work in works]
    if after is not None and after in numbers:
        place = numbers.index(after)
        works = [*works[place + 1 :], *works[:place]]
    to_do = (work for work in works if work.grade.is_pending and work.is_open and not work.is_closed)
    return next((work.column.assignment for work in to_do if work.column.assignment.kind != "exam"), None)
