"""The page of an exam, and its actions."""

from collections import Counter
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET, require_http_methods, require_POST

from core.lib.language import tr, translate_noted
from core.models import Exam, ExamTask
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation.clusters import BadCluster
from core.teaching.drills import jobs
from core.teaching.drills.curricula import PASS_PERCENT, VERSION, WEIGHTS
from core.teaching.drills.drill import DOMAINS
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.goal_list import goal_names
from core.teaching.drills.goal_points import CheckedGoals
from core.teaching.drills.starting import SEED_MAX, parse_seed
from core.teaching.exams import ending, plans
from core.teaching.exams.formats import FORMATS
from core.teaching.exams.grading import UNDECIDED
from core.teaching.exams.results import counted_points, points_of_task, result_of_exam
from core.teaching.exams.review import review_of
from core.teaching.exams.running import open_task, start_exam
from core.teaching.exams.study_plan import study_plan
from core.teaching.exercise_format.loading.registry import UnknownLab, lab_named
from core.teaching.parsing.text import inline_html
from core.teaching.runs.policy import policy_of
from core.teaching.runs.progress import progress_of
from core.web.common.access.student_sessions import works_of
from core.web.common.access.visitor import visitor_of

EXAMS_SHOWN = 5
POLL_MIN, POLL_MAX = 2, 20  # seconds between two requests for the progress of grading
TASKS_PER_SECOND = 15  # more than a server grades, so that a page asks again before the queue is empty


@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def begin(request: HttpRequest, kind: str) -> HttpResponse:
    """Show the rules of an exam. A POST starts it, with the optional field `seed`, which alone decides the tasks."""
    if kind not in FORMATS:
        raise Http404
    problem, typed = "", (request.POST if request.method == "POST" else request.GET).get("seed", "")
    try:
        seed = parse_seed(typed)
        if request.method == "POST":
            seen = progress_of(request).seen if seed is None else ()
            return redirect("exam", start_exam(FORMATS[kind], seed, owner=visitor_of(request).user, seen=seen).pk)
    except BadCluster as error:
        problem = translate_noted(str(error))
    jobs.prepare()
    counts = Counter(task.domain for task in plans.blueprint_of(FORMATS[kind]))
    weights = WEIGHTS[FORMATS[kind].curriculum]
    context = {
        "title": FORMATS[kind].title,
        "domains": [(tr(DOMAINS[name]), weight, counts[name]) for name, weight in weights.items()],
        "size": counts.total(),
        "minutes": plans.minutes_of(FORMATS[kind]),
        "version": VERSION,
        "pass_percent": PASS_PERCENT,
        "unavailable": plans.unavailable(FORMATS[kind]),
        "running": Exam.objects.filter(owner=visitor_of(request).user, student=None, ended=None).first(),
    }
    context |= {"seed": typed, "seed_max": str(SEED_MAX), "problem": problem}
    return render(request, "drills/exam_start.html", context, status=400 if problem else 200)


@ensure_csrf_cookie
@never_cache
@require_GET
def exam_page(request: HttpRequest, exam_id: int) -> HttpResponse:
    """Show the tasks and the timer, or the results."""
    exam = _own_exam(request, exam_id)
    jobs.prepare()
    result, now, is_host = result_of_exam(exam), WallClock().wall(), visitor_of(request).is_host
    progress = {"exam": exam, "result": result, "poll_seconds": _poll_seconds}
    if "progress" in request.GET and not result.is_final:  # a whole class polls this
        return render(request, "drills/exam_results.html", progress)
    is_held = policy_of(exam.student).holds_debrief(now) and not is_host
    assignment = exam.student.classroom if exam.student else None
    context: dict[str, Any] = {
        **progress,
        "title": (assignment and assignment.title) or result.title,
        "grade": counted_points(exam, result.total),
        "pass_percent": PASS_PERCENT if plans.is_weighted(assignment) else None,
        "version": VERSION,
        "seconds_left": exam.seconds_left(now),
        "seconds": exam.seconds_spent(now),
        "reviewed": exam.student if is_host else None,
        "is_held": is_held,
    }
    if exam.ended is None:
        context["review"] = review_of(exam)
    elif result.is_final and not is_held:
        tasks = list(exam.tasks.defer("state").select_related("run__cluster"))
        context["rows"] = list(map(_row, tasks))
        context["study_plan"] = study_plan(tasks, progress_of(request))
        context["shows_seed"] = assignment is None and _is_repeatable(exam, tasks)
    return render(request, "drills/exam.html", context)


