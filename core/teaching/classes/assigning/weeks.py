"""Groups assignments into weeks, and changes their dates, exercises and weights. All can raise BadRequest."""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import replace

from django.db.models import Max

from core.lib.language import marked, tr
from core.models import Assignment, Course, GradeChange, Week
from core.teaching.classes.assigning import assignments
from core.teaching.classes.assigning.assignments import Schedule, dates_of
from core.teaching.classes.class_settings import courses
from core.teaching.classes.grading import grade_changes, gradebook, week_changes, week_grades
from core.teaching.classes.grading.grade_history import Reason, date_change, format_change, log_change
from core.teaching.classes.grading.week_grades import Unit
from core.web.common.errors import BadRequest

WEIGHT = re.compile(r"\+?([0-9]+(?:[.,][0-9]{0,2})?|[.,][0-9]{1,2})\s*%?")  # 1,000 would have two readings
WEIGHT_MAX = 1000
BAD_WEIGHT = marked("{title}: enter a weight from 0 to {most}, with at most two decimals")


def check_kind(kind: str) -> None:
    """Raise BadRequest unless a week can contain this kind of activity."""
    if kind == "exam":
        raise BadRequest(tr("an exam has its own weight, so it cannot be part of a week"))


def week_for(course: Course, dates: Mapping[str, float | None]) -> Week:
    """Return the week with these dates, and create it if necessary. Lock the class first."""
    if week := course.weeks.filter(**dates).order_by("number").first():
        return week
    last = course.weeks.aggregate(last=Max("number"))["last"] or 0
    return course.weeks.create(number=last + 1, **dates)


def set_weighted(course: Course, reason: Reason, *, is_weighted: bool) -> None:
    """Grade the class by week, or by the sum of its points. Weeks and weights stay stored in both cases."""
    with courses.locked(course) as row:
        if is_weighted == row.is_weighted:
            return
        if is_weighted:
            loose = assignments.in_order(row).filter(week=None, weight=None)
            _group(row, loose.exclude(kind="exam").exclude(due=None))
        row.is_weighted = is_weighted
        row.save(update_fields=["is_weighted"])
        action = GradeChange.Action.BY_WEEK if is_weighted else GradeChange.Action.BY_POINTS
        targets: list[Week | Assignment] = [*row.weeks.all(), *row.assignments.all()]
        for target in targets:
            log_change(target, action, reason)


def _group(course: Course, loose: Iterable[Assignment]) -> None:
    """Put assignments with equal dates into one week. Beside fuller weeks, a single assignment is not a week."""
    groups = defaultdict(list)
    for assignment in loose:
        groups[tuple(dates_of(assignment).items())].append(assignment.pk)
    has_weeks = course.weeks.exists() or any(len(members) > 1 for members in groups.values())
    for dates, members in groups.items():
        if len(members) > 1 or not has_weeks:
            course.assignments.filter(pk__in=members).update(week=week_for(course, dict(dates)))
    if not course.weeks.exists():
        _weight_by_points(course)


def _weight_by_points(course: Course) -> None:
    """Keep each assignment's share. The default weights suit only a class that has weeks."""
    for column in gradebook.columns_of(course):
        if column.maximum and not column.assignment.is_practice:
            course.assignments.filter(pk=column.assignment.pk, weight=None).update(
                weight=min(column.maximum, WEIGHT_MAX)
            )


def reschedule(week: Week, schedule: Schedule, reason: Reason) -> None:
    """Change the title of a week, and the dates of the week and of its assignments."""
    with courses.locked(week.course):
        week.refresh_from_db()
        for name, after in dates_of(schedule).items():
            if (before := getattr(week, name)) != after:
                detail = date_change(before, after, week.course.time_zone)
                log_change(week, grade_changes.DATES[name], reason, detail)
        Week.objects.filter(pk=week.pk).update(title=schedule.title, **dates_of(schedule))
        for assignment in week.assignments.order_by("pk"):
            _copy_dates(schedule, assignment, reason)


def add_exercise(week: Week, kind: str, name: str, reason: Reason) -> None:
    """Assign an exercise in a week. If the class already has it, move that assignment with its grades."""
    check_kind(kind)
    with courses.locked(week.course) as course:
        week.refresh_from_db()
        if week.assignments.filter(kind=kind, lab=name).exists():
            return
        existing = course.assignments.filter(kind=kind, lab=name).exclude(kind="cluster").order_by("pk").first()
        include(week, existing or assignments.add(course, kind, name, Schedule(**dates_of(week))), reason)


def include(week: Week, assignment: Assignment, reason: Reason) -> None:
    """Make an assignment part of a week, whose dates and weight replace its own. Lock the class first."""
    if assignment.week_id == week.pk:
        return
    grade_changes.leave_week(assignment, reason)
    _copy_dates(week, assignment, reason)
    week_changes.pass_on(week, assignment, reason)
    assignment.week, assignment.weight = week, None
    assignment.save(update_fields=["week", "weight"])
    log_change(week, GradeChange.Action.ADD, reason, assignments.choice_of(assignment).title[: grade_changes.TITLE_MAX])


def remove_exercise(assignment: Assignment, reason: Reason) -> bool:
    """Take an assignment out of its week. Return whether it stays, with the weight 0, because it has work or grades."""
    with courses.locked(assignment.course):
        grade_changes.leave_week(assignment, reason)
        Assignment.objects.filter(pk=assignment.pk).update(weight=0)
    has_work = assignment.students.exclude(joined=None, override=None).exists()
    if not has_work:
        assignments.delete(assignment)
    return has_work


def _copy_dates(source: Week | Schedule, assignment: Assignment, reason: Reason) -> None:
    grade_changes.reschedule(assignment, replace(assignments.schedule_of(assignment), **dates_of(source)), reason)


def set_weights(course: Course, typed: Mapping[str, str], reason: Reason) -> None:
    """Store all typed weights or none. A unit without a field keeps its weight."""
    units = week_grades.units_of(gradebook.Gradebook(course, gradebook.columns_of(course), []))
    with courses.locked(course) as row:
        if not row.is_weighted:
            raise BadRequest(tr("weights apply only when you grade by week"))
        for unit in units:
            unit.source.refresh_from_db(fields=["weight"] if unit.week else ["weight", "is_practice"])
            if unit.weight_field in typed:
                _set_weight(unit, typed[unit.weight_field], reason)
        has_points = any(unit.maximum and not unit.is_practice for unit in units)
        if has_points and not any(week_grades.shares_of(units)):
            raise BadRequest(tr("give a weight above 0 to at least one week or assignment that has points"))


def _set_weight(unit: Unit, text: str, reason: Reason) -> None:
    match = WEIGHT.fullmatch(text.strip())
    if match is None or (weight := float(match[1].replace(",", "."))) > WEIGHT_MAX:
        raise BadRequest(tr(BAD_WEIGHT, title=unit.title, most=WEIGHT_MAX))
    if weight != unit.weight:
        log_change(unit.source, GradeChange.Action.WEIGHT, reason, format_change(unit.weight, weight))
        unit.source.weight = weight
        unit.source.save(update_fields=["weight"])
        if isinstance(unit.source, Assignment):
            unit.source.is_practice = False
            unit.source.save(update_fields=["is_practice"])
