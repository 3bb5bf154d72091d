"""Ends exams, on request or when their time is up, and queues their checks.

Ending stores a copy of each task's cluster, so later changes do not count, from any client. Every step can be repeated, so
a restart loses nothing. A periodic job of the web process ends an exam on time even if its learner has closed the page.
"""

import logging
import threading
from functools import partial

from django.db import transaction
from django.db.models import F, Min, QuerySet
from django.db.models.functions import Least

from core.linux.kernel.inodes import Tree
from core.models import Cluster, Exam, ExamTask, FrozenSubmission
from core.models.refusals import refusal
from core.models.turns import turn
from core.simulator import periodic
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle import suspension
from core.teaching.drills.session import DrillSession, lab_of
from core.teaching.exams import early_checks, grading, timing
from core.teaching.frozen_submissions.capture import add_home, capture
from core.teaching.runs.policy import policy_of
from core.teaching.scripts import checks
from core.terminal.workstation.task_files import learner_files

logger = logging.getLogger(__name__)

Outcome = ExamTask.Outcome
UNDECIDED = grading.UNDECIDED
TIMER = "exam-timer"
LONGEST_WAIT = periodic.JOBS[TIMER].period  # another process may have started an exam
COPY_ATTEMPTS = 3
RETRY_SECONDS = 10.0
BATCH = 50  # tasks that are copied before their checks start

_collecting = threading.RLock()


def end(exam: Exam) -> None:
    """End the exam, unless it has ended, and queue the checks that are missing.

    While another thread copies clusters, the timer takes over. Otherwise, a class would occupy all request threads.
    """
    exams = Exam.objects.filter(pk=exam.pk)
    _mark_ended(exams)
    if _collecting.acquire(blocking=False):
        try:
            _collect(exams)
        finally:
            _collecting.release()
    else:
        wake()
    exam.refresh_from_db(fields=["ended", "deadline", "stopped_seconds"])


def end_all(exams: QuerySet[Exam]) -> None:
    """End these exams at the same time."""
    _mark_ended(exams)
    _collect(exams)


def _mark_ended(exams: QuerySet[Exam]) -> None:
    timing.beat(exams)
    with turn():
        exams.filter(ended=None).update(ended=Least("deadline", WallClock().wall()))


def close_all(exams: QuerySet[Exam], closed: float) -> None:
    """Shorten running exams because their class has ended. The timer's thread ends those that have no time left."""
    timing.beat(exams)
    with turn(), transaction.atomic():
        for exam in exams.filter(ended=None).select_related("student__classroom__course"):
            latest = policy_of(exam.student).exam_deadline_after_class(closed)
            Exam.objects.filter(pk=exam.pk, ended=None, deadline__gt=latest).update(deadline=latest)
    wake()


def end_if_due(exam: Exam) -> None:
    """End the exam if no time is left. The timer's thread finishes an ending that was interrupted."""
    if exam.ended is None and not exam.seconds_left(WallClock().wall()):
        end(exam)


def end_due_exams() -> float:
    """End the exams whose time is up, resume their checks, and return the seconds until the next deadline."""
    due = Exam.objects.filter(ended=None, deadline__lte=WallClock().wall())
    timing.beat(due)  # downtime and pauses move the deadlines first
    if due.exists():
        with turn():
            due.update(ended=F("deadline"))
    with _collecting:
        _collect(Exam.objects.all())
    deadline = Exam.objects.filter(ended=None, is_paused=False).aggregate(first=Min("deadline"))["first"]
    return LONGEST_WAIT if deadline is None else min(LONGEST_WAIT, deadline - WallClock().wall())


def check_deadlines() -> None:
    """End the exams that are due, and run again at the next deadline."""
    timing.beat_all()  # a new exam gets its first heartbeat at once
    periodic.wake(TIMER, within=end_due_exams())


def wake() -> None:
    """Tell the timer that there is a new deadline."""
    periodic.wake(TIMER)