def _poll_seconds() -> int:
    """Return how long the page waits. The requests of a class would otherwise slow down its grading."""
    queued = ExamTask.objects.filter(outcome__in=UNDECIDED, exam__ended__isnull=False).count()
    return min(POLL_MIN + queued // TASKS_PER_SECOND, POLL_MAX)


def _is_repeatable(exam: Exam, tasks: list[ExamTask]) -> bool:
    """Return whether the seed gives these tasks again. It does not if the draw avoided exercises that were seen."""
    again = plans.plan_of(FORMATS[exam.name], exam.seed).tasks
    return [task.drill for task in again] == [task.drill for task in tasks]


def _row(task: ExamTask) -> dict[str, Any]:
    is_partial = task.outcome == ExamTask.Outcome.PARTIAL  # only its goals are listed, and they need its variant
    try:
        lab = lab_named(task.drill, task.seed if is_partial else 0, task.exam.edition)
        title = lab.translations.say(lab.title)
        goals = _goals(task, DrillLab(lab)) if is_partial and lab.drill else {}
    except UnknownLab:
        title, goals = task.drill, {}
    return {
        "task": task,
        "title": title,
        "domain": tr(DOMAINS[task.domain]),
        "points": points_of_task(task),
        "goals_met": sum(task.met),
        **goals,
    }


def _goals(task: ExamTask, drill: DrillLab) -> dict[str, Any]:
    """Return the goals of a partial result with their points, unless the exercise has other goals by now."""
    weights = [goal.points for goal in drill.repair.criteria.wants]
    if len(weights) != len(task.met):
        return {}
    score = CheckedGoals(weights, task.met, has_passed=False).exam_score(task)
    names = map(inline_html, goal_names(drill))
    return {"score": score, "goals": list(zip(names, task.met, score.goals, strict=True))}


@never_cache
@require_GET
def timer(request: HttpRequest, exam_id: int) -> JsonResponse:
    """Return the seconds that are left, and whether the timer is paused."""
    exam = _own_exam(request, exam_id)
    return JsonResponse({"seconds": exam.seconds_left(WallClock().wall()), "paused": exam.is_paused})


@require_POST
def task(request: HttpRequest, exam_id: int, number: int) -> HttpResponse:
    """Go to a task, and set it up if this is the first time."""
    exam = _own_exam(request, exam_id)
    chosen = get_object_or_404(exam.tasks, number=number)
    if exam.student is not None and visitor_of(request).is_host:  # looking neither opens a task nor switches to it
        return redirect("lab", chosen.run.cluster.name) if chosen.run else redirect("exam", exam.pk)
    try:
        return redirect("lab", open_task(chosen).cluster.name)
    except BadCluster as error:
        messages.error(request, translate_noted(str(error)))
        return redirect("exam", exam.pk)


@require_POST
def flag(request: HttpRequest, exam_id: int, number: int) -> HttpResponse:
    """Set a task's flag to the field `flagged`. htmx gets the task's column, so that its terminal stays open."""
    exam = _own_exam(request, exam_id)
    chosen = get_object_or_404(exam.tasks, number=number)
    if (flagged := request.POST.get("flagged")) not in ("true", "false"):
        return HttpResponse("the field 'flagged' must be true or false", "text/plain", 400)
    with turn():
        exam.tasks.filter(number=number, exam__ended=None).update(is_flagged=flagged == "true")
    if chosen.run and "HX-Request" in request.headers:
        return redirect("lab-step", chosen.run.cluster.name)
    return redirect(reverse("exam", args=[exam.pk], fragment=f"task-{number}"))


@require_POST
def end(request: HttpRequest, exam_id: int) -> HttpResponse:
    """End the exam."""
    ending.end(_own_exam(request, exam_id))
    return redirect("exam", exam_id)


def _own_exam(request: HttpRequest, exam_id: int) -> Exam:
    """Return the exam, which has ended if its time is up.

    Raises Http404 unless it is the visitor's, or the visitor is a host and the exam is not another instructor's.
    """
    exam, visitor = get_object_or_404(Exam, pk=exam_id), visitor_of(request)
    if exam.student is not None:
        is_own = exam.student in works_of(request.session)
    else:
        is_own = visitor.user is not None and exam.owner == visitor.user
    is_of_an_instructor = exam.owner is not None and exam.owner.is_staff
    if not (is_own or (visitor.is_host and not is_of_an_instructor)):
        raise Http404
    ending.end_if_due(exam)
    return exam


def list_context(request: HttpRequest) -> dict[str, Any]:
    """Return the visitor's newest exams, for the list of drills."""
    exams = Exam.objects.filter(owner=visitor_of(request).user, student=None).order_by("-pk")[:EXAMS_SHOWN]
    return {"exams": [(exam, result_of_exam(exam)) for exam in exams]}
