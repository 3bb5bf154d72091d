"""The page of one grade, on which an instructor changes it, and the changes that apply to a whole assignment."""

from collections.abc import Iterator
from typing import Any

from django.contrib import messages
from django.db.models import F, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from core.lib.language import marked, tr
from core.lib.language.speech import decimal
from core.models import Assignment, AssignmentWork, Exam, ExamTask, GradeChange
from core.simulator.engine.clock import WallClock
from core.teaching.classes import dates
from core.teaching.classes.assigned_exams import exam_corrections
from core.teaching.classes.assigning import assignments, pinning
from core.teaching.classes.forms import GradeChangeForm
from core.teaching.classes.grading import grade_changes, total_changes
from core.teaching.classes.grading.grade_history import Reason, assignment_of
from core.teaching.classes.grading.grade_labels import work_of
from core.teaching.classes.lookup import course_to_edit
from core.teaching.classes.student_work import runs
from core.teaching.exams.ending import UNDECIDED
from core.teaching.exams.results import (
    points_of_task,
    review_choices,
    tasks_to_review,
    title_of_task,
)
from core.web.common.errors import BadRequest

STAYS_ENDED = marked(
    "An exam that has ended stays ended. To let a student continue, reopen it under “Change the grade”."
)
NEW_MAXIMUM = marked("The maximum has changed from {before} to {after}. Check the manual grades of: {names}")

UNKNOWN_ACTION = marked("choose one of the actions on this page")


@never_cache
@require_http_methods(["GET", "POST"])
def page(request: HttpRequest, code: str, number: int, assignment_id: int) -> HttpResponse:
    """Show the grade of the person `number` with its history, or change it."""
    course = course_to_edit(request, code)
    enrollment = get_object_or_404(course.enrollments, pk=number)
    assignment = get_object_or_404(course.assignments, pk=assignment_id)
    if request.method == "POST":
        return change(request, runs.work_in(assignment, enrollment))
    work = next(each for each in work_of(enrollment) if each.column.assignment == assignment)
    tasks = tasks_to_review(work.grade.work.pk).select_related("run__cluster")
    changes = assignment.changes.filter(Q(student=None) | Q(student__enrollment=enrollment))
    graded = Exam.objects.filter(student=work.grade.work.pk).exclude(tasks__outcome__in=UNDECIDED).order_by("-attempt")
    context = {
        "course": course,
        "student": enrollment,
        "work": work,
        "reviews": [(task, review_choices(task)) for task in tasks],
        "attempts": [(exam, [_task_row(task) for task in exam.tasks.defer("state")]) for exam in graded],
        "ended_exam": graded.filter(attempt=work.grade.work.attempt).first(),
        "holds_debrief": work.policy.holds_debrief(WallClock().wall()),
        "total_change": total_changes.change_of(enrollment),
        "history": history(changes, course.time_zone),
    }
    return render(request, "classroom/grade.html", context)


def _task_row(task: ExamTask) -> tuple[ExamTask, str, float, float]:
    return task, title_of_task(task), points_of_task(task), task.checked_points


def change(request: HttpRequest, target: AssignmentWork | Assignment) -> HttpResponse:
    """Make the posted change, and return to the page with its result."""
    try:
        fields = GradeChangeForm.read(request.POST)
        maximum = assignments.choice_of(assignment_of(target)).maximum
        if isinstance(target, Assignment):
            _change_assignment(target, fields, reason_of(request))
        else:
            _change_grade(target, fields, reason_of(request))
        messages.info(request, tr("Your changes are saved."))
        for warning in _warnings(target, fields, maximum):
            messages.warning(request, warning)
    except BadRequest as error:
        messages.error(request, str(error))
    if isinstance(target, Assignment) and target.kind == "exam" and request.POST.get("action") in ("drop", "restore"):
        return redirect("exam-results", target.course.code, target.pk)
    return redirect(request.path)


def reason_of(request: HttpRequest) -> Reason:
    """Return the author and the posted note. Raises BadRequest."""
    return Reason(request.user.get_username(), GradeChangeForm.read(request.POST)["note"].strip())


def history(changes: QuerySet[GradeChange], zone: str) -> list[tuple[str, GradeChange]]:
    """Return the rows of `classroom/grade-history.html`, newest first."""
    newest = changes.select_related("student__enrollment").order_by("-pk")
    return [(dates.as_text(each.time, zone), each) for each in newest]


def _warnings(target: AssignmentWork | Assignment, fields: dict[str, Any], earlier_maximum: float) -> Iterator[str]:
    """Yield what a change has left as it was, although the instructor may expect otherwise."""
    assignment = assignment_of(target)
    students = (
        assignment.students.filter(pk=target.pk) if isinstance(target, AssignmentWork) else assignment.students.all()
    )
    if fields["action"] == "time" and students.filter(exams__attempt=F("attempt"), exams__ended__isnull=False).exists():
        yield tr(STAYS_ENDED)
    maximum = assignments.choice_of(assignment).maximum
    names = students.filter(override__gt=0).values_list("enrollment__name", flat=True)
    if maximum != earlier_maximum and not fields["scales_manual_grades"] and names:
        before, after = decimal(f"{earlier_maximum:g}"), decimal(f"{maximum:g}")
        yield tr(NEW_MAXIMUM, before=before, after=after, names=", ".join(sorted(names)))


def _change_assignment(assignment: Assignment, fields: dict[str, Any], reason: Reason) -> None:
    action, scales = fields["action"], fields["scales_manual_grades"]
    if action == "time":
        grade_changes.grant_time(assignment, fields["minutes"] or 0, reason)
    elif action == "maximum":
        grade_changes.set_maximum(assignment, fields["points"] or 0, reason, scales_manual_grades=scales)
    elif action in ("drop", "restore"):
        exam_corrections.set_dropped(assignment, fields["name"], reason, is_dropped=action == "drop")
    elif fields["edition"] and fields["edition"] != pinning.newest_edition(assignment):
        raise BadRequest(tr("the files have changed again; review the changes before you regrade"))
    else:
        grade_changes.regrade(assignment, reason, scales_manual_grades=scales)


def _change_grade(work: AssignmentWork, fields: dict[str, Any], reason: Reason) -> None:
    action = fields["action"]
    if action == "time":
        grade_changes.grant_time(work, fields["minutes"] or 0, reason)
    elif action in ("task", "undo"):
        points = _required(fields["points"]) if action == "task" else None
        exam_corrections.set_points(work, fields["task"] or 0, points, reason)
    elif action == "reopen":
        exam_corrections.reopen(work, fields["minutes"] or 0, reason)
    elif action == "override":
        grade_changes.override(work, fields["points"], reason)
    elif action in ("excuse", "include"):
        grade_changes.excuse(work, reason, is_excused=action == "excuse")
    elif action == "attempt":
        grade_changes.grant_attempt(work, reason)
    elif action == "extend":
        due = dates.parse(fields["due"], work.classroom.course.time_zone, is_deadline=True)
        grade_changes.extend(work, due, reason)
    elif action == "review":
        grade_changes.review(work, fields["task"] or 0, fields["points"], reason)
    else:
        raise BadRequest(tr(UNKNOWN_ACTION))


def _required(points: float | None) -> float:
    if points is None:
        raise BadRequest(tr("enter the new points"))
    return points
