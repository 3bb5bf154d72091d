"""Grades a task of an exam that has ended."""

import io
import logging

from django.db import transaction

from core.models import AssignmentWork, Exam, ExamTask, FrozenSubmission
from core.models.turns import turn
from core.simulator.engine.history.clusterfile import BadFile, read, read_header
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.protocol import JobFailed, JobStalled
from core.teaching.drills.session import NOT_EVALUATED, DrillSession, lab_of
from core.teaching.drills.verdict import OVERLOAD, Verdict
from core.teaching.exams.early_checks import early_verdict
from core.teaching.frozen_submissions.capture import add_verdict
from core.teaching.frozen_submissions.session import FrozenSession, exercise_of
from core.teaching.runs.activities import score_changed

logger = logging.getLogger(__name__)

Outcome = ExamTask.Outcome
UNDECIDED = (Outcome.OPEN, Outcome.WAITING)


def grade(task_id: int) -> None:
    """Store the result of a task that is waiting. If the server is too busy for its check, it goes on waiting."""
    row = ExamTask.objects.filter(pk=task_id, outcome=Outcome.WAITING)
    if (task := row.select_related("run__cluster", "exam").first()) is None:
        return
    submission = task.frozen_submissions.filter(is_pending=True).last()
    try:
        verdict = _frozen_verdict(task, submission) if submission else _final_verdict(task)
    except JobStalled:
        return
    result = {
        "outcome": outcome_of(task, verdict),
        "met": list(verdict.met),
        "credit": verdict.earned / verdict.maximum,
    }
    with turn(), transaction.atomic():
        if row.update(**result, state=None, early_check={}) and submission:
            submission.is_pending = False
            submission.save(update_fields=["is_pending", "steps", "reports"])
        announce(task.exam_id)


def announce(exam_id: int) -> None:
    """Let the class store the exam's score, if it is final. Call it in the transaction that changes an outcome."""
    for work in AssignmentWork.objects.filter(exams=exam_id).select_for_update():
        if not ExamTask.objects.filter(exam=exam_id, outcome__in=UNDECIDED).exists():
            score_changed.send(Exam, student=work, exam_id=exam_id)


def _frozen_verdict(task: ExamTask, submission: FrozenSubmission) -> Verdict:
    """Return the verdict on a student's task, and add it to the submission. Raises JobStalled."""
    if not submission.cluster or (lab := exercise_of(submission)) is None or lab.drill is None:
        return Verdict(NOT_EVALUATED)
    verdict = _check(task, FrozenSession(submission, lab), bytes(submission.cluster))
    add_verdict(submission, lab, verdict)
    return verdict


def _final_verdict(task: ExamTask) -> Verdict:
    """Return the verdict on a task that has no submission. Raises JobStalled."""
    if task.run is None or not task.state or (lab := lab_of(task.run)).drill is None:
        return Verdict(NOT_EVALUATED)
    return _check(task, DrillSession(task.run, lab), bytes(task.state))


def _check(task: ExamTask, session: DrillSession, snapshot: bytes) -> Verdict:
    """Return the verdict, and store it for the debrief. Raises JobStalled."""
    early = early_verdict(task, session, snapshot)
    parse = read_header if early else read  # storing an exam's verdict needs only the time and the revision
    try:
        _, state = parse(io.BytesIO(snapshot))
    except BadFile as error:
        logger.warning("Cannot read %s: %s", task, error)
        return Verdict(NOT_EVALUATED)
    verdict = early or _evaluate(session, state)
    if task.run is not None:
        live = DrillSession(task.run, session.drill.lab)
        live.store(verdict, state, counts=True)
        live.open_exam_debrief()
    return verdict


def _evaluate(session: DrillSession, state: Checkpoint) -> Verdict:
    """Raises JobStalled."""
    try:
        return session.evaluate(state)
    except JobStalled:
        raise
    except JobFailed as error:
        logger.warning("Cannot check the drill %s: %s", session.run.lab, error)
        return Verdict(NOT_EVALUATED)


def outcome_of(task: ExamTask, verdict: Verdict) -> str:
    """Return the `Outcome` that a verdict gives a task."""
    if verdict.stage == NOT_EVALUATED:
        return Outcome.REVIEW if task.exam.student_id else Outcome.UNKNOWN
    if verdict.stage == OVERLOAD:
        return Outcome.OVERLOAD
    if not verdict.stage:
        return Outcome.PASSED
    return Outcome.PARTIAL if verdict.earned else Outcome.FAILED
