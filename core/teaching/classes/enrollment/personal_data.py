"""What is stored about one person in a class, for the page `/me/` and its export."""

from base64 import b64encode
from contextlib import suppress
from typing import Any

from django.db.models import F

from core.linux.kernel.encoding import to_bytes, to_text
from core.linux.kernel.inodes import FILE
from core.models import AssignmentWork, Cluster, Enrollment, ExamTask, FrozenSubmission, LabRun, ResourceLink
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history.clusterfile import BadFile
from core.teaching.classes.assigning import assignments
from core.teaching.classes.console import answers
from core.teaching.classes.grading import gradebook, total_changes
from core.teaching.classes.live_drills.teams import memberships_of
from core.teaching.classes.room.own_polls import votes_of
from core.teaching.classes.submissions import contents
from core.teaching.classes.watching import commands as watched_commands
from core.teaching.runs.downloads import holds_download
from core.teaching.runs.policy import policy_of
from core.terminal.workstation.command_log import commands_of
from core.terminal.workstation.home import files_of_student


def answers_of(enrollment: Enrollment) -> list[tuple[str, list[dict[str, Any]]]]:
    """Return the title of each lab that the person has started, with the answers in the reader's language."""
    found = []
    for work in enrollment.students.order_by("classroom"):
        lab = assignments.lab_of(work.classroom)
        if lab and (rows := list(answers.table(work.classroom, lab.translations.say, only=work))):
            found.append((assignments.choice_of(work.classroom).title, rows))
    return found


def grade_recipients(enrollment: Enrollment) -> list[str]:
    """Return the names of the learning platforms that get the person's grades."""
    links = ResourceLink.in_course(enrollment.course_id).select_related("provider")
    identities = list(enrollment.identities.all())
    return sorted({link.provider.name for link in links if any(map(link.takes_score_of, identities))})


def export(enrollment: Enrollment) -> dict[str, Any]:
    """Return the person's data as JSON. Times are seconds since the Unix epoch."""
    return {
        "name": enrollment.name,
        "student_id": enrollment.student_id,
        "joined": enrollment.joined,
        "seen": enrollment.seen,
        "assignments": [_assignment(work) for work in enrollment.students.order_by("classroom")],
        "total_change": total_changes.export(enrollment),
        "answers": [row | {"assignment": title} for title, rows in answers_of(enrollment) for row in rows],
        "campus_accounts": list(enrollment.identities.values("subject", issuer=F("provider__issuer"))),
        "grades_sent_to": grade_recipients(enrollment),
        "live_drills": memberships_of(enrollment),
        "watching_explained": enrollment.watching_explained,
        "watched_commands": watched_commands.export(enrollment),
        "projections": list(enrollment.projections.values("requested", "consent")),
        "votes": votes_of(enrollment),
        "reviews": list(enrollment.reviews.values("topic", "subjects")),
        "files": files_of_student(enrollment),
    }


def _submission(submission: FrozenSubmission, *, is_held: bool) -> dict[str, Any]:
    """It has no expected values, and no cluster while the run hides a part of it, because they give away the solution."""
    if submission.task and submission.task.exam.ended is None:  # the exam was reopened
        is_held = True
    files = {
        f"~{to_text(path)}": b64encode(to_bytes(inode.data) + bytes(inode.zeros)).decode()
        for path, inode in contents.all_files(submission).items()
        if inode.kind == FILE
    }
    exported = {
        "time": submission.time,
        "reason": submission.reason,
        "attempt": submission.attempt,
        "task": submission.task.number if submission.task else None,
        "commands": [entry["text"] for entry in submission.timeline if entry["kind"] == "command"],
        "files": files,
        "verdicts": [] if is_held else [_verdict(each) for each in submission.verdicts],
        "cluster": None,
    }
    if submission.cluster and not (is_held or _hides_cluster(submission.student)):
        with suppress(BadFile):
            exported["cluster"] = b64encode(contents.cluster_file(submission)).decode()
    return exported


def _hides_cluster(work: AssignmentWork) -> bool:
    runs = LabRun.objects.filter(cluster__in=work.clusters())
    return any(run.fog or holds_download(run.cluster) for run in runs)


def _verdict(verdict: dict[str, Any]) -> dict[str, Any]:
    goals = [goal["status"] for goal in verdict.get("goals", ())]
    return {"step": verdict["step"], "answer": verdict["answer"], "goals": goals}


def _assignment(work: AssignmentWork) -> dict[str, Any]:
    """The points of unfinished work appear only for a lab, because an exam keeps them secret until it ends."""
    assignment, ended = work.classroom, ExamTask.objects.filter(exam__student=work, exam__ended__isnull=False)
    is_held = policy_of(work).holds_debrief(WallClock().wall())
    submissions = gradebook.submissions_of(work, WallClock().wall())
    return {
        "title": assignments.choice_of(assignment).title,
        "kind": assignment.kind,
        "activity": assignment.lab,
        "started": work.joined,
        "extension": work.extension,
        "active_seconds": work.active_seconds,
        "points": work.points if submissions or work.point_history or assignments.lab_of(assignment) else None,
        "maximum": work.maximum,
        "point_history": work.point_history,
        "submissions": submissions,
        "reopened_submissions": [] if submissions else work.submissions,  # which an extension has taken back
        "frozen_submissions": [_submission(each, is_held=is_held) for each in work.frozen_submissions.all()],
        "commands": [command.text for each in Cluster.objects.filter(student=work) for command in commands_of(each.pk)],
        "attempt": work.attempt,
        "help_requested": work.help_requested,
        "waited_minutes": work.waited_minutes,
        "extra_minutes": work.extra_minutes,
        "exam_browsers": sorted(time for exam in work.exams.all() for time in exam.browsers.values()),
        "manual_grade": work.override,
        "is_excused": work.is_excused,
        "changes": list(work.changes.order_by("pk").values("time", "action", "detail", "note")),
        "earlier_answers": [
            {step: record.get("given") for step, record in run.steps.items()} for run in work.archived_runs.all()
        ],
        "exam_tasks": [] if is_held else list(ended.values("number", "drill", "is_diagnosed", "outcome", "met")),
    }
