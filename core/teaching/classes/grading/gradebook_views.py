"""The gradebook: its page, its CSV file, the confirmation of changed totals, and the links to the runs."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from core.lib.language import ENGLISH, language, speaking, tr
from core.lib.language.speech import decimal
from core.models import AssignmentWork
from core.simulator.engine.clock import WallClock
from core.teaching.classes import dates
from core.teaching.classes.assigned_exams import exam_results
from core.teaching.classes.grading import gradebook, gradebook_csv, total_changes, week_grades
from core.teaching.classes.grading.grade_labels import Cells
from core.teaching.classes.lookup import course_to_edit, course_to_read
from core.teaching.classes.student_work import runs
from core.web.common.access import staff
from core.web.common.access.visitor import EDITING, visitor_of
from core.web.common.security import HtmxHttpRequest
from core.web.dashboard.templatetags.navigation import configures


@never_cache
@require_GET
def page(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Show the gradebook, or with `?week=ID` the exercises of one week."""
    now = WallClock().wall()
    book = gradebook.read(course_to_read(code), now)
    units = week_grades.units_of(book)
    week = next((each for each in units if each.week and str(each.week.pk) == request.GET.get("week")), None)
    if week:
        units = week.parts
    is_weighted = book.course.is_weighted and not week
    shows_percent = not week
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
        "total_changes": total_changes.unconfirmed_in(book),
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
    now = WallClock().wall()
    with speaking(language() if dialect.is_for_excel else ENGLISH):
        write = gradebook_csv.write_by_week if is_short else gradebook_csv.write
        text = write(gradebook.read(course, now), dialect, now)
    filename = f"{course.code}-{'weeks' if is_short else 'gradebook'}.csv"
    headers = {"Content-Disposition": f'attachment; filename="{filename}"'}
    return HttpResponse(text, "text/csv; charset=utf-8", headers=headers)


@require_POST
def confirm_totals(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Confirm the totals that an upgrade has changed."""
    course = course_to_edit(request, code)
    total_changes.confirm(course)
    messages.info(request, tr("The new totals are confirmed."))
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


def _usual_format() -> str:
    """Where the comma is the decimal mark, Excel separates columns with semicolons."""
    return "semicolon" if decimal(".") == "," else "comma"
