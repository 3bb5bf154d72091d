"""The review of a student's work: the submissions that earned the grade, or else the work as it is now."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from core.models import AssignmentWork, Cluster, Exam, ExamTask, FrozenSubmission, latest_submission
from core.simulator.engine.clock import WallClock
from core.teaching.classroom import dates, gradebook
from core.teaching.classroom.lookup import course_with
from core.teaching.classroom.submissions import contents
from core.teaching.classroom.submissions.points import earning
from core.teaching.classroom.submissions.views import work_context
from core.teaching.labs.drills.page import review_context
from core.teaching.labs.drills.session import DrillSession
from core.teaching.labs.exams.grading import UNDECIDED
from core.teaching.labs.exams.results import checked_points, points_of_task, result_of_exam, title_of_task
from core.teaching.labs.frozen.capture import capture
from core.teaching.labs.frozen.session import exercise_of
from core.web.common.access.visitor import EDITING

Work = dict[str, Any]
LISTED = ("student", "task", "attempt", "reason", "time", "points", "source_id")


@never_cache
@require_GET
def page(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Show what earned the grade, and list all submissions. `?current` shows the student's clusters in its place."""
    course = course_with(code)
    student = get_object_or_404(AssignmentWork, classroom__course=course, pk=number)
    submissions = list(student.frozen_submissions.only(*LISTED).prefetch_related("task"))
    if "current" in request.GET:
        works = _current_works(student)
    elif student.classroom.kind == "exam":
        works = _exam_works(student)
    else:
        works = _graded_works(student, submissions)
    context = {
        "course": course,
        "student": student,
        "works": works,
        "has_clusters": bool(student.clusters()),
        "submissions": [(each, dates.as_text(each.time, course.time_zone)) for each in submissions],
    }
    return render(request, "classroom/review.html", context)


@require_POST
def allow_changes(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Turn the terminal and the buttons in one student's clusters on or off, for this browser."""
    student = get_object_or_404(AssignmentWork, classroom__course=course_with(code), pk=number)
    request.session[EDITING] = student.pk if "allow" in request.POST else None
    for cluster in student.clusters():
        if cluster.name == request.POST.get("cluster"):
            return redirect("lab" if hasattr(cluster, "run") else "stage", cluster.name)
    return redirect("review-run", code, number)


def _graded_works(student: AssignmentWork, submissions: list[FrozenSubmission]) -> list[Work]:
    handed_in = gradebook.submissions_of(student, WallClock().wall())
    if not handed_in and student.cluster and student.classroom.closed is None:
        return _current_works(student)
    if found := earning(submissions, handed_in[-1]["points"] if handed_in else student.points):
        return [_frozen(each) for each in student.frozen_submissions.filter(pk__in=[each.pk for each in found])]
    return [work | {"is_missing": bool(handed_in)} for work in _current_works(student)]


def _exam_works(student: AssignmentWork) -> list[Work]:
    """Return the tasks of every attempt, the best attempt first."""
    exams = sorted(student.exams.order_by("attempt"), key=lambda exam: -_points_of(student, exam))
    return [_task_work(student, task) for exam in exams for task in exam.tasks.defer("state")]


def _points_of(student: AssignmentWork, exam: Exam) -> float:
    """A reopened attempt keeps its stored points."""
    stored: dict[float | None, float] = {each["time"]: each["points"] for each in student.submissions}
    return stored.get(exam.handed_in, result_of_exam(exam).total.earned)


def _task_work(student: AssignmentWork, task: ExamTask) -> Work:
    if submission := latest_submission(student, task):
        work = _frozen(submission)
        work["is_reopened"] = task.exam.ended is None
    else:
        work = _current(student, task.run.cluster) if task.run else {}
        work["is_missing"] = task.outcome not in (ExamTask.Outcome.OPEN, ExamTask.Outcome.SKIPPED)
    return work | {
        "task": task,
        "title": title_of_task(task),
        "points": points_of_task(task),
        "checked_points": checked_points(task),
        "is_decided": task.outcome not in UNDECIDED,
    }


def _frozen(submission: FrozenSubmission) -> Work:
    cluster = Cluster.objects.filter(pk=submission.source_id or 0).first()
    return work_context(submission, contents.excerpt(submission)) | _links(submission, cluster)


def _current_works(student: AssignmentWork) -> list[Work]:
    return [_current(student, cluster) for cluster in sorted(student.clusters(), key=lambda cluster: cluster.pk)]


def _current(student: AssignmentWork, cluster: Cluster) -> Work:
    """Files stay private until the work is frozen."""
    task = ExamTask.objects.filter(run__cluster=cluster).defer("state").first()
    unsaved = capture(student, cluster, getattr(cluster, "run", None), task)
    return work_context(unsaved, {}) | _links(unsaved, cluster)


def _links(submission: FrozenSubmission, cluster: Cluster | None) -> Work:
    """Return the live cluster and, for a drill, its solution."""
    lab = exercise_of(submission)
    if cluster is None or lab is None or lab.drill is None:
        return {"cluster": cluster}
    return {"cluster": cluster, "solution": review_context(DrillSession(cluster.run, lab))["solution"]}
