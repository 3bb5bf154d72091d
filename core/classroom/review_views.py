"""The read-only page of a student's run: the answers and, for each drill, the solution and the timeline."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from core.classroom.lookup import course_with
from core.dashboard.access.visitor import EDITING
from core.labs.drills.page import review_context
from core.labs.drills.session import DrillSession
from core.labs.model.lab import Lab
from core.labs.model.step import Step
from core.labs.records import record_of
from core.labs.runs.points import step_points
from core.labs.runs.result import lab_of
from core.models import LabRun, Student


@never_cache
@require_GET
def page(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Show the work in each of the student's clusters."""
    course = course_with(code)
    student = get_object_or_404(Student, classroom__course=course, pk=number)
    clusters = sorted(student.clusters(), key=lambda cluster: cluster.pk)
    runs = [{"cluster": each} | (_review(each.run) if hasattr(each, "run") else {}) for each in clusters]
    return render(request, "classroom/review.html", {"course": course, "student": student, "runs": runs})


@require_POST
def allow_changes(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Turn the terminal and the buttons in one student's clusters on or off, for this browser."""
    student = get_object_or_404(Student, classroom__course=course_with(code), pk=number)
    request.session[EDITING] = student.pk if "allow" in request.POST else None
    for cluster in student.clusters():
        if cluster.name == request.POST.get("cluster"):
            return redirect("lab" if hasattr(cluster, "run") else "stage", cluster.name)
    return redirect("review-run", code, number)


def _review(run: LabRun) -> dict[str, Any]:
    lab = lab_of(run)
    if lab.drill:
        return {"lab": lab} | review_context(DrillSession(run, lab))
    return {"lab": lab, "steps": [_step(run, lab, step) for step in lab.steps if step.id in run.steps]}


def _step(run: LabRun, lab: Lab, step: Step) -> tuple[str, str, float]:
    """Return the heading, the student's answer and the points."""
    say, stored = lab.translations.say, run.steps[step.id]
    answer, question = record_of(stored).given or "", getattr(step, "question", None)
    if answer and question:
        answer = question.answer.tell(answer, say)
    return say(step.heading), answer, step_points(step, stored)
