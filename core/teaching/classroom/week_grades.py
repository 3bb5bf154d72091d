"""The graded units of a class, a student's grade in each of them, and the weighted total."""

from collections.abc import Sequence
from dataclasses import dataclass
from math import inf
from typing import NamedTuple

from django.urls import reverse

from core.lib.language import tr
from core.models import Assignment, Week
from core.teaching.classroom.gradebook import Column, Gradebook, Row
from core.teaching.classroom.grades import Grade
from core.teaching.labs.course.topics import topics

EXAM_WEIGHT = 40  # with 12 weeks of the default weight, the sum is 100
ASSIGNMENT_WEIGHT = 1


@dataclass(frozen=True, slots=True)
class Unit:
    """A week, or an assignment outside the weeks. `columns` are keyed by their index in the gradebook."""

    source: Week | Assignment
    columns: dict[int, Column]

    @property
    def week(self) -> Week | None:
        """The week, or None for a single assignment."""
        return self.source if isinstance(self.source, Week) else None

    @property
    def column(self) -> Column:
        """The column of a single assignment."""
        return next(iter(self.columns.values()))

    @property
    def parts(self) -> list["Unit"]:
        """A unit for each of its assignments."""
        return [Unit(column.assignment, {index: column}) for index, column in self.columns.items()]

    @property
    def weight_field(self) -> str:
        """The name of the form field for its weight."""
        return f"weight-{'week' if self.week else 'assignment'}-{self.source.pk}"

    @property
    def title(self) -> str:
        """`Week 3`, or the title of the assignment."""
        return tr("Week {number}", number=self.week.number) if self.week else self.column.title

    @property
    def subject(self) -> str:
        """The week's own title, or else the titles of its topics or exercises."""
        names = {column.assignment.lab for column in self.columns.values()}
        titles = [tr(topic.title) for topic in topics() if names.intersection(topic.core)]
        return self.source.title or " · ".join(titles or [column.title for column in self.columns.values()])

    @property
    def maximum(self) -> float:
        """The points of all its assignments."""
        return round(sum(column.maximum for column in self.columns.values()), 2)

    @property
    def weight(self) -> float:
        """The weight that the instructor has set, or the default."""
        if self.source.weight is not None:
            return self.source.weight
        return EXAM_WEIGHT if self.column.assignment.kind == "exam" else ASSIGNMENT_WEIGHT

    def is_open(self, now: float) -> bool:
        """Whether the unit has opened, and so counts toward the total."""
        return (self.source.opens or 0) <= now


class UnitGrade(NamedTuple):
    """The sums of the `grades` that are not excused. `points` is None until one of them has points."""

    grades: Sequence[Grade]
    points: float | None
    maximum: float
    points_on_time: float
    is_excused: bool
    is_manual: bool

    @property
    def percent(self) -> float | None:
        """The points as a percentage of the maximum, or None without points."""
        return 100 * self.points / self.maximum if self.points is not None and self.maximum else None

    @property
    def extension(self) -> float | None:
        """The date until which all of its assignments are extended, or None."""
        return min((grade.work.extension or 0 for grade in self.grades), default=0) or None


def unit_of(book: Gradebook, week: Week) -> Unit:
    """Return a week with its columns, whether or not the class is weighted."""
    return Unit(week, {index: each for index, each in enumerate(book.columns) if each.assignment.week_id == week.pk})


def units_of(book: Gradebook) -> list[Unit]:
    """Return the units by due date, with the weeks in the order in which they open.

    In a class that is not weighted, each assignment is a unit.
    """
    weeks = book.course.weeks.order_by("number") if book.course.is_weighted else ()
    units = [unit_of(book, week) for week in weeks]
    grouped = {index for unit in units for index in unit.columns}
    units += [Unit(each.assignment, {index: each}) for index, each in enumerate(book.columns) if index not in grouped]
    units.sort(key=lambda unit: unit.source.due or inf)
    by_opening = sorted(units, key=lambda unit: unit.source.opens or unit.source.due or inf)
    ordered_weeks = (unit for unit in by_opening if unit.week)
    return [next(ordered_weeks) if unit.week else unit for unit in units]


def grade_in(unit: Unit, row: Row) -> UnitGrade:
    """Return a student's grade in a unit. Every page, export and platform link reads it here."""
    grades, points = [], []
    maximum = manual_maximum = on_time = 0.0
    for index, column in unit.columns.items():
        grade = row.grades[index]
        if grade.work.is_excused:
            continue
        grades.append(grade)
        maximum += column.maximum_of(grade)
        if grade.work.override is not None:
            manual_maximum += column.maximum_of(grade)
        if grade.points is not None:
            points.append(grade.points)
            on_time += grade.points_on_time or 0
    return UnitGrade(
        grades,
        round(sum(points), 2) if points else None,
        round(maximum, 2),
        round(on_time, 2),
        is_excused=bool(unit.columns) and not grades,
        is_manual=0 < manual_maximum == maximum,
    )


def total_of(units: Sequence[Unit], grades: Sequence[UnitGrade], now: float) -> float | None:
    """Return the weighted mean percentage of the units that have opened, or None if none of them counts."""
    earned = weights = 0.0
    for unit, grade in zip(units, grades, strict=True):
        if grade.maximum and unit.is_open(now):
            earned += unit.weight * (grade.percent or 0)
            weights += unit.weight
    return earned / weights if weights else None


def shares_of(units: Sequence[Unit]) -> list[float]:
    """Return each unit's percentage of the final total. A unit without points has no share."""
    weights = [unit.weight if unit.maximum else 0 for unit in units]
    total = sum(weights) or 1
    return [100 * weight / total for weight in weights]


def student_url(week: Week) -> str:
    """Return the address at which a student sees the exercises of a week."""
    return f"{reverse('my-labs')}?week={week.pk}"
