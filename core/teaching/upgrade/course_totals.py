"""Records how today's grading rules change the grades of a class from 0.4.0 or earlier.

Only this module knows the earlier rules:

- Work counts once it opens, or at once in a class that is graded by points.
- A week sums the points of its exercises.
- Missing work has no grade, and a learning platform gets every grade that exists.

The migration marks each such class with `has_unconfirmed_totals`, and this step clears the mark where nothing changes. So
a class sends no scores before the step has run, or if the step cannot read it.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from core.lib.instance.progress import Progress
from core.models import Course, TotalChange, UpgradeStep
from core.simulator.engine.clock import WallClock
from core.teaching.campus import maximum_grades, outbox
from core.teaching.classes.class_settings import course_lock
from core.teaching.classes.grading import gradebook, week_grades
from core.teaching.classes.grading.gradebook import Row
from core.teaching.classes.grading.grades import without_noise
from core.teaching.classes.grading.total_changes import is_different
from core.teaching.classes.grading.week_grades import Total, Unit, UnitGrade
from core.teaching.upgrade.items import convert_each

Cause = TotalChange.Cause


@dataclass(frozen=True, slots=True)
class Comparison:
    """A student's grade in one unit under both rules. It `is_withdrawn` if a platform no longer gets it."""

    unit: Unit
    before: UnitGrade
    after: UnitGrade
    is_withdrawn: bool

    @property
    def has_changed(self) -> bool:
        """Whether a page, an export or a platform shows another grade."""
        has_other_points = is_different(self.before.points, self.after.points)
        return self.is_withdrawn or has_other_points or is_different(self.before.percent, self.after.percent)

    def as_entry(self) -> dict[str, Any]:
        """Return an item of `TotalChange.grades`."""
        name = {"week": self.unit.week.number} if self.unit.week else {"title": self.unit.title}
        return name | {"before": self.before.percent, "after": None if self.is_withdrawn else self.after.percent}


def run(step: UpgradeStep, progress: Progress) -> None:
    """Compare the grades of each marked class. One transaction stores a class, so a class with entries is complete."""
    compared = TotalChange.objects.values("enrollment__course")
    courses = list(Course.objects.filter(has_unconfirmed_totals=True).exclude(pk__in=compared))
    progress.step("comparing the totals of existing classes", len(courses))
    convert_each(courses, lambda course: _store(course, _changes_in(course, WallClock().wall())), progress)


def _store(course: Course, changes: list[TotalChange]) -> None:
    with course_lock.locked(course) as row:
        TotalChange.objects.bulk_create(changes)
        row.has_unconfirmed_totals = bool(changes)
        row.save(update_fields=["has_unconfirmed_totals"])


def _changes_in(course: Course, now: float) -> list[TotalChange]:
    """A link can carry a grade that is no part of the total, such as that of one exercise in a week."""
    book = gradebook.read(course, now)
    units = week_grades.units_of(book)
    in_total = {unit.source for unit in units}
    linked = {link.target for link in maximum_grades.graded_links(course)}
    only_linked = [unit for source, unit in outbox.linkable_units(book).items() if source in linked - in_total]
    changes = []
    for row in book.rows:
        compared = [_compare(unit, row, now, is_linked=unit.source in linked) for unit in units]
        others = [_compare(unit, row, now, is_linked=True) for unit in only_linked]
        if change := _change_of(row, compared, others, now):
            changes.append(change)
    return changes


def _compare(unit: Unit, row: Row, now: float, *, is_linked: bool) -> Comparison:
    after = week_grades.grade_in(unit, row, now)
    before = _earlier_grade(unit, after, now)
    was_sent = is_linked and before.percent is not None
    return Comparison(unit, before, after, is_withdrawn=was_sent and not outbox.is_sent(unit, after, now))


def _earlier_grade(unit: Unit, current: UnitGrade, now: float) -> UnitGrade:
    """Both rules start from the same points and maximum of each exercise."""
    results = [grade for grade in current.grades if grade.points is not None]
    points = without_noise(sum(grade.points or 0 for grade in results))
    points_on_time = without_noise(sum(grade.points_on_time or 0 for grade in results))
    counts = unit.is_open(now) or not unit.source.course.is_weighted
    return current._replace(
        points=points if results else None,
        points_on_time=points_on_time,
        counts=counts and current.maximum > 0,
        is_missed=False,
    )


def _change_of(row: Row, in_total: list[Comparison], others: list[Comparison], now: float) -> TotalChange | None:
    units = [each.unit for each in in_total]
    before = week_grades.total_of(units, [each.before for each in in_total])
    after = week_grades.total_of(units, [each.after for each in in_total])
    changed = [each for each in (*in_total, *others) if each.has_changed]
    causes = {_cause_of_grade(each) for each in changed}
    if _is_other_total(before, after):
        causes.update(_causes_of_total(in_total))
    if not causes:
        return None
    return TotalChange(
        enrollment=row.enrollment,
        time=now,
        before=before._asdict(),
        after=after._asdict(),
        grades=[each.as_entry() for each in changed],
        causes=[cause.value for cause in Cause if cause in causes],
    )


def _is_other_total(before: Total, after: Total) -> bool:
    return is_different(before.percent, after.percent) or is_different(before.percent_on_time, after.percent_on_time)


def _cause_of_grade(grade: Comparison) -> Cause:
    if grade.is_withdrawn:
        return Cause.UNOPENED
    return Cause.MISSED if grade.after.is_missed else Cause.MINUTES


def _causes_of_total(grades: Sequence[Comparison]) -> Iterator[Cause]:
    for grade in grades:
        before, after = grade.before, grade.after
        if not grade.unit.weight_with(after.maximum):
            continue
        if before.counts != after.counts:
            yield Cause.NOT_DUE if before.counts else Cause.EARLY
        elif after.counts and (before.points or 0, before.points_on_time) != (after.points or 0, after.points_on_time):
            yield Cause.MINUTES
