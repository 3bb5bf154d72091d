"""The live pages of a class's current assignment: the instructor's console, the projector and the results."""

from collections import Counter
from dataclasses import asdict
from typing import Any

import segno
from django.contrib import messages
from django.db.models import QuerySet
from django.http import Http404, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET, require_POST
from django_htmx.http import HttpResponseClientRefresh

from core.lib.language import ENGLISH, speaking, tr
from core.models import Assignment, AssignmentWork, Enrollment
from core.models.prepared import prepared
from core.simulator.engine.clock import WallClock
from core.teaching.classes import forms
from core.teaching.classes.assigned_exams import exam_results, exam_statistics
from core.teaching.classes.assigning import assignments
from core.teaching.classes.console import (
    answers,
    cluster_health,
    drill_results,
    exam_progress,
    progress,
    stuck_students,
)
from core.teaching.classes.console.actions import ACTIONS, Arguments, StalePage, last_action, perform
from core.teaching.classes.console.console_rows import render_exam_tables, render_rows
from core.teaching.classes.faults import assignment_faults
from core.teaching.classes.grading import gradebook
from core.teaching.classes.live_drills.console.exercises import finished_live_drills
from core.teaching.classes.live_drills.lookup import current_live_drill
from core.teaching.classes.lookup import course_with, current_assignment, current_of
from core.teaching.classes.room import own_polls
from core.teaching.classes.room.views import console_context
from core.teaching.classes.submissions.views import is_assistant
from core.teaching.drills.activity import DrillActivity
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.game_days.activity import GameDayActivity, ranking
from core.teaching.runs.policy import holds_debriefs
from core.teaching.runs.report import as_csv
from core.web.common.access.visitor import visitor_of
from core.web.common.errors import BadRequest
from core.web.common.forms import UNKNOWN_ACTION
from core.web.common.origins import absolute_url
from core.web.common.security import POLICY, HtmxHttpRequest, framed
from core.web.dashboard.actions import person
from core.web.dashboard.templatetags.navigation import configures


