"""Changes one student's grade for a whole week. Each change is stored in the week's assignments, in one transaction."""

from django.db.models import Q

from core.lib.language import marked, tr
from core.models import Assignment, AssignmentWork, Enrollment, Week
from core.simulator.engine.clock import WallClock
from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses
from core.teaching.classes.grading import grade_changes, gradebook, week_grades
from core.teaching.classes.grading.grade_history import Reason
from core.teaching.classes.grading.grades import without_noise
from core.teaching.classes.student_work import runs
from core.web.common.errors import BadRequest

NOTHING_COUNTS = marked("no exercise of this week counts for this student")


def excuse(week: Week, enrollment: Enrollment, reason: Reason, *, is_excused: bool) -> None:
    """Leave the week out of the student's total, or count it again."""
    with courses.locked(week.course):
        for work in _works(week, enrollment):
            grade_changes.excuse(work, reason, is_excused=is_excused)


def extend(week: Week, enrollment: Enrollment, due: float | None, reason: Reason) -> None:
    """Set or remove the student's own due date. Raises BadRequest."""
    with courses.locked(week.course):
        for work in _works(week, enrollment):
            grade_changes.extend(work, due, reason)


def override(week: Week, enrollment: Enrollment, points: float | None, reason: Reason) -> None:
    """Divide a manual grade in proportion to the maximum points, or with None remove it. Raises BadRequest."""
    with courses.locked(week.course):
        works = _works(week, enrollment)
        if points is None:
            for work in works:
                grade_changes.override(work, None, reason)
            return
        book = gradebook.read(week.course, WallClock().wall(), only=enrollment)
        parts = week_grades.parts_in(week_grades.unit_of(book, week), book.rows[0])
        maxima = {grade.work.pk: maximum for _, grade, maximum, _ in parts if maximum}
        if not maxima:
            raise BadRequest(tr(NOTHING_COUNTS))
        total = without_noise(sum(maxima.values()))
        grade_changes.check_range(points, total)
        for work in works:
            if work.pk in maxima:
                grade_changes.override(work, without_noise(maxima[work.pk] * points / total), reason)


def pass_on(week: Week, assignment: Assignment, reason: Reason) -> None:
    """Apply each student's changes for the whole week to an assignment that is about to join it."""
    changed = Q(is_excused=True) | Q(override__isnull=False) | Q(extension__isnull=False)
    if not AssignmentWork.objects.filter(changed, classroom__week=week).exists():
        return
    now = WallClock().wall()
    book = gradebook.read(week.course, now)
    unit = week_grades.unit_of(book, week)
    for row in book.rows:
        grade = week_grades.grade_in(unit, row, now)
        if not (grade.is_excused or grade.extension or grade.is_manual):
            continue
        work = runs.work_in(assignment, row.enrollment)
        if grade.is_excused:
            grade_changes.excuse(work, reason, is_excused=True)
        regular = week.due or week.closes
        if regular and grade.extension and grade.extension > max(regular, work.extension or 0):
            grade_changes.extend(work, grade.extension, reason)
        if grade.is_manual and work.override is None and (maximum := _maximum_of(work)):
            grade_changes.override(work, without_noise(maximum * (grade.percent or 0) / 100), reason)


def _works(week: Week, enrollment: Enrollment) -> list[AssignmentWork]:
    return [runs.work_in(assignment, enrollment) for assignment in week.assignments.order_by("pk")]


def _maximum_of(work: AssignmentWork) -> float:
    return work.maximum or assignments.choice_of(work.classroom).maximum
