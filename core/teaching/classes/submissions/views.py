"""One submission, for the staff of its class."""

import io
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST

from core.analysis.readmodel.secret_filter import SecretFilter
from core.lib.language import translate_noted
from core.linux.kernel.inodes import Tree
from core.models import Cluster, Course, FrozenSubmission, latest_submission
from core.simulator.engine.history import forks
from core.simulator.engine.history.clusterfile import SUFFIX, BadFile
from core.simulator.engine.history.credentials import redacted
from core.teaching.classes import dates
from core.teaching.classes.lookup import course_to_read
from core.teaching.classes.submissions import contents
from core.teaching.classes.submissions.points import Reason
from core.teaching.classes.submissions.read_only import filter_of, filtered_card
from core.teaching.drills.goal_points import CheckedGoals
from core.teaching.drills.session import PASSED
from core.teaching.drills.steps import Repair
from core.teaching.drills.timeline import Entry
from core.teaching.exercise_format.model.step import StepStatus
from core.teaching.labs.lab_references import with_lab_titles
from core.teaching.parsing.text import html_without_dashboard, inline_html
from core.teaching.runs.start_lock import start_lock
from core.terminal.kubectl.printers.formats import print_yaml
from core.web.common.access import staff
from core.web.common.access.visitor import visitor_of
from core.web.dashboard.gallery import free_name
from core.web.dashboard.inspect.veil import veiled


@never_cache
@require_GET
def page(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Show a submission with all of its files and objects. `?object=` has the UID of one to show as YAML."""
    submission = _submission(code, number)
    course = submission.student.classroom.course
    rule = filter_of(submission) if is_assistant(request, course) else None
    card = work_context(submission, contents.all_files(submission))
    context = {
        "course": course,
        "work": submission.student,
        "card": filtered_card(card, rule) if rule else card,
        "can_copy": rule is None,
        **_cluster_context(submission, request.GET.get("object", ""), rule),
    }
    response = render(request, "classroom/submission.html", context)
    if rule:
        response.content = rule.aliases.in_text(response.text)
    return response


@never_cache
@require_GET
def download(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Return the cluster as a file."""
    submission = _submission(code, number, cluster__isnull=False)
    try:
        content = contents.cluster_file(submission)
    except BadFile:  # the page reports why
        return redirect("submission", code, number)
    headers = {"Content-Disposition": f'attachment; filename="{contents.cluster_name(submission)}{SUFFIX}"'}
    return HttpResponse(content, "application/gzip", headers=headers)


@require_POST
def open_copy(request: HttpRequest, code: str, number: int) -> HttpResponse:
    """Open a running copy of the cluster, which only the class's staff can see. A second request finds the same copy."""
    submission = _submission(code, number, cluster__isnull=False)
    course, name = submission.student.classroom.course, contents.cluster_name(submission)

    def restrict(copy: Cluster) -> None:
        course.forks.add(copy)
        submission.staff_copies.add(copy)

    with start_lock("student", submission.student_id):  # deleting the student takes the same lock
        if (copy := submission.staff_copies.first()) is None:
            try:
                copy = forks.unpack(io.BytesIO(submission.cluster or b""), free_name(name), restrict=restrict)
            except BadFile as error:
                messages.error(request, translate_noted(str(error)))
                return redirect("submission", code, number)
    return redirect("stage", copy.name)


def is_assistant(request: HttpRequest, course: Course) -> bool:
    """Return whether a member of the staff can only view the clusters of the class."""
    return staff.role_in(course, visitor_of(request).user) <= staff.StaffRole.ASSISTANT


def work_context(submission: FrozenSubmission, files: Tree) -> dict[str, Any]:
    """Return `card` for `classroom/submission-work.html`."""
    zone = submission.student.classroom.course.time_zone
    is_checked = bool(submission.steps.get(Repair.kind, {}).get("verdict"))
    return {
        "submission": submission,
        "time": dates.as_text(submission.time, zone),
        "late_copy": dates.as_text(submission.copied, zone) if submission.is_late_copy else "",
        "has_earlier_check": is_checked and submission.task_id is None and submission.reason != Reason.CHECK,
        "text": html_without_dashboard(submission.report.get("text", "")),
        "verdicts": [
            _rendered(_with_score(verdict, submission), submission.exercise)
            for verdict in redacted(submission.verdicts)
        ],
        "timeline": [Entry(**entry) for entry in redacted(submission.timeline)],
        "files": contents.displayed(files),
    }


def _with_score(verdict: dict[str, Any], submission: FrozenSubmission) -> dict[str, Any]:
    """Add the points of a task's goals. A submission that a later one has replaced has only those of its own check."""
    goals, task = verdict.get("goals", ()), submission.task
    weights = [goal.get("points", 0) for goal in goals]
    if not any(weights):
        return verdict
    has_passed = submission.steps[Repair.kind].get("verdict", [])[:1] == [PASSED]
    checked = CheckedGoals(weights, [goal["status"] == StepStatus.PASSED for goal in goals], has_passed)
    if task is None:
        score = checked.score(verdict["maximum"], verdict["points"])
    elif submission.pk and submission != latest_submission(submission.student, task):
        score = checked.score(task.maximum)
    else:
        score = checked.exam_score(task)
    scored = [goal | {"points": points} for goal, points in zip(goals, score.goals, strict=True)]
    return verdict | {"score": score, "goals": scored}


def _rendered(verdict: dict[str, Any], exercise: str) -> dict[str, Any]:
    return verdict | {
        "text": html_without_dashboard(with_lab_titles(exercise, verdict.get("text", ""))),
        "problems": [inline_html(problem) for problem in verdict.get("problems", ())],
        "goals": [
            goal | {"name": inline_html(goal["name"]), "feedback": inline_html(goal.get("feedback", ""))}
            for goal in verdict.get("goals", ())
        ],
    }


def _cluster_context(submission: FrozenSubmission, uid: str, rule: SecretFilter | None) -> dict[str, Any]:
    try:
        objects = contents.objects_of(submission) if submission.cluster else []
    except BadFile as error:
        return {"problem": translate_noted(str(error))}
    selected = next((obj for obj in objects if obj["metadata"].get("uid") == uid), None)
    shown = rule.api_object(veiled(selected)) if rule and selected else selected
    return {"objects": objects, "selected": selected, "yaml": shown and print_yaml(shown)}


def _submission(code: str, number: int, **filters: bool) -> FrozenSubmission:
    return get_object_or_404(FrozenSubmission, student__classroom__course=course_to_read(code), pk=number, **filters)
