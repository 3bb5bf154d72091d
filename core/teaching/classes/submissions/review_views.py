"""The review of a student's work: the submissions that earned the grade, or else the work as it is now."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from core.models import AssignmentWork, Cluster, Exam, ExamTask, FrozenSubmission, latest_submission
from core.models.cluster_ownership import Ownership
from core.models.submissions import kept_submission
from core.simulator.engine.clock import WallClock
from core.teaching.classes import dates
from core.teaching.classes.grading import gradebook
from core.teaching.classes.lookup import course_to_read
from core.teaching.classes.submissions import contents
from core.teaching.classes.submissions.points import earning
from core.teaching.classes.submissions.read_only import filter_of, filtered_card
from core.teaching.classes.submissions.views import is_assistant, work_context
from core.teaching.classes.watching.following import workplace_in
from core.teaching.classes.watching.staff_views import last_commands_context
from core.teaching.drills.page import review_context
from core.teaching.drills.session import DrillSession
from core.teaching.exams.grading import UNDECIDED
from core.teaching.exams.results import points_of_task, result_of_exam, title_of_task
from core.teaching.frozen_submissions.capture import capture
from core.teaching.frozen_submissions.session import exercise_of
from core.web.common.access.visitor import EDITING

Card = dict[str, Any]
LISTED = ("student", "task", "attempt", "reason", "time", "points", "source_id")


@never_cache
@require_GET
def page(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Show what earned the grade, and list all submissions. `?current` shows the student's clusters in its place."""
    course = course_to_read(code)
    work = get_object_or_404(AssignmentWork, classroom__course=course, pk=number)
    submissions = list(work.frozen_submissions.only(*LISTED).prefetch_related("task"))
    if "current" in request.GET:
        cards = _current_cards(work)
    elif work.classroom.kind == "exam":
        cards = _exam_cards(work)
    else:
        cards = _graded_cards(work, submissions)
    if is_assistant(request, course):
        cards = [filtered_card(card, filter_of(card["submission"])) if "submission" in card else card for card in cards]
    context = {
        "course": course,
        "work": work,
        "cards": cards,
        "has_clusters": bool(work.clusters()),
        "submissions": [(each, dates.as_text(each.time, course.time_zone)) for each in submissions],
    }
    workplace = workplace_in(work.cluster_id or 0, work.enrollment)
    context |= last_commands_context(request, course, work.enrollment, workplace)
    return render(request, "classroom/review.html", context)


@require_POST
def allow_changes(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Turn the terminal and the buttons in one student's clusters on or off, for this browser."""
    work = get_object_or_404(AssignmentWork, classroom__course=course_to_read(code), pk=number)
    request.session[EDITING] = work.pk if "allow" in request.POST else None
    for cluster in work.clusters():
        if cluster.name == request.POST.get("cluster"):
            return redirect("lab" if hasattr(cluster, "run") else "stage", cluster.name)
    return redirect("review-run", code, number)


@require_POST
def allow_team_changes(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Turn the terminal and the buttons in one team's cluster on or off, for this browser."""
    course = course_to_read(code)
    cluster = get_object_or_404(Cluster, team__live_drill__course=course, team=number)
    request.session[EDITING] = Ownership(course, team=cluster.team).editing_key if "allow" in request.POST else None
    return redirect("lab" if hasattr(cluster, "run") else "stage", cluster.name)


def _graded_cards(work: AssignmentWork, submissions: list[FrozenSubmission]) -> list[Card]:
    handed_in = gradebook.submissions_of(work, WallClock().wall())
    if not (handed_in or work.points) and work.cluster and work.classroom.closed is None:
        return _current_cards(work)
    if found := earning(submissions, work.points):
        return [_frozen(each) for each in work.frozen_submissions.filter(pk__in=[each.pk for each in found])]
    is_missing = any(each["points"] == work.points for each in handed_in)
    return [card | {"is_missing": is_missing} for card in _current_cards(work)]


def _exam_cards(work: AssignmentWork) -> list[Card]:
    """Return the tasks of every attempt, the best attempt first."""
    exams = sorted(work.exams.order_by("attempt"), key=lambda exam: -_points_of(work, exam))
    return [_task_card(work, task) for exam in exams for task in exam.tasks.defer("state")]


def _points_of(work: AssignmentWork, exam: Exam) -> float:
    """A reopened attempt keeps its stored points."""
    stored: dict[float | None, float] = {each["time"]: each["points"] for each in work.submissions}
    return stored.get(exam.handed_in, result_of_exam(exam).total.earned)


def _task_card(work: AssignmentWork, task: ExamTask) -> Card:
    if submission := kept_submission(task) or latest_submission(work, task):
        card = _frozen(submission)
        card["is_reopened"] = task.exam.ended is None
    else:
        card = _current(work, task.run.cluster) if task.run else {}
        card["is_missing"] = task.outcome not in (ExamTask.Outcome.OPEN, ExamTask.Outcome.SKIPPED)
    return card | {
        "task": task,
        "title": title_of_task(task),
        "points": points_of_task(task),
        "checked_points": task.checked_points,
        "is_decided": task.outcome not in UNDECIDED,
    }


def _frozen(submission: FrozenSubmission) -> Card:
    cluster = Cluster.objects.filter(pk=submission.source_id or 0).first()
    return work_context(submission, contents.excerpt(submission)) | _links(submission, cluster)


def _current_cards(work: AssignmentWork) -> list[Card]:
    return [_current(work, cluster) for cluster in sorted(work.clusters(), key=lambda cluster: cluster.pk)]


def _current(work: AssignmentWork, cluster: Cluster) -> Card:
    """Files stay private until the work is frozen."""
    task = ExamTask.objects.filter(run__cluster=cluster).defer("state").first()
    unsaved = capture(work, cluster, getattr(cluster, "run", None), task)
    return work_context(unsaved, {}) | _links(unsaved, cluster)


def _links(submission: FrozenSubmission, cluster: Cluster | None) -> Card:
    """Return the live cluster and, for a drill, its solution."""
    lab = exercise_of(submission)
    if cluster is None or lab is None or lab.drill is None:
        return {"cluster": cluster}
    return {"cluster": cluster, "solution": review_context(DrillSession(cluster.run, lab))["solution"]}
