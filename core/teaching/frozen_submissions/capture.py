"""Reads a student's work into an unsaved submission. It takes no lock on the cluster, so any transaction can call it."""

from dataclasses import asdict

from core.linux.kernel.inodes import Tree
from core.models import AssignmentWork, Cluster, ExamTask, FrozenSubmission, LabRun
from core.simulator.engine.clock import WallClock
from core.teaching.drills.results import goal_fields, is_drill
from core.teaching.drills.session import PASSED
from core.teaching.drills.steps import Repair
from core.teaching.drills.timeline import Entry, read_timeline
from core.teaching.drills.verdict import Verdict
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.frozen_submissions import home
from core.teaching.frozen_submissions.reports import in_each_language, reports_of
from core.teaching.frozen_submissions.session import exercise_of
from core.teaching.runs.points import points_on_scale
from core.terminal.workstation.command_log import commands_of
from core.terminal.workstation.task_files import encode_files


def capture(
    work: AssignmentWork, cluster: Cluster, run: LabRun | None, task: ExamTask | None = None
) -> FrozenSubmission:
    """Return the work as it is now, without anything from the home directory."""
    submission = FrozenSubmission(
        student=work,
        task=task,
        attempt=task.exam.attempt if task else work.attempt,
        time=WallClock().wall(),
        seed=cluster.seed,
        source_id=cluster.pk,
        signing_key=cluster.signing_key,
    )
    if run is None:
        return submission
    submission.exercise, submission.edition, submission.steps = run.lab, run.edition, run.steps
    submission.has_teacher_faults = run.has_teacher_faults
    if is_drill(run):
        render_timeline = read_timeline(run)
        submission.timelines = in_each_language(lambda: [asdict(entry) for entry in render_timeline()])
    if lab := exercise_of(submission):
        submission.exercise_digest = lab.edition
        submission.points = points_on_scale(run, lab, work.classroom.scale)
        submission.reports = reports_of(submission, lab)
    return submission


def add_verdict(submission: FrozenSubmission, lab: Lab, verdict: Verdict) -> None:
    """Add the verdict on its cluster, in place of any earlier one."""
    record = submission.steps[Repair.kind]
    record |= {"earned": 0, "passed": None if verdict.stage else submission.time}
    record |= goal_fields(record, verdict, counts=True)
    record["verdict"] = [verdict.stage or PASSED, *verdict.problems]
    submission.reports = reports_of(submission, lab)


def add_home(submission: FrozenSubmission, files: Tree) -> None:
    """Add what is private until the work is frozen: the assignment's files and, outside a drill, its commands."""
    started = submission.student.joined or 0
    if not submission.timelines:
        logged = commands_of(submission.source_id or 0)
        commands = [asdict(Entry("command", each.time - started, each.text)) for each in logged]
        submission.timelines = in_each_language(lambda: commands)
    if submission.task:  # an exam has a home directory of its own
        selected = home.own_files(files)
    else:
        selected = home.used_files(files, started, [entry["text"] for entry in submission.timeline])
    submission.files = encode_files(selected)
