"""Previews and makes the switch of a class from the grading rules of 0.4.0 to the current ones."""

from typing import NamedTuple

from django.template.defaultfilters import floatformat

from core.lib.language.speech import decimal
from core.models import Assignment, Course, GradeChange, Week
from core.teaching.classes.assigned_exams import exam_settings
from core.teaching.classes.class_settings import courses
from core.teaching.classes.grading import gradebook, week_grades
from core.teaching.classes.grading.grade_history import Reason, locked, log_change
from core.teaching.exams import plans


class Change(NamedTuple):
    """A percentage under the earlier and the current rules."""

    title: str
    before: float | None
    after: float | None

    @property
    def text(self) -> str:
        """Both values, rounded as in the gradebook."""
        values = (self.before, self.after)
        return " → ".join("–" if each is None else f"{decimal(floatformat(each))}%" for each in values)


def preview(course_id: int, now: float) -> list[tuple[Change, list[Change]]]:
    """Return each student's total, and the units whose grade would change. It stores nothing."""
    course = Course.objects.get(pk=course_id)
    book = gradebook.read(course, now)
    units = week_grades.units_of(book)
    earlier = [[week_grades.grade_in(unit, row, now) for unit in units] for row in book.rows]
    course.has_earlier_grading = False  # the units share this instance
    rows = []
    for row, before in zip(book.rows, earlier, strict=True):
        after = [week_grades.grade_in(unit, row, now) for unit in units]
        totals = [week_grades.total_of(units, grades).percent for grades in (before, after)]
        changes = [
            Change(unit.title, old.percent, new.percent)
            for unit, old, new in zip(units, before, after, strict=True)
            if old.percent != new.percent
        ]
        rows.append((Change(row.enrollment.name, *totals), changes))
    return rows


def exams_to_redraw(course: Course) -> list[Assignment]:
    """Return the exams that are drawn for each student, and can still change."""
    exams = course.assignments.filter(kind="exam", draw=Assignment.Draw.STUDENT).order_by("pk")
    return [exam for exam in exams if plans.is_weighted(exam) and not exam_settings.is_fixed(exam)]


def switch(course: Course, reason: Reason) -> None:
    """Apply the current rules, and record that in each history. A repeated request changes nothing."""
    with courses.locked(course) as row:
        if not row.has_earlier_grading:
            return
        row.has_earlier_grading = False
        row.save(update_fields=["has_earlier_grading"])
        for exam in exams_to_redraw(row):
            with locked(exam):
                if not exam_settings.is_fixed(exam):  # a student may have just started
                    exam.draw = Assignment.Draw.TAUGHT
                    exam.save(update_fields=["draw"])
        targets: list[Week | Assignment] = [*row.weeks.all(), *row.assignments.all()]
        for target in targets:
            log_change(target, GradeChange.Action.RULES, reason)
