"""The instructor's pages of an exam: its tasks and time limit, and the progress of its grading."""

from collections.abc import Iterable
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods
from django_htmx.http import HttpResponseClientRefresh

from core.lib.language import marked, tr
from core.models import Assignment
from core.teaching.classes.assigned_exams import exam_results, exam_settings
from core.teaching.classes.assigning import assignments
from core.teaching.classes.forms import ExamForm
from core.teaching.classes.lookup import course_to_edit, course_with
from core.teaching.drills.drill import DIFFICULTIES, DOMAINS
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.exams import class_draws, plans
from core.teaching.exams.formats import FORMATS, MINUTES_PER_TASK
from core.teaching.exercise_format.loading.private_uploads import hidden_from
from core.teaching.exercise_format.loading.registry import added_labs
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.topics.topics import topics
from core.web.common.errors import BadRequest

NO_REPAIR = marked("The task {name} has no repair in scripts.txt. Check that you can solve it in the terminal.")


@never_cache
@require_http_methods(["GET", "POST"])
def tasks(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Show or change the tasks and the time limit."""
    course = course_to_edit(request, code)
    assignment = get_object_or_404(course.assignments, pk=number, kind="exam")
    class_draws.refresh(assignment)
    labs = exam_settings.offered(assignment, hidden_from(request))
    problem = ""
    if request.method == "POST":
        try:
            fields = ExamForm.read(request.POST)
            exam_settings.configure(assignment, request.POST.getlist("task"), fields["minutes"], labs, fields["draw"])
        except BadRequest as error:
            problem = str(error)
        else:
            messages.info(request, tr("Your changes are saved."))
            for name in dict.fromkeys(request.POST.getlist("task")):
                if not DrillLab(labs[name]).card.scripts.repairs:
                    messages.warning(request, tr(NO_REPAIR, name=name))
            return redirect(request.path)
    names = class_draws.names_of(assignment)
    chosen = [labs[name] for name in names if name in labs]
    estimate = sum(lab.minutes for lab in chosen)
    own_minutes = None if assignment.exam_tasks and assignment.exam_minutes == estimate else assignment.exam_minutes
    minutes = plans.minutes_of(FORMATS[assignment.lab], assignment)
    points = {name: maximum for name, _, maximum, _ in assignment.drawn_tasks}
    context = {
        "course": course,
        "choice": assignments.choice_of(assignment),
        "size": plans.size_of(FORMATS[assignment.lab], assignment),
        "minutes": minutes,
        "chosen": [(lab, points.get(lab.name)) for lab in chosen],
        "is_weighted": plans.is_weighted(assignment),
        "assignment": assignment,
        "has_public_tasks": exam_settings.has_public_tasks(assignment),
        "draws": Assignment.Draw.choices,
        "is_drawn_for_class": plans.is_drawn_for_class(assignment),
        "topics": [tr(topic.title) for topic in topics() if topic.name in assignment.drawn_topics],
        "shortage": class_draws.shortage(assignment),
        "is_time_full": estimate + MINUTES_PER_TASK > minutes,
        "repeats": class_draws.repeats_in_retake(assignment),
        "unavailable": plans.unavailable(FORMATS[assignment.lab]),
        "estimate": estimate,
        "is_fixed": exam_settings.is_fixed(assignment),
        "groups": _groups(labs.values()),
        "homework": set(course.assignments.exclude(kind="exam").values_list("lab", flat=True)),
        "checked": request.POST.getlist("task") if problem or "clear" in request.GET else names,
        "typed_minutes": request.POST.get("minutes", "") if problem else own_minutes,
        "minutes_max": exam_settings.MINUTES_MAX,
        "problem": problem,
    }
    return render(request, "classroom/exam-tasks.html", context, status=400 if problem else 200)


def _groups(labs: Iterable[Lab]) -> list[tuple[str, list[dict[str, Any]]]]:
    """Return the added drills, and then the others by domain. Tasks come before repairs."""
    added = {lab.name for lab in added_labs().values()}
    titles = {"": tr("Custom labs")} | {name: tr(title) for name, title in DOMAINS.items()}
    groups: dict[str, list[dict[str, Any]]] = {name: [] for name in titles}
    for lab in sorted(labs, key=lambda lab: plans.candidate_of(lab).is_repair):
        task = plans.candidate_of(lab)
        row = {
            "lab": lab,
            "is_repair": task.is_repair,
            "difficulty": tr(DIFFICULTIES[task.difficulty]),
            "why_unsuitable": plans.why_unsuitable(lab),
        }
        groups["" if lab.name in added else task.domain].append(row)
    return [(titles[name], rows) for name, rows in groups.items() if rows]


@never_cache
@require_GET
def grading(request: HttpRequest, code: str) -> HttpResponse:
    """Return the progress bars for htmx. With `?refresh`, reload the page when nothing is left to grade."""
    progress = list(exam_results.grading(course_with(code)))
    if "refresh" in request.GET and not progress:
        return HttpResponseClientRefresh()
    return render(request, "classroom/exam-grading.html", {"grading": progress})
