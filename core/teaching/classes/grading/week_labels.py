"""One student's weeks and total, for the student's page and the instructor's pages about that student."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from core.models import Enrollment
from core.simulator.engine.clock import WallClock
from core.teaching.classes import dates
from core.teaching.classes.grading import total_changes, week_grades
from core.teaching.classes.grading.grade_labels import WorkLabels
from core.teaching.classes.grading.gradebook import Gradebook, Row
from core.teaching.classes.grading.week_grades import Unit, UnitGrade


@dataclass(frozen=True, slots=True)
class WeekLabels:
    """One week of one student. `share` is its percentage of the final total, and `due` includes an extension."""

    unit: Unit
    grade: UnitGrade
    works: Sequence[WorkLabels]
    share: float
    is_open: bool
    opens: date | None
    due: date | None

    @property
    def is_complete(self) -> bool:
        """Whether the student has no work left."""
        return not any(work.is_pending for work in self.works)


@dataclass(frozen=True, slots=True)
class Overview:
    """The weeks that have exercises, the work outside them, the total in percent, and its change by an upgrade."""

    weeks: Sequence[WeekLabels]
    others: Sequence[WorkLabels]
    total: float | None
    total_change: total_changes.ChangeLabels | None

    def week_with(self, week_id: int | None) -> WeekLabels | None:
        """Return the week with this ID, or None."""
        return next((week for week in self.weeks if week.unit.source.pk == week_id), None)

    @property
    def current(self) -> WeekLabels | None:
        """The open week that is due next, or else the last one that has opened, or else the first."""
        opened = [week for week in self.weeks if week.is_open]
        running = [week for week in opened if (week.unit.source.due or 0) > WallClock().wall()]
        running.sort(key=lambda week: week.unit.source.due or 0)
        return next(iter(running or opened[-1:] or self.weeks), None)


def overview_of(enrollment: Enrollment, works: Sequence[WorkLabels]) -> Overview:
    """Group a student's work by week."""
    course, now = enrollment.course, WallClock().wall()
    row = Row(enrollment, [work.grade for work in works], 0, 0)
    units = week_grades.units_of(Gradebook(course, [work.column for work in works], [row]))
    grades = [week_grades.grade_in(unit, row, now) for unit in units]
    weeks = [
        WeekLabels(
            unit,
            grade,
            [works[index] for index in unit.columns],
            share,
            unit.is_open(now),
            opens=dates.day(unit.week.opens, course.time_zone),
            due=dates.day(unit.week.due and max(unit.week.due, grade.extension or 0), course.time_zone),
        )
        for unit, grade, share in zip(units, grades, week_grades.shares_of(units), strict=True)
        if unit.week and unit.columns
    ]
    others = [work for work in works if not (course.is_weighted and work.column.assignment.week_id)]
    total = week_grades.total_of(units, grades)
    return Overview(weeks, others, total.percent, total_changes.change_of(enrollment))
