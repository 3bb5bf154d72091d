"""Grades a task of an exam that has ended."""

import io
import logging

from django.db import transaction

from core.engine.history.clusterfile import BadFile, read
from core.engine.lifecycle.checkpoint import Checkpoint
from core.labs.drills.session import NOT_EVALUATED, DrillSession, lab_of
from core.labs.drills.verdict import OVERLOAD, Verdict
from core.labs.exams.early_checks import early_verdict
from core.labs.runner.jobs import JobFailed, JobStalled
from core.labs.runs.activities import score_changed
from core.models import Exam, ExamTask, Student
from core.models.turns import turn

logger = logging.getLogger(__name__)

Outcome = ExamTask.Outcome
UNDECIDED = (Outcome.OPEN, Outcome.WAITING)
TRIES = 2


def grade(task_id: int) -> None:
    """Store the result of a task that is waiting. If the server is too busy for its check, it goes on waiting."""
    row = ExamTask.objects.filter(pk=task_id, outcome=Outcome.WAITING)
    if (task := row.select_related("run__cluster", "exam").first()) is None:
        return
    try:
        verdict = _final_verdict(task)
    except JobStalled:
        return
    result = {
        "outcome": outcome_of(task, verdict),
        "met": list(verdict.met),
        "credit": verdict.earned / verdict.maximum,
    }
    with turn(), transaction.atomic():
        row.update(**result, state=None, early_check={})
        announce(task.exam_id)


def announce(exam_id: int) -> None:
    """Let the class store the exam's score, if it is final. Call it in the transaction that changes an outcome."""
    for student in Student.objects.filter(exams=exam_id).select_for_update():
        if not ExamTask.objects.filter(exam=exam_id, outcome__in=UNDECIDED).exists():
            score_changed.send(Exam, student=student)


def _final_verdict(task: ExamTask) -> Verdict:
    """Return the verdict, and store it for the debrief. Raises JobStalled."""
    if task.run is None or not task.state or (lab := lab_of(task.run)).drill is None:
        return Verdict(NOT_EVALUATED)
    session, snapshot = DrillSession(task.run, lab), bytes(task.state)
    try:
        _, state = read(io.BytesIO(snapshot))
    except BadFile as error:
        logger.warning("Cannot read %s: %s", task, error)
        return Verdict(NOT_EVALUATED)
    verdict = early_verdict(task, session, snapshot) or _evaluate(session, state)
    session.store(verdict, state, counts=True)
    session.open_exam_debrief()
    return verdict


def _evaluate(session: DrillSession, state: Checkpoint) -> Verdict:
    """Raises JobStalled."""
    for _ in range(TRIES):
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
