"""The page of an exam, and its actions."""

from collections import Counter
from typing import Any

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET, require_http_methods, require_POST

from core.dashboard.access.student_sessions import students_of
from core.dashboard.access.visitor import visitor_of
from core.engine.clock import WallClock
from core.engine.creation.clusters import BadCluster
from core.labs.drills import jobs
from core.labs.drills.curricula import VERSION, WEIGHTS
from core.labs.drills.drill import DOMAINS
from core.labs.drills.results import result_of
from core.labs.drills.starting import SEED_MAX, parse_seed
from core.labs.exams import ending, plans
from core.labs.exams.formats import FORMATS
from core.labs.exams.results import POINTS_PER_TASK, points_of_task, result_of_exam
from core.labs.exams.running import open_task, start_exam
from core.labs.loading.registry import UnknownLab, lab_named
from core.labs.runs.policy import policy_of
from core.language import retold, tr
from core.models import Exam, ExamTask

EXAMS_SHOWN = 5


@ensure_csrf_cookie
@require_http_methods(["GET", "POST"])
def begin(request: HttpRequest, kind: str) -> HttpResponse:
    """Show the rules of an exam. A POST starts it, with the optional field `seed`."""
    if kind not in FORMATS:
        raise Http404
    problem, typed = "", (request.POST if request.method == "POST" else request.GET).get("seed", "")
    try:
        seed = parse_seed(typed)
        if request.method == "POST":
            return redirect("exam", start_exam(FORMATS[kind], seed, owner=visitor_of(request).user).pk)
    except BadCluster as error:
        problem = retold(str(error))
    jobs.forks.start()
    counts = Counter(task.domain for task in plans.blueprint_of(FORMATS[kind]))
    weights = WEIGHTS[FORMATS[kind].curriculum]
    context = {
        "title": FORMATS[kind].title,
        "domains": [(tr(DOMAINS[name]), weight, counts[name]) for name, weight in weights.items()],
        "size": counts.total(),
        "minutes": plans.minutes_of(FORMATS[kind]),
        "version": VERSION,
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
    jobs.forks.start()
    result, now, is_host = result_of_exam(exam), WallClock().wall(), visitor_of(request).is_host
    if "progress" in request.GET and not result.is_final:  # a whole class polls this
        return render(request, "drills/exam_results.html", {"exam": exam, "result": result})
    is_held = policy_of(exam.student).holds_debrief(now) and not is_host
    tasks = exam.tasks.defer("state").select_related("run__cluster")
    context = {
        "exam": exam,
        "title": (exam.student and exam.student.classroom.title) or result.title,
        "rows": [_row(task, is_revealed=result.is_final and not is_held) for task in tasks],
        "result": result,
        "points_per_task": POINTS_PER_TASK,
        "version": VERSION,
        "seconds_left": exam.seconds_left(now),
        "seconds": exam.seconds_spent(now),
        "reviewed": exam.student if is_host else None,
        "is_held": is_held,
    }
    return render(request, "drills/exam.html", context)


def _row(task: ExamTask, *, is_revealed: bool) -> dict[str, Any]:
    if not is_revealed:
        return {"task": task, "is_answered": task.run and result_of(task.run).is_answered}
    try:
        lab = lab_named(task.drill, edition=task.exam.edition)
        title = lab.translations.say(lab.title)
    except UnknownLab:
        title = task.drill
    return {
        "task": task,
        "title": title,
        "domain": tr(DOMAINS[task.domain]),
        "points": points_of_task(task),
        "goals_met": sum(task.met),
    }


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
        messages.error(request, retold(str(error)))
        return redirect("exam", exam.pk)


@require_POST
def end(request: HttpRequest, exam_id: int) -> HttpResponse:
    """End the exam."""
    ending.end(_own_exam(request, exam_id))
    return redirect("exam", exam_id)


def _own_exam(request: HttpRequest, exam_id: int) -> Exam:
    """Return the exam, which has ended if its time is up. Raises Http404 unless it is the visitor's, or they are a host."""
    exam, visitor = get_object_or_404(Exam, pk=exam_id), visitor_of(request)
    if exam.student is not None:
        is_own = exam.student in students_of(request.session)
    else:
        is_own = visitor.user is not None and exam.owner == visitor.user
    if not (is_own or visitor.is_host):
        raise Http404
    ending.end_if_due(exam)
    return exam


def list_context(request: HttpRequest) -> dict[str, Any]:
    """Return the visitor's newest exams, for the list of drills."""
    exams = Exam.objects.filter(owner=visitor_of(request).user, student=None).order_by("-pk")[:EXAMS_SHOWN]
    return {"exams": [(exam, result_of_exam(exam)) for exam in exams]}
