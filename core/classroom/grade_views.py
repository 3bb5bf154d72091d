"""The page of one grade, on which an instructor changes it, and the changes that apply to a whole assignment."""

from typing import Any

from django.contrib import messages
from django.db.models import Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from core.classroom import dates, grade_changes, runs
from core.classroom.forms import GradeChangeForm
from core.classroom.grade_changes import Reason
from core.classroom.grade_labels import work_of
from core.classroom.lookup import course_to_edit
from core.dashboard.errors import BadRequest
from core.labs.exams.results import review_choices, tasks_to_review
from core.language import tr
from core.models import Classroom, GradeChange, Student


@never_cache
@require_http_methods(["GET", "POST"])
def page(request: HttpRequest, code: str, number: int, assignment_id: int) -> HttpResponse:
    """Show the grade of the person `number` with its history, or change it."""
    course = course_to_edit(request, code)
    enrollment = get_object_or_404(course.enrollments, pk=number)
    assignment = get_object_or_404(course.assignments, pk=assignment_id)
    if request.method == "POST":
        return change(request, runs.student_in(assignment, enrollment))
    work = next(each for each in work_of(enrollment) if each.column.assignment == assignment)
    tasks = tasks_to_review(work.grade.work.pk).select_related("run__cluster")
    changes = assignment.changes.filter(Q(student=None) | Q(student__enrollment=enrollment))
    context = {
        "course": course,
        "student": enrollment,
        "work": work,
        "reviews": [(task, review_choices(task)) for task in tasks],
        "history": history(changes, course.time_zone),
    }
    return render(request, "classroom/grade.html", context)


def change(request: HttpRequest, target: Student | Classroom) -> HttpResponse:
    """Make the posted change, and return to the page with its result."""
    try:
        fields = GradeChangeForm.read(request.POST)
        _apply(target, fields, reason_of(request))
        messages.info(request, tr("Your changes are saved."))
    except BadRequest as error:
        messages.error(request, str(error))
    return redirect(request.path)


def reason_of(request: HttpRequest) -> Reason:
    """Return the author and the posted note. Raises BadRequest."""
    return Reason(request.user.get_username(), GradeChangeForm.read(request.POST)["note"].strip())


def history(changes: QuerySet[GradeChange], zone: str) -> list[tuple[str, GradeChange]]:
    """Return the rows of `classroom/grade-history.html`, newest first."""
    newest = changes.select_related("student__enrollment").order_by("-pk")
    return [(dates.as_text(each.time, zone), each) for each in newest]


def _apply(target: Student | Classroom, fields: dict[str, Any], reason: Reason) -> None:
    action = fields["action"]
    if action == "time":
        grade_changes.grant_time(target, fields["minutes"] or 0, reason)
    elif isinstance(target, Classroom) and action == "maximum":
        grade_changes.set_maximum(target, fields["points"] or 0, reason)
    elif isinstance(target, Classroom):
        grade_changes.regrade(target, reason)
    elif action == "override":
        grade_changes.override(target, fields["points"], reason)
    elif action in ("excuse", "include"):
        grade_changes.excuse(target, reason, is_excused=action == "excuse")
    elif action == "attempt":
        grade_changes.grant_attempt(target, reason)
    elif action == "extend":
        due = dates.parse(fields["due"], target.classroom.course.time_zone, is_deadline=True)
        grade_changes.extend(target, due, reason)
    elif action == "review":
        grade_changes.review(target, fields["task"] or 0, fields["points"], reason)
    else:
        raise BadRequest(tr("choose one of the actions on this page"))