def _collect(exams: QuerySet[Exam]) -> None:
    """Copy the clusters of the exams that have ended, and queue their checks. The clusters that are in use go first."""
    tasks = ExamTask.objects.filter(exam__in=exams.exclude(ended=None))
    in_order = tasks.filter(outcome=Outcome.OPEN).order_by(F("run__cluster__asleep").desc(nulls_first=True))
    tried: set[int] = set()
    while True:
        batch = [each for each in in_order.values_list("pk", flat=True) if each not in tried][:BATCH]
        tried.update(batch)
        can_continue = _freeze_all(batch)
        for task_id, run_id in list(tasks.filter(outcome=Outcome.WAITING).values_list("pk", "run")):
            checks.submit(run_id or -task_id, partial(grading.grade, task_id), kind="grading")
        if not can_continue or len(batch) < BATCH:
            return


def _freeze_all(task_ids: list[int]) -> bool:
    """Return False if the database refuses writes."""
    for task_id in task_ids:
        try:
            _freeze(task_id)
        except Cluster.DoesNotExist:  # the next round finds the task without its run
            continue
        except Exception as error:  # the next round tries again, and the other tasks must not wait for that
            if why := refusal(error):  # not the task's fault, so it does not count as an attempt
                logger.warning("Cannot copy the cluster of exam task %s: %s", task_id, why)
                periodic.wake(TIMER, within=RETRY_SECONDS)
                return False
            logger.exception("Cannot copy the cluster of exam task %s", task_id)
            _record_failed_copy(task_id)
    return True


def _freeze(task_id: int) -> None:
    row = ExamTask.objects.filter(pk=task_id, outcome=Outcome.OPEN)
    if (task := row.select_related("run__cluster", "exam__student__classroom").first()) is None:
        return
    if (run := task.run) is None:
        with turn(), transaction.atomic():
            row.update(outcome=_broken_outcome(task) if task.has_failed_set_up else Outcome.SKIPPED)
            grading.announce(task.exam_id)
        return
    lab, state = lab_of(run), early_checks.snapshot_of(run.cluster)
    home = learner_files(run)
    submission = _submission_of(task, state, home)
    with turn(), transaction.atomic():
        if not row.update(outcome=Outcome.WAITING if lab.drill else _broken_outcome(task)):
            return
        if lab.drill:
            ExamTask.objects.filter(pk=task_id).update(state=None if submission else state)
            DrillSession(run, lab).store_files(home)
        else:
            grading.announce(task.exam_id)
        if submission:
            submission.steps, submission.is_pending = run.steps, lab.drill is not None
            submission.save()
    if run.cluster.asleep is None:
        suspension.suspend(run.cluster)  # leaves the processor to the checks


def _submission_of(task: ExamTask, state: bytes, home: Tree) -> FrozenSubmission | None:
    """Return the unsaved submission of a student's task. A practice exam has none."""
    if task.run is None or task.exam.student is None:
        return None
    submission = capture(task.exam.student, task.run.cluster, task.run, task)
    add_home(submission, home)
    submission.reason, submission.cluster = FrozenSubmission.Reason.EXAM, state
    submission.time = submission.copied = task.exam.ended or submission.time  # the cluster has been locked since
    return submission


def _record_failed_copy(task_id: int) -> None:
    """Count the attempt beside the early verdict. After the last one, decide the task, which unlocks its exam."""
    row = ExamTask.objects.filter(pk=task_id, outcome=Outcome.OPEN)
    with turn(), transaction.atomic():
        if (task := row.select_for_update().first()) is None:
            return
        attempts = task.early_check.get("failed_copies", 0) + 1
        if attempts < COPY_ATTEMPTS:
            row.update(early_check=task.early_check | {"failed_copies": attempts})
            return
        row.update(outcome=_broken_outcome(task), early_check={})
        grading.announce(task.exam_id)


def _broken_outcome(task: ExamTask) -> str:
    return Outcome.REVIEW if task.exam.student_id else Outcome.BROKEN
