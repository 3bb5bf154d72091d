"""Shows and confirms the totals that an upgrade has changed.

`Course.has_unconfirmed_totals` holds back the scores. It is separate from the hold after a restore, because a class can
have both, and ending one must not end the other.
"""

from dataclasses import dataclass
from typing import Any

from django.template.defaultfilters import floatformat

from core.lib.language import tr
from core.lib.language.speech import decimal
from core.models import Course, Enrollment, TotalChange
from core.models.turns import turn
from core.teaching.classes import dates
from core.teaching.classes.grading.gradebook import Gradebook
from core.teaching.classes.grading.gradebook_csv import ON_TIME
from core.teaching.classes.grading.week_grades import Total


@dataclass(frozen=True, slots=True)
class ChangeLabels:
    """One student's change, in the reader's language."""

    student: Enrollment
    date: str
    totals: tuple[str, str]
    grades: list[str]
    reason: str


def unconfirmed_in(book: Gradebook) -> list[ChangeLabels]:
    """Return the changes that wait for the instructor, in the order of the gradebook."""
    course = book.course
    if not course.has_unconfirmed_totals:
        return []
    changes = {each.enrollment_id: each for each in TotalChange.objects.filter(enrollment__course=course)}
    students = [row.enrollment for row in book.rows]
    return [_labels(changes[each.pk], each, course) for each in students if each.pk in changes]


def change_of(student: Enrollment) -> ChangeLabels | None:
    """Return the entry in a student's grade history, or None if no upgrade has changed a grade."""
    change = TotalChange.objects.filter(enrollment=student).first()
    return _labels(change, student, student.course) if change else None


def export(student: Enrollment) -> dict[str, Any] | None:
    """Return the same entry for the export of personal data."""
    changes = TotalChange.objects.filter(enrollment=student)
    exported = changes.values("time", "before", "after", "grades", "causes").first()
    return dict(exported) if exported else None


def confirm(course: Course) -> None:
    """Let the class send scores again."""
    with turn():
        Course.objects.filter(pk=course.pk).update(has_unconfirmed_totals=False)


def is_different(before: float | None, after: float | None) -> bool:
    """Return whether two values differ in the two decimals that an export shows and a platform gets."""
    if before is None or after is None:
        return before != after
    return round(before, 2) != round(after, 2)


def _labels(change: TotalChange, student: Enrollment, course: Course) -> ChangeLabels:
    before, after = Total(**change.before), Total(**change.after)
    earlier, current = _percentages(before.percent, after.percent)
    if not course.is_weighted:
        earlier, current = _with_points(earlier, before), _with_points(current, after)
    grades = [_line(_title(each), each["before"], each["after"]) for each in change.grades]
    has_late_points = any(is_different(each.percent, each.percent_on_time) for each in (before, after))
    if has_late_points and is_different(before.percent_on_time, after.percent_on_time):
        grades.append(_line(tr(ON_TIME), before.percent_on_time, after.percent_on_time))
    reason = " ".join(tr(TotalChange.Cause(cause).label) for cause in change.causes)
    return ChangeLabels(student, dates.as_text(change.time, course.time_zone), (earlier, current), grades, reason)


def _title(grade: dict[str, Any]) -> str:
    return tr("Week {number}", number=grade["week"]) if "week" in grade else str(grade["title"])


def _line(title: str, before: float | None, after: float | None) -> str:
    earlier, current = _percentages(before, after)
    return f"{title}: {earlier} → {current}"


def _percentages(before: float | None, after: float | None) -> tuple[str, str]:
    """Round as the gradebook does, unless that hides the difference."""
    is_hidden = is_different(before, after) and _percentage(before, 1) == _percentage(after, 1)
    decimals = 2 if is_hidden else 1
    return _percentage(before, decimals), _percentage(after, decimals)


def _percentage(value: float | None, decimals: int) -> str:
    return "–" if value is None else f"{decimal(floatformat(value, -decimals))}%"


def _with_points(percentage: str, total: Total) -> str:
    points = decimal(f"{round(total.points, 2):g} / {round(total.maximum, 2):g}")
    return f"{percentage} ({points})" if total.maximum else percentage
