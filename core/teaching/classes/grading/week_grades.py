"""The graded units of a class, a student's grade in each of them, and the total."""

from collections.abc import Sequence
from dataclasses import dataclass
from math import inf
from typing import NamedTuple

from django.urls import reverse

from core.lib.language import tr
from core.models import Assignment, Week
from core.teaching.classes.grading.gradebook import Column, Gradebook, Row, is_due_or_finished
from core.teaching.classes.grading.grades import Grade, without_noise
from core.teaching.topics.topics import topics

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
    def counts_minutes(self) -> bool:
        """Whether its exercises count by their minutes. Otherwise, they count by their points."""
        return self.week is not None and self.source.course.is_weighted

    @property
    def column(self) -> Column:
        """The column of a single assignment."""
        return next(iter(self.columns.values()))

    @property
    def parts(self) -> list[Unit]:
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
        return without_noise(sum(column.maximum for column in self.columns.values()))

    @property
    def is_practice(self) -> bool:
        """Whether it is an exam of public tasks that the instructor has not chosen to count."""
        return isinstance(self.source, Assignment) and self.source.is_practice

    @property
    def weight(self) -> float:
        """The weight that the instructor has set, or the default."""
        if self.is_practice:
            return 0
        if self.source.weight is not None:
            return self.source.weight
        return EXAM_WEIGHT if self.column.assignment.kind == "exam" else ASSIGNMENT_WEIGHT

    def weight_with(self, maximum: float) -> float:
        """Return its weight in the total of a student who can earn `maximum` points in it."""
        if self.is_practice:
            return 0
        return self.weight if maximum and self.source.course.is_weighted else maximum

    def is_open(self, now: float) -> bool:
        """Whether the unit has opened."""
        return (self.source.opens or 0) <= now


class UnitGrade(NamedTuple):
    """The result of the `grades` that are not excused. `points` is None until one has points, or the unit is missed.

    A unit that `counts` is part of the total. It `is_missed` if it is due without a result, and then has 0 points.
    """

    grades: Sequence[Grade]
    points: float | None
    maximum: float
    points_on_time: float
    is_excused: bool
    is_manual: bool
    counts: bool
    is_missed: bool

    @property
    def percent(self) -> float | None:
        """The points as a percentage of the maximum, or None without points."""
        return 100 * self.points / self.maximum if self.points is not None and self.maximum else None

    @property
    def extension(self) -> float | None:
        """The date until which all of its assignments are extended, or None."""
        return min((grade.work.extension or 0 for grade in self.grades), default=0) or None


class Total(NamedTuple):
    """A student's total with and without late points, or None if no unit counts, and the plain sums of those units."""

    percent: float | None
    percent_on_time: float | None
    points: float
    maximum: float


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


def grade_in(unit: Unit, row: Row, now: float) -> UnitGrade:
    """Return a student's grade in a unit. Every page, export and platform link reads it here."""
    parts = parts_in(unit, row)
    points = maximum = manual_maximum = on_time = 0.0
    has_result, is_due = False, True
    for column, grade, own_maximum, factor in parts:
        maximum += own_maximum
        if grade.work.override is not None:
            manual_maximum += own_maximum
        if grade.points is not None:
            has_result = True
            points += factor * grade.points
            on_time += factor * (grade.points_on_time or 0)
        if own_maximum and is_due:
            is_due = is_due_or_finished(grade, column.assignment, now)
    is_missed = is_due and maximum > 0 and not has_result
    return UnitGrade(
        [grade for _, grade, _, _ in parts],
        without_noise(points) if has_result or is_missed else None,
        without_noise(maximum),
        without_noise(on_time),
        is_excused=bool(unit.columns) and not parts,
        is_manual=0 < manual_maximum == maximum,
        counts=is_due and maximum > 0,
        is_missed=is_missed,
    )


def parts_in(unit: Unit, row: Row) -> list[tuple[Column, Grade, float, float]]:
    """Return the work that is not excused: its column, grade and maximum, and what one point is worth in the unit."""
    parts = []
    maximum = minutes = 0.0
    for index, column in unit.columns.items():
        grade = row.grades[index]
        if not grade.work.is_excused:
            own = column.maximum_of(grade)
            parts.append((column, grade, own, 1.0))
            maximum += own
            minutes += column.minutes if own else 0
    if not unit.counts_minutes:
        return parts
    return [
        (column, grade, own, maximum * column.minutes / (minutes * own) if own else 0)
        for column, grade, own, _ in parts
    ]


def total_of(units: Sequence[Unit], grades: Sequence[UnitGrade]) -> Total:
    """Return a student's total. Every page and export reads it here."""
    earned = on_time = weights = points = maximum = 0.0
    for unit, grade in zip(units, grades, strict=True):
        if grade.counts and not unit.is_practice:
            weight = unit.weight_with(grade.maximum)
            earned += weight * (grade.points or 0) / grade.maximum
            on_time += weight * grade.points_on_time / grade.maximum
            weights += weight
            points += grade.points or 0
            maximum += grade.maximum
    if not weights:
        return Total(None, None, points, maximum)
    return Total(100 * earned / weights, 100 * on_time / weights, points, maximum)


def shares_of(units: Sequence[Unit]) -> list[float]:
    """Return each unit's percentage of the final total. A unit without points has no share."""
    weights = [unit.weight if unit.maximum else 0 for unit in units]
    total = sum(weights) or 1
    return [100 * weight / total for weight in weights]


def student_url(week: Week) -> str:
    """Return the address at which a student sees the exercises of a week."""
    return f"{reverse('my-labs')}?week={week.pk}"
