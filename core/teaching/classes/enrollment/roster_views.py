"""The instructor's pages about people: the list of students, the import of a roster, access words, and one student."""

from base64 import urlsafe_b64decode, urlsafe_b64encode
from typing import Any

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods, require_POST

from core.lib.language import tr
from core.models import Course, Enrollment
from core.teaching.classes import dates, forms
from core.teaching.classes.enrollment import roster, roster_import
from core.teaching.classes.enrollment.roster_file import FILE_MAX, Columns, parse_roster
from core.teaching.classes.enrollment.roster_file.table import DEFAULT_ENCODING, ENCODINGS
from core.teaching.classes.grading import grade_changes, gradebook
from core.teaching.classes.grading.grade_labels import work_of
from core.teaching.classes.grading.week_labels import overview_of
from core.teaching.classes.lookup import course_to_edit, course_with
from core.teaching.classes.room.views import local_host
from core.teaching.classes.student_work import runs
from core.teaching.classes.watching.following import workplace_of
from core.teaching.classes.watching.staff_views import last_commands_context
from core.web.common.errors import BadRequest
from core.web.common.origins import absolute_url
from core.web.common.security import HtmxHttpRequest


@require_GET
def students(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """List the people of a class."""
    course = course_with(code)
    enrollments = gradebook.enrollments_of(course)
    rows = [(each, dates.as_text(each.seen if each.joined else None, course.time_zone)) for each in enrollments]
    context = {"course": course, "rows": rows, "has_roster": any(each.is_on_roster for each in enrollments)}
    return render(request, "classroom/students.html", context)


@require_http_methods(["GET", "POST"])
def import_roster(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Preview a roster file, or import it. The preview's forms send the file back, so the server keeps no draft."""
    course = course_to_edit(request, code)
    if request.method == "GET":
        return redirect("students", course.code)
    try:
        data, fields = _file_of(request), forms.RosterColumnsForm.read(request.POST)
        action, encoding = fields.pop("action"), fields.pop("encoding") or DEFAULT_ENCODING
        file = parse_roster(data, Columns(**fields) if action else None, encoding)
        if action in ("import", "print") and not file.problems:
            changes = roster_import.apply(course, file.entries)
            counts = {"new": len(changes.new), "changed": len(changes.changed), "unchanged": len(changes.unchanged)}
            messages.info(
                request, tr("Roster imported: {new} new, {changed} changed, {unchanged} unchanged.", **counts)
            )
            return redirect("access-words" if action == "print" else "students", course.code)
    except BadRequest as error:
        messages.error(request, str(error))
        return redirect("students", course.code)
    plan = roster_import.plan(file.entries, list(course.enrollments.order_by("pk")))
    problems = [remark.message for remark in file.problems] or ([plan.problem] if plan.problem else [])
    columns = file.columns or Columns(None, None, None)
    selects = (
        ("student_id", tr("Student ID"), columns.student_id),
        ("name", tr("Name or first name"), columns.name),
        ("last_name", tr("Last name"), columns.last_name),
    )
    context: dict[str, Any] = {"course": course, "file": file, "plan": plan, "problems": problems, "selects": selects}
    context |= {"encoding": encoding, "encodings": ENCODINGS}
    context["content"] = urlsafe_b64encode(data).decode()
    return render(request, "classroom/roster-preview.html", context, status=400 if problems else 200)


@require_POST
def add_student(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Add one student to the roster, and go to the page that has their access word."""
    course = course_to_edit(request, code)
    try:
        enrollment = roster_import.add(course, **forms.RenameForm.read(request.POST))
    except BadRequest as error:
        messages.error(request, str(error))
        return redirect("students", course.code)
    return redirect("student", course.code, enrollment.pk)


def _file_of(request: HtmxHttpRequest) -> bytes:
    """Return the uploaded file, or the copy from the preview. Raises BadRequest."""
    if upload := request.FILES.get("file"):
        return bytes(upload.read(FILE_MAX + 1))
    try:
        return urlsafe_b64decode(request.POST["content"])
    except KeyError, ValueError:
        raise BadRequest(tr("choose a roster file")) from None


@never_cache
@require_GET
def access_words(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Show a slip to print for each student on the roster, or with `?new` for those who have not joined."""
    course = course_with(code)
    people = [each for each in gradebook.enrollments_of(course) if each.is_on_roster]
    waiting = [each for each in people if each.joined is None]
    context = {
        "course": course,
        "people": waiting if "new" in request.GET else people,
        "can_filter": "new" not in request.GET and 0 < len(waiting) < len(people),
        "local_host": local_host(request),
        "address": absolute_url(request, reverse("join-class", args=[course.code])),
    }
    return render(request, "classroom/access-words.html", context)


@never_cache
@require_http_methods(["GET", "POST"])
def student(request: HtmxHttpRequest, code: str, number: int) -> HttpResponse:
    """Manage one student. Only the response to `show` contains the word, because others may see the screen."""
    course = course_to_edit(request, code)
    enrollment = get_object_or_404(course.enrollments, pk=number)
    action = forms.StudentActionForm.read(request.POST)["action"]
    if action in ("reset", "rename", "extend"):
        try:
            messages.info(request, _change(course, enrollment, action, request))
        except BadRequest as error:
            messages.error(request, str(error))
        return redirect("student", course.code, enrollment.pk)
    overview = overview_of(enrollment, work_of(enrollment))
    context = {"course": course, "student": enrollment, "is_shown": action == "show", "overview": overview}
    context |= last_commands_context(request, course, enrollment, workplace_of(enrollment))
    return render(request, "classroom/student.html", context)


def _change(course: Course, enrollment: Enrollment, action: str, request: HtmxHttpRequest) -> str:
    """Apply an action, and return the message about it. Raises BadRequest."""
    if action == "reset":
        roster.reset_word(enrollment)
        if enrollment.is_on_roster:
            return tr("The student has a new access word. The old one no longer works.")
        return tr("The student has a new recovery word. The old one no longer works.")
    if action == "rename":
        roster.rename(enrollment, **forms.RenameForm.read(request.POST))
        return tr("Your changes are saved.")
    fields = forms.ExtensionForm.read(request.POST)
    assignment = get_object_or_404(course.assignments, pk=fields["assignment"] or 0)
    due = dates.parse(fields["due"], course.time_zone, is_deadline=True)
    grade_changes.extend(runs.work_in(assignment, enrollment), due, grade_changes.Reason(request.user.get_username()))
    return tr("Your changes are saved.")
