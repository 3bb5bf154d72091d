"""The instructor's pages of a week: its dates and exercises, and one student's grade in it."""

from django.contrib import messages
from django.db.models import Q
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from core.lib.language import tr
from core.models import Enrollment, GradeChange, Week
from core.simulator.engine.clock import WallClock
from core.teaching.classes import dates, forms
from core.teaching.classes.assigning import assignments, weeks
from core.teaching.classes.class_settings import course_views
from core.teaching.classes.grading import grade_views, gradebook, total_changes, week_changes, week_grades
from core.teaching.classes.grading.grade_labels import work_of
from core.teaching.classes.grading.week_labels import overview_of
from core.teaching.classes.lookup import course_to_edit
from core.teaching.exercise_format.loading.private_uploads import check_visible
from core.web.common.errors import BadRequest
from core.web.common.security import HtmxHttpRequest


@require_http_methods(["GET", "POST"])
def page(request: HtmxHttpRequest, code: str, number: int) -> HttpResponse:
    """Change the week with the ID `number`. A repeated deletion is not an error."""
    course, problem = course_to_edit(request, code), ""
    if request.POST.get("action") == "delete" and not course.assignments.filter(week=number).exists():
        course.weeks.filter(pk=number).delete()
        return redirect("assignments", course.code)
    week = get_object_or_404(course.weeks, pk=number)
    if request.method == "POST":
        try:
            _change_week(request, week)
            return _saved(request)
        except BadRequest as error:
            problem = str(error)
    book = gradebook.read(course, WallClock().wall())
    unit = week_grades.unit_of(book, week)
    stored = {name: dates.as_field(value, course.time_zone) for name, value in assignments.dates_of(week).items()}
    context = {
        "course": course,
        "week": unit,
        "rows": course_views.rows_of(book, unit.parts),
        "people": len(book.rows),
        "kinds": [each for each in course_views.choices_for(request) if each[0].kind != "exam"],
        "values": {"title": week.title, **stored, **request.POST.dict()},
        "history": grade_views.history(week.changes.all(), course.time_zone),
        "problem": problem,
    }
    return render(request, "classroom/week.html", context, status=400 if problem else 200)


def _change_week(request: HtmxHttpRequest, week: Week) -> None:
    fields, reason = forms.WeekForm.read(request.POST), grade_views.reason_of(request)
    if fields["remove"]:
        assignment = week.assignments.filter(pk=fields["remove"]).first()
        if assignment and weeks.remove_exercise(assignment, reason):
            messages.warning(
                request, tr("The exercise has work or grades, so it stays in the class with the weight 0.")
            )
    elif fields["action"] == "add":
        kind, name = forms.NewAssignmentForm.read(request.POST)["activity"]
        check_visible(request, name)
        weeks.add_exercise(week, kind, name, reason)
    elif fields["action"] == "save":
        weeks.reschedule(week, course_views.posted_schedule(request, week.course), reason)
    else:
        raise BadRequest(tr(grade_views.UNKNOWN_ACTION))


@never_cache
@require_http_methods(["GET", "POST"])
def grade(request: HtmxHttpRequest, code: str, number: int, week_id: int) -> HttpResponse:
    """Show the grade of the person `number` in a week, or change it."""
    course, problem = course_to_edit(request, code), ""
    enrollment = get_object_or_404(course.enrollments, pk=number)
    week = get_object_or_404(course.weeks, pk=week_id)
    if (labels := overview_of(enrollment, work_of(enrollment)).week_with(week.pk)) is None:
        messages.error(request, tr(week_changes.NOTHING_COUNTS))
        return redirect("student", course.code, enrollment.pk)
    if request.method == "POST":
        try:
            _change_grade(request, week, enrollment)
            return _saved(request)
        except BadRequest as error:
            problem = str(error)
    changes = GradeChange.objects.filter(Q(week=week) | Q(assignment__week=week, student__enrollment=enrollment))
    titles = {work.column.assignment.pk: work.column.title for work in labels.works}
    context = {
        "course": course,
        "student": enrollment,
        "week": labels,
        "values": {"due": dates.as_field(labels.grade.extension, course.time_zone), **request.POST.dict()},
        "history": grade_views.history(changes, course.time_zone),
        "total_change": total_changes.change_of(enrollment),
        "exercises": titles.items(),
        "problem": problem,
    }
    return render(request, "classroom/week-grade.html", context, status=400 if problem else 200)


def _change_grade(request: HtmxHttpRequest, week: Week, enrollment: Enrollment) -> None:
    fields, reason = forms.GradeChangeForm.read(request.POST), grade_views.reason_of(request)
    if fields["action"] == "override":
        week_changes.override(week, enrollment, fields["points"], reason)
    elif fields["action"] == "extend":
        due = dates.parse(fields["due"], week.course.time_zone, is_deadline=True)
        week_changes.extend(week, enrollment, due, reason)
    elif fields["action"] in ("excuse", "include"):
        week_changes.excuse(week, enrollment, reason, is_excused=fields["action"] == "excuse")
    else:
        raise BadRequest(tr(grade_views.UNKNOWN_ACTION))


def _saved(request: HtmxHttpRequest) -> HttpResponse:
    messages.info(request, tr("Your changes are saved."))
    return redirect(request.path)