@ensure_csrf_cookie
@require_GET
def console(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Show the instructor's console. An htmx request gets only the part that changes."""
    course, now = course_with(code), WallClock().wall()
    if current_live_drill(course):
        return HttpResponseClientRefresh() if request.htmx else redirect("live-console", course.code)
    if request.htmx and request.GET.get("shown") not in (None, str(course.current_id or "")):
        return HttpResponseClientRefresh()  # another instructor has selected another assignment
    context: dict[str, Any] = {"course": course, "said": last_action(course), "since": now - course.acted}
    lab = assignments.lab_of(course.current) if course.current else None
    context |= console_context(request, course, lab)
    context["can_act"] = configures(visitor_of(request), course)
    context["earlier_live_drills"] = [] if request.htmx else finished_live_drills(course)
    context["faults"] = assignment_faults.statuses(course.current) if course.current else []
    if course.current is not None and course.current.kind == "exam":
        return _exam_console(request, current_of(course), context, now)
    if course.current is not None:
        context |= _progress(current_of(course), lab, now, can_act=context["can_act"])
    if request.htmx:
        return render(request, "classroom/grid.html", context)
    address = absolute_url(request, reverse("join-class", args=[course.code]))
    picture = segno.make(address).svg_inline(scale=5, border=2, omitsize=True, svgclass="code", lineclass=None)
    columns = gradebook.columns_of(course)
    title = next((column.title for column in columns if column.assignment == course.current), "")
    context |= {"address": address, "picture": picture, "columns": columns, "title": title}
    return render(request, "classroom/console.html", context)


def _exam_console(request: HtmxHttpRequest, assignment: Assignment, shared: dict[str, Any], now: float) -> HttpResponse:
    people = exam_progress.progress_of(assignment, now)
    phases = Counter(each.row.phase for each in people)
    context = shared | {
        "assignment": assignment,
        "tables": render_exam_tables(people),
        "phases": [(phase.value, phases[phase]) for phase in exam_progress.Phase if phases[phase]],
        "is_held": holds_debriefs(assignment, now),
    }
    if request.htmx:
        return render(request, "classroom/exam-grid.html", context)
    context["title"] = assignments.choice_of(assignment).title
    context["columns"] = gradebook.columns_of(assignment.course)
    context["started"] = [each.row for each in people if each.row.tasks]
    return render(request, "classroom/exam-console.html", context)


def _progress(assignment: Assignment, lab: Lab | None, now: float, *, can_act: bool) -> dict[str, Any]:
    seats = progress.seats_of(assignment)
    cluster_health.examine_if_due([seat.cluster for seat in seats if seat.asleep is None], now)
    students = progress.progress_of(assignment, lab, seats, now, masks_commands=not can_act)
    return {
        "assignment": assignment,
        "lab": lab,
        "rows": render_rows(students, can_act=can_act),
        "seated": len(seats),
        "ranking": ranking(assignment) if assignment.kind == GameDayActivity.kind else None,
        "without_cluster": _without_cluster(assignment.course_id, assignment.pk),
        "polls": answers.polls(assignment, lab, seats, lab.translations.say if lab else str),
        "misconceptions": answers.misconceptions(assignment, lab, seats),
    }


@prepared
def _without_cluster(course_id: int, assignment_id: int) -> QuerySet[Enrollment]:
    seated = AssignmentWork.objects.filter(classroom_id=assignment_id, cluster__isnull=False).values("enrollment_id")
    return Enrollment.objects.filter(course_id=course_id).exclude(pk__in=seated).order_by("name")


@require_GET
def stuck(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Examine some students' clusters for their rows, and return the groups of students who may need help, for htmx."""
    course = course_with(code)
    lab = assignments.lab_of(course.current) if course.current else None
    if course.current:
        stuck_students.examine_clusters(course.current, WallClock().wall())
    groups = stuck_students.groups_of(current_of(course), lab, WallClock().wall()) if lab else []
    return render(request, "classroom/stuck-students.html", {"groups": groups})


@require_GET
def class_results(request: HtmxHttpRequest, code: str, number: int) -> HttpResponse:
    """Show how the class did on each task and topic of an exam, or how each student did in a drill."""
    course = course_with(code)
    assignment = get_object_or_404(course.assignments, pk=number, kind__in=("exam", DrillActivity.kind))
    context = {"course": course, "assignment": assignment, "title": assignments.choice_of(assignment).title}
    if assignment.kind == DrillActivity.kind:
        return render(request, "classroom/drill-results.html", context | drill_results.page_context(assignment))
    tasks = exam_statistics.counted_tasks(assignment)
    context |= {
        "students": exam_statistics.count_students(tasks),
        "tasks": exam_statistics.by_task(tasks, assignment.edition),
        "without_results": sorted(exam_statistics.without_results(assignment, tasks).items()),
        "reopened": exam_statistics.reopened_students(assignment),
        "topics": exam_statistics.by_topic(tasks),
        "is_held": holds_debriefs(assignment, WallClock().wall()),
        "can_act": configures(visitor_of(request), course),
    }
    return render(request, "classroom/exam-results.html", context)


@require_POST
def do(request: HtmxHttpRequest, code: str, action_name: str) -> HttpResponse:
    """Apply an instructor's action, and show its result on the console."""
    course = course_with(code)
    if action_name not in ACTIONS:
        raise Http404(tr(UNKNOWN_ACTION, name=action_name, names=", ".join(ACTIONS)))
    try:
        arguments = Arguments(**forms.ClassActionForm.read(request.POST))
        messages.info(request, perform(course, action_name, arguments, person(request)))
    except (BadRequest, StalePage) as error:
        messages.warning(request, str(error))
    return redirect("classes") if course.pk is None else redirect("class", course.code)


@require_GET
def projector(request: HtmxHttpRequest, code: str) -> HttpResponse:
    """Show the chosen student's dashboard, with the student's name only if they agreed."""
    shown = current_assignment(code).mirrored
    if shown is not None and (shown.cluster is None or shown.shown == AssignmentWork.Shown.NOT):
        shown = None
    context = {
        "code": code,
        "shown": shown,
        "is_named": shown is not None and shown.shown == AssignmentWork.Shown.NAMED,
    }
    part = "classroom/mirror.html" if request.htmx else "classroom/projector.html"
    return framed(render(request, part, context), POLICY)


@require_GET
@speaking(ENGLISH)
def results(request: HtmxHttpRequest, code: str, form: str) -> HttpResponse:
    """Export the answers or exam tasks of an assignment as CSV or JSON, in English. JSON adds polls and misconceptions."""
    assignment = _exported(request, code)
    if assignment.kind == "exam":
        fields, rows = list(exam_results.FIELDS), list(exam_results.table(assignment))
    elif assignment.kind == DrillActivity.kind:
        fields, rows = list(drill_results.FIELDS), list(drill_results.table(assignment))
    else:
        hides_secrets = is_assistant(request, assignment.course)
        fields, rows = list(answers.FIELDS), list(answers.table(assignment, hides_secrets=hides_secrets))
    if form == "json":
        lab, seats = assignments.lab_of(assignment), progress.seats_of(assignment)
        return JsonResponse(
            {
                "class": assignment.code,
                "lab": assignment.lab,
                "answers": rows,
                "polls": [poll.as_json() for poll in answers.polls(assignment, lab, seats)],
                "questions": own_polls.results_of(assignment.course),
                "misconceptions": [asdict(each) for each in answers.misconceptions(assignment, lab, seats)],
            }
        )
    headers = {"Content-Disposition": f'attachment; filename="{assignment.code}.csv"'}
    return HttpResponse(as_csv(fields, rows), "text/csv; charset=utf-8", headers=headers)


def _exported(request: HtmxHttpRequest, code: str) -> Assignment:
    """Return the assignment that `?assignment=` names, or the current one. Raises Http404."""
    try:
        number = forms.ResultsForm.read(request.GET)["assignment"]
    except BadRequest as error:
        raise Http404(str(error)) from None
    return current_assignment(code) if number is None else get_object_or_404(course_with(code).assignments, pk=number)
