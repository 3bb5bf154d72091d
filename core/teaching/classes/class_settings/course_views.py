"""The instructor's pages that set up a class: the list of classes, the settings and the assignments."""

from typing import Any

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_http_methods, require_POST

from core.lib.language import marked, tr
from core.lib.language.speech import decimal
from core.models import Assignment, Course
from core.simulator.engine.clock import WallClock
from core.teaching.classes import dates, forms
from core.teaching.classes.assigned_exams import exam_rules, exam_settings
from core.teaching.classes.assigning import assignments, edition_preview, pinning, topic_assignments, weeks
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import roster
from core.teaching.classes.expiry.retention import forget_the_old, kept_until
from core.teaching.classes.grading import grade_changes, grade_views, gradebook, week_grades
from core.teaching.classes.live_drills.console.preparing import form_context
from core.teaching.classes.lookup import course_to_edit
from core.teaching.exams import class_draws
from core.teaching.exercise_format.loading.private_uploads import check_visible, hidden_from, visible
from core.teaching.exercise_format.loading.registry import lab_catalog, lab_named
from core.teaching.runs.activities import Activity, Choice, activities, assigned_folders
from core.teaching.runs.policy import holds_debriefs
from core.teaching.runs.waivers import failed_editions, proofs_of
from core.teaching.topics.topics import topics
from core.web.common.access import staff
from core.web.common.access.visitor import visitor_of
from core.web.common.errors import BadRequest
from core.web.common.security import HtmxHttpRequest

LEFT_OUT = marked(
    "This server cannot run these exercises: {titles}. Run manage.py install_clients, restart, and add them again."
)
WEEK = 7 * 86_400  # seconds
IS_DEADLINE = {"opens": False, "due": True, "closes": True, "debriefs_open": False}  # for each date of an assignment


@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def classes(request: HtmxHttpRequest) -> HttpResponse:
    """List the classes, or open a new one."""
    problem = ""
    if request.method == "POST":
        try:
            return _open_class(request)
        except BadRequest as error:
            problem = str(error)
    forget_the_old()
    context = {
        "classes": [
            (course, course.name or _first_title(course), kept_until(course))
            for course in Course.objects.order_by("-opened")
            if staff.role_in(course, visitor_of(request).user)
        ],
        "labs": visible(request, lab_catalog().labs).values(),
        "first_activity": request.GET.get("activity", "").partition("/")[2],
        "problem": problem,
        **form_context(request),
    }
    return render(request, "classroom/classes.html", context, status=400 if problem else 200)


def _open_class(request: HtmxHttpRequest) -> HttpResponse:
    """The first assignment is the `lab`, or the `activity` of a link in *Your material*. Raises BadRequest, UnknownLab."""
    fields = forms.OpenClassForm.read(request.POST)
    activity = forms.NewAssignmentForm.read(request.POST)["activity"] if "activity" in request.POST else None
    if not fields["name"] and not fields["lab"] and not activity:
        raise BadRequest(tr("enter a name for the class, or choose a lab"))
    check_visible(request, activity[1] if activity else fields["lab"])
    lab = lab_named(fields["lab"]) if fields["lab"] and not activity else None
    user = request.user if request.user.is_authenticated else None
    key = repr(fields) if fields["request_key"] else ""
    course = courses.create(fields["name"], fields["time_zone"], user, request_key=key)
    if activity:
        kind, name = activity
        assignments.add(course, kind, name, assignments.Schedule())
    elif lab:
        roster.open_class(lab, course=course)
    return redirect("class" if activity or lab else "assignments", course.code)


def _first_title(course: Course) -> str:
    return assignments.choice_of(course.current).title if course.current else ""


