"""Reopens a student's exam that has ended.

The student could use the clusters after the end, without a timer. So `restore_work` first returns them to the frozen
submission, and `resume` then starts the timer. A crash between the two leaves an ended exam with its grade.
"""

import io
from contextlib import suppress
from dataclasses import replace

from django.db import transaction

from core.lib.language import marked, tr
from core.models import DrillEvent, Exam, ExamTask, FrozenSubmission, LabRun
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import forks
from core.simulator.engine.history.clusterfile import BadFile, read
from core.simulator.engine.lifecycle import suspension
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.teaching.drills import jobs
from core.teaching.drills.session import DrillSession, lab_of
from core.teaching.exams.ending import UNDECIDED
from core.teaching.exams.homes import move_to_own_home
from core.teaching.exams.regrading import STILL_GRADING
from core.teaching.runs.policy import MINUTE
from core.teaching.runs.teacher_undo import without_instructor
from core.terminal.workstation.home import HomeDirectory, home_of_exam
from core.terminal.workstation.task_files import back_up_exam_files, decode_files
from core.web.common.errors import BadRequest

Outcome = ExamTask.Outcome
NO_CLUSTER = marked("the cluster of task {number} was deleted or cannot be restored; grant another attempt instead")


def restore_work(exam: Exam, *, is_paused: bool) -> None:
    """Restore the clusters, the commands and the home directory. Work without a frozen copy stays. Raises BadRequest."""
    _check_tasks(exam)
    newest = None
    for task in exam.tasks.select_related("run__cluster"):
        submission = task.frozen_submissions.last()
        if task.run and submission and submission.cluster:
            state = _graded_state(task.run, bytes(submission.cluster), task.number)
            forks.reset(task.run.cluster, replace(state, cluster=state.cluster.with_values(paused=is_paused)))
            suspension.suspend(task.run.cluster)
            _restore_commands(task.run, submission)
            newest = submission
    if (home_id := home_of_exam(exam)) is None:
        move_to_own_home(exam)
    elif newest:
        _restore_home(exam, home_id, newest)


def resume(exam: Exam, minutes: int, *, is_paused: bool) -> None:
    """Withdraw the verdicts and start the timer, in the caller's transaction. Raises BadRequest."""
    assert exam.ended is not None
    _check_tasks(exam)
    _keep_points(exam)
    exam.tasks.update(outcome=Outcome.OPEN, met=[], credit=0, stored_points=None, early_check={}, suspended=0)
    for run in LabRun.objects.filter(exam_task__exam=exam).select_related("cluster"):
        if (lab := lab_of(run)).drill:
            DrillSession(run, lab).reopen()
    now = WallClock().wall()
    exam.stopped_seconds += now - exam.ended
    exam.first_ended, exam.ended = exam.handed_in, None
    exam.deadline = now + MINUTE * minutes
    exam.heartbeat = now if is_paused else None
    exam.is_paused = is_paused
    exam.save(update_fields=["stopped_seconds", "first_ended", "ended", "deadline", "heartbeat", "is_paused"])


def _keep_points(exam: Exam) -> None:
    for task in exam.tasks.defer("state"):
        if task.latest_points > task.kept_points:
            task.kept_points = task.latest_points
            task.kept_submission = task.frozen_submissions.values_list("pk", flat=True).last()
            task.save(update_fields=["kept_points", "kept_submission"])


def _check_tasks(exam: Exam) -> None:
    if exam.tasks.filter(outcome__in=UNDECIDED).exists():
        raise BadRequest(tr(STILL_GRADING))
    if task := exam.tasks.filter(run=None, has_failed_set_up=False).exclude(outcome=Outcome.SKIPPED).first():
        raise BadRequest(tr(NO_CLUSTER, number=task.number))


def _graded_state(run: LabRun, snapshot: bytes, number: int) -> Checkpoint:
    """Undo an instructor's actions now, because the reset removes the history that tells them from the student's."""
    try:
        _, state = read(io.BytesIO(snapshot))
    except BadFile:
        raise BadRequest(tr(NO_CLUSTER, number=number)) from None
    state = replace(state, cluster=state.cluster.with_values(signing_key=run.cluster.signing_key))
    with suppress(jobs.JobFailed):  # the student can still repair them, or start over
        state, _ = without_instructor(run, state, jobs.call)
    return state


def _restore_commands(run: LabRun, submission: FrozenSubmission) -> None:
    """The log continues while the debrief is held, and a line from after the end can extend the last command."""
    texts = [entry["text"] for entry in submission.timeline if entry["kind"] == DrillEvent.Kind.COMMAND]
    commands = run.events.filter(kind=DrillEvent.Kind.COMMAND)
    with turn(), transaction.atomic():
        kept = list(commands.order_by("pk").values_list("pk", flat=True)[: len(texts)])
        commands.exclude(pk__in=kept).delete()
        if kept:
            commands.filter(pk=kept[-1]).update(text=texts[-1])


def _restore_home(exam: Exam, home_id: int, submission: FrozenSubmission) -> None:
    with turn(), transaction.atomic():
        back_up_exam_files(exam, decode_files(submission.files), needs_space=False)
        home = HomeDirectory(home_id)
        home.reload()
        home.replace(decode_files(submission.files))
        home.save()
