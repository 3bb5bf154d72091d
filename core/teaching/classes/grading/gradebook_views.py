"""The gradebook: its page, its CSV file, its rules, and the links to the runs."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods

from core.lib.language import ENGLISH, language, speaking, tr
from core.lib.language.speech import decimal
from core.models import AssignmentWork, Course
from core.simulator.engine.clock import WallClock
from core.teaching.classes import dates
from core.teaching.classes.assigned_exams import exam_results
from core.teaching.classes.assigning import assignments
from core.teaching.classes.grading import grade_views, gradebook, gradebook_csv, grading_rules, scores, week_grades
from core.teaching.classes.grading.grade_labels import Cells
from core.teaching.classes.grading.gradebook import Gradebook
from core.teaching.classes.lookup import course_to_edit, course_to_read
from core.teaching.classes.student_work import runs
from core.teaching.exams import class_draws
from core.web.common.access import staff
from core.web.common.access.visitor import EDITING, visitor_of
from core.web.common.security import HtmxHttpRequest
from core.web.dashboard.templatetags.navigation import configures


@never_cache
@require_GET
def page(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Show the gradebook, or with `?week=ID` the exercises of one week."""
    book, now = _read(course_to_read(code)), WallClock().wall()
    units = week_grades.units_of(book)
    week = next((each for each in units if each.week and str(each.week.pk) == request.GET.get("week")), None)
    if week:
        units = week.parts
    is_weighted = book.course.is_weighted and not week
    shows_percent = book.course.shows_percent and not week
    cells = Cells(book)
    rows, totals, table = [], [], []
    for row in book.rows:
        grades = [week_grades.grade_in(unit, row, now) for unit in units]
        counted = week_grades.total_of(units, grades)
        sums = week_grades.grade_in(week, row, now) if week else counted
        total = counted.percent if shows_percent else sums.points
        rows.append((row.enrollment, sums, total, cells.of_row(row, units, grades)))
        table.append([each.percent if unit.week else each.points for unit, each in zip(units, grades, strict=True)])
        if shows_percent or any(grade.points is not None for grade in grades):
            totals.append(total)
    context = {
        "course": book.course,
        "week": week,
        "is_weighted": is_weighted,
        "shows_percent": shows_percent,
        "has_weeks": any(unit.week for unit in units),
        "columns": [
            (unit, dates.day(unit.source.due, book.course.time_zone), share)
            for unit, share in zip(units, week_grades.shares_of(units), strict=True)
        ],
        "rows": rows,
        "average": gradebook.average(totals),
        "averages": [(unit, gradebook.average(values[index] for values in table)) for index, unit in enumerate(units)],
        "can_act": configures(visitor_of(request), book.course),
        "grading": list(exam_results.grading(book.course)),
        "usual_format": _usual_format(),
    }
    return render(request, "classroom/gradebook.html", context)


@never_cache
@require_GET
def export(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Download the gradebook, or with `?by=week` its short form. `?format=` names a dialect; `plain` is in English."""
    course, name = course_to_read(code), request.GET.get("format") or _usual_format()
    if name not in gradebook_csv.DIALECTS:
        message = tr(
            "unknown format {name!r}; choose from: {names}", name=name, names=", ".join(gradebook_csv.DIALECTS)
        )
        return HttpResponse(message, "text/plain; charset=utf-8", 400)
    dialect = gradebook_csv.DIALECTS[name]
    is_short = request.GET.get("by") == "week"
    with speaking(language() if dialect.is_for_excel else ENGLISH):
        write = gradebook_csv.write_by_week if is_short else gradebook_csv.write
        text = write(_read(course), dialect, WallClock().wall())
    filename = f"{course.code}-{'weeks' if is_short else 'gradebook'}.csv"
    headers = {"Content-Disposition": f'attachment; filename="{filename}"'}
    return HttpResponse(text, "text/csv; charset=utf-8", headers=headers)


@never_cache
@require_http_methods(["GET", "POST"])
def rules(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Preview the current grading rules in a class from an earlier release, or switch to them."""
    course = course_to_edit(request, code)
    if request.method == "POST":
        grading_rules.switch(course, grade_views.reason_of(request))
        messages.info(request, tr("Your changes are saved."))
        for exam in course.assignments.filter(kind="exam"):
            class_draws.refresh(exam)
            if shortage := class_draws.shortage(exam):
                messages.warning(request, f"{assignments.choice_of(exam).title}: {shortage}")
    elif course.has_earlier_grading:
        scores.record_missing()
        context = {
            "course": course,
            "rows": grading_rules.preview(course.pk, WallClock().wall()),
            "exams": [assignments.choice_of(exam).title for exam in grading_rules.exams_to_redraw(course)],
        }
        return render(request, "classroom/grading-rules.html", context)
    return redirect("gradebook", course.code)


@require_GET
def run(request: HtmxHttpRequest, code: str, number: int) -> HttpResponse:
    """Redirect to a student's run. The gradebook links here, so that it need not look up thousands of runs."""
    course = course_to_read(code)
    work = get_object_or_404(AssignmentWork, classroom__course=course, pk=number)
    request.session.pop(EDITING, None)  # each visit starts read-only
    if url := runs.url_of(work):
        is_assistant = staff.role_in(course, visitor_of(request).user) == staff.StaffRole.ASSISTANT
        return redirect("review-run", course.code, number) if is_assistant else redirect(url)
    messages.info(request, tr("The cluster of this run was deleted. The grade is kept."))
    if work.frozen_submissions.exists():
        return redirect("review-run", course.code, number)
    return redirect("student", course.code, work.enrollment_id)


def _read(course: Course) -> Gradebook:
    scores.record_missing()
    return gradebook.read(course, WallClock().wall())


def _usual_format() -> str:
    """Where the comma is the decimal mark, Excel separates columns with semicolons."""
    return "semicolon" if decimal(".") == "," else "comma"