@require_http_methods(["GET", "POST"])
def class_settings(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Change the name of a class, its time zone, and who can join."""
    course = course_to_edit(request, code)
    if request.method == "GET":
        return render(request, "classroom/settings.html", {"course": course, "time_zones": dates.time_zones()})
    try:
        Course.objects.filter(pk=course.pk).update(**forms.ClassSettingsForm.read(request.POST))
        messages.info(request, tr("Your changes are saved."))
    except BadRequest as error:
        messages.error(request, str(error))
    return redirect("class-settings", course.code)


@require_http_methods(["GET", "POST"])
def assignment_list(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """List the assignments of a class, or add one."""
    course, problem = course_to_edit(request, code), ""
    if request.method == "POST":
        try:
            _add_assignment(request, course)
        except BadRequest as error:
            problem = str(error)
        else:
            return redirect("assignments", course.code)
    return _assignments_page(request, course, problem=problem)


def _add_assignment(request: HtmxHttpRequest, course: Course) -> None:
    fields, schedule = forms.NewAssignmentForm.read(request.POST), posted_schedule(request, course)
    kind, name = fields["activity"]
    check_visible(request, name)
    if fields["in_week"]:
        weeks.check_kind(kind)
    assignment = assignments.add(course, kind, name, schedule)
    if fields["in_week"]:
        with courses.locked(course) as row:
            week = weeks.week_for(row, assignments.dates_of(schedule))
            weeks.include(week, assignment, grade_views.reason_of(request))


@require_POST
def weights(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Save the weights, or with `grading` switch between `weeks` and `points`."""
    course = course_to_edit(request, code)
    try:
        if "grading" not in request.POST:
            typed = {name: request.POST.get(name, "") for name in request.POST}
            weeks.set_weights(course, typed, grade_views.reason_of(request))
        elif request.POST["grading"] in ("weeks", "points"):
            weeks.set_weighted(course, grade_views.reason_of(request), is_weighted=request.POST["grading"] == "weeks")
        else:
            raise BadRequest(tr(grade_views.UNKNOWN_ACTION))
    except BadRequest as error:
        return _assignments_page(request, course, weights_problem=str(error))
    messages.info(request, tr("Your changes are saved."))
    return redirect("assignments", course.code)


@require_POST
def assign_topics(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Assign a topic or the whole course."""
    course = course_to_edit(request, code)
    try:
        fields = forms.AssignTopicsForm.read(request.POST)
        reason = grade_views.reason_of(request)
        to_move = reason if fields["move"] else None
        result = topic_assignments.assign_topics(
            course, fields["topic"], fields["start"], to_move, author=reason.author
        )
    except BadRequest as error:
        return _assignments_page(request, course, topics_problem=str(error))
    summary = tr("Assignments added: {added}. Already in the class: {kept}.", added=result.added, kept=result.existing)
    messages.info(request, summary)
    if titles := ", ".join(result.unavailable):
        messages.warning(request, tr(LEFT_OUT, titles=titles))
    return redirect("assignments", course.code)


def _assignments_page(request: HtmxHttpRequest, course: Course, **problems: str) -> HttpResponse:
    book = gradebook.read(course, WallClock().wall())
    units = week_grades.units_of(book)
    rows = rows_of(book, units)
    for row, unit, share in zip(rows, units, week_grades.shares_of(units), strict=True):
        row.update(share=share, weight=request.POST.get(unit.weight_field, decimal(f"{unit.weight:g}")))
        if not unit.week:
            class_draws.refresh(unit.column.assignment)
            row["shortage"] = class_draws.shortage(unit.column.assignment)
    context = {
        "course": course,
        "rows": rows,
        "people": len(book.rows),
        "kinds": choices_for(request),
        "values": request.POST,
        "topics": topics(),
        "today": dates.local(WallClock().wall(), course.time_zone).date().isoformat(),
        **problems,
    }
    return render(request, "classroom/assignments.html", context, status=400 if any(problems.values()) else 200)


def choices_for(request: HtmxHttpRequest) -> list[tuple[Activity, list[Choice]]]:
    """Return what this instructor can assign, by kind."""
    hidden = hidden_from(request)
    return [(kind, [each for each in kind.choices() if each.name not in hidden]) for kind in activities().values()]


def rows_of(book: gradebook.Gradebook, units: list[week_grades.Unit]) -> list[dict[str, Any]]:
    """Return the rows of `classroom/assignment-table.html`."""
    now, zone = WallClock().wall(), book.course.time_zone
    edition_names = (column.assignment.edition for unit in units for column in unit.columns.values())
    failed = failed_editions(book.course, edition_names)
    rows = []
    for unit in units:
        students = [[row.grades[index] for index in unit.columns] for row in book.rows if unit.columns]
        members = [column.assignment for column in unit.columns.values()]
        row = {
            "unit": unit,
            "column": None if unit.week else unit.column,
            "opens": dates.as_text(unit.source.opens, zone),
            "due": dates.as_text(unit.source.due, zone),
            "is_near": unit.source.due is None or abs(unit.source.due - now) < WEEK,
            "is_current": any(each.pk == book.course.current_id for each in members),
            "has_newer_edition": any(map(pinning.changed_folders, members)),
            "has_failed_proof": any(each.edition in failed for each in members),
            "is_paused": any(each.frozen for each in members),
            "started": sum(any(each.work.joined is not None for each in grades) for grades in students),
            "handed_in": sum(all(each.is_handed_in for each in grades) for grades in students),
        }
        rows.append(row)
    return rows


@require_http_methods(["GET", "POST"])
def assignment_page(request: HtmxHttpRequest, code: str, number: int) -> HttpResponse:
    """Change an assignment, collect or regrade its work, or delete it. A repeated deletion is not an error."""
    course, problem = course_to_edit(request, code), ""
    action = forms.AssignmentActionForm.read(request.POST)["action"]
    if action == "delete":
        for each in course.assignments.filter(pk=number):
            assignments.delete(each)
        return redirect("assignments", course.code)
    assignment = get_object_or_404(course.assignments, pk=number)
    if action in ("regrade", "time", "maximum", "drop", "restore"):
        return grade_views.change(request, assignment)
    if action in ("debriefs", "login", "open-book", "count"):
        return _change_rule(request, assignment, action)
    if action == "collect":
        grade_changes.collect(assignment, grade_changes.Reason(request.user.get_username()))
        return redirect("gradebook", course.code)
    if action == "save":
        try:
            grade_changes.reschedule(assignment, posted_schedule(request, course), grade_views.reason_of(request))
        except BadRequest as error:
            problem = str(error)
        else:
            return redirect("assignments", course.code)
    context = {
        "course": course,
        "title": assignments.choice_of(assignment).title,
        "assignment": assignment,
        "has_public_tasks": assignment.kind == "exam" and exam_settings.has_public_tasks(assignment),
        "has_manual_grades": assignment.students.exclude(override=None).exists(),
        "is_held": holds_debriefs(assignment, WallClock().wall()),
        "proofs": proofs_of(assigned_folders(assignment), course),
        "regrade_refusal": (refusal := pinning.regrade_refusal(assignment)),
        "preview": None if refusal else edition_preview.preview_of(assignment),
        "history": grade_views.history(assignment.changes.all(), course.time_zone),
        "values": request.POST if problem else _values(assignment),
        "problem": problem,
    }
    return render(request, "classroom/assignment.html", context, status=400 if problem else 200)


def _change_rule(request: HtmxHttpRequest, assignment: Assignment, action: str) -> HttpResponse:
    try:
        reason = grade_views.reason_of(request)
        if action == "debriefs":
            exam_rules.open_debriefs(assignment, reason)
        elif action == "count":
            exam_settings.count_toward_total(assignment, reason)
        elif action == "open-book":
            is_open_book = forms.OpenBookForm.read(request.POST)["is_open_book"]
            exam_settings.set_open_book(assignment, reason, is_open_book=is_open_book)
        else:
            is_required = forms.ExamLoginForm.read(request.POST)["requires_campus_login"]
            exam_rules.require_campus_login(assignment, reason, is_required=is_required)
        messages.info(request, tr("Your changes are saved."))
    except BadRequest as error:
        messages.error(request, str(error))
    return redirect(request.path)


def _values(assignment: Assignment) -> dict[str, str]:
    zone = assignment.course.time_zone
    return {
        "title": assignment.title,
        "attempts": str(assignment.attempts),
        "refuses_preparation": "on" if assignment.refuses_preparation else "",
        "answer_attempts": str(assignment.answer_attempts or ""),
        **{name: dates.as_field(getattr(assignment, name), zone) for name in IS_DEADLINE},
    }


def posted_schedule(request: HtmxHttpRequest, course: Course) -> assignments.Schedule:
    """Return the title, dates and attempts of a form. Raises BadRequest."""
    fields = forms.ScheduleForm.read(request.POST)
    for name, is_deadline in IS_DEADLINE.items():
        fields[name] = dates.parse(fields[name], course.time_zone, is_deadline=is_deadline)
    return assignments.Schedule(**{name: value for name, value in fields.items() if value is not None})
