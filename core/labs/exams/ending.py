"""Ends exams, on request or when their time is up, and checks their repairs.

Ending stores a copy of each task's cluster, so later changes do not count, from any client. Every step can be repeated, so
a restart loses nothing. A thread of the web process ends an exam on time even if its learner has closed the page.
"""

import io
import logging
import threading
from functools import partial

from django.db import connections
from django.db.models import Min
from django.db.models.functions import Least

from core.engine.clock import WallClock
from core.engine.history.clusterfile import Header, read, write
from core.engine.lifecycle.checkpoint import take
from core.labs.drills.results import result_of
from core.labs.drills.session import NOT_EVALUATED, PASSED, DrillSession, lab_of
from core.labs.drills.verdict import OVERLOAD
from core.labs.exams import timing
from core.labs.runner import checks
from core.labs.runs.activities import score_changed
from core.models import Exam, ExamTask, Student
from core.models.turns import turn

logger = logging.getLogger(__name__)

Outcome = ExamTask.Outcome
UNDECIDED = (Outcome.OPEN, Outcome.WAITING)
LONGEST_WAIT = 60.0  # wall seconds; another process may have started an exam

_changed = threading.Event()


def end(exam: Exam) -> None:
    """End the exam, unless it has ended, and queue the checks that are missing."""
    running = Exam.objects.filter(pk=exam.pk, ended=None)
    timing.beat(running)
    with turn():
        running.update(ended=Least("deadline", WallClock().wall()))
    exam.refresh_from_db(fields=["ended", "deadline", "stopped_seconds"])
    if tasks := list(exam.tasks.filter(outcome=Outcome.OPEN).select_related("run__cluster")):
        for task in tasks:
            _freeze(task)
        _announce(exam.pk)
    for task_id, run_id in exam.tasks.filter(outcome=Outcome.WAITING).values_list("pk", "run"):
        checks.submit(run_id or -task_id, partial(_check, task_id))


def end_if_due(exam: Exam) -> None:
    """Call `end` if no time is left."""
    if not exam.seconds_left(WallClock().wall()):
        end(exam)


def end_due_exams() -> float:
    """End the exams whose time is up, resume their checks, and return the seconds until the next deadline."""
    for exam in Exam.objects.filter(tasks__outcome__in=UNDECIDED).distinct():
        exam.refresh_from_db()  # ending the others takes time, in which this one may have got more
        end_if_due(exam)
    deadline = Exam.objects.filter(ended=None, is_paused=False).aggregate(first=Min("deadline"))["first"]
    return LONGEST_WAIT if deadline is None else min(LONGEST_WAIT, deadline - WallClock().wall())


def start_timer() -> None:
    """Start the thread that ends exams on time."""
    timing.start_heartbeat()
    threading.Thread(target=_run_timer, name="exam-timer", daemon=True).start()


def wake() -> None:
    """Tell the timer that there is a new deadline."""
    _changed.set()


def _run_timer() -> None:
    while True:
        _changed.clear()
        try:
            timing.beat(Exam.objects.all())  # a new exam gets its first heartbeat at once
            wait = end_due_exams()
        except Exception:
            logger.exception("Cannot end the exams that are due")
            wait = LONGEST_WAIT
        finally:
            connections.close_all()
        _changed.wait(wait)


def _freeze(task: ExamTask) -> None:
    run, row = task.run, ExamTask.objects.filter(pk=task.pk, outcome=Outcome.OPEN)
    if run is None or (lab := lab_of(run)).drill is None:
        broken = Outcome.REVIEW if task.exam.student_id else Outcome.BROKEN
        with turn():
            row.update(outcome=broken if run or task.has_failed_set_up else Outcome.SKIPPED)
        return
    state = write(take(run.cluster, past=0), Header(run.cluster.name))
    with turn():
        row.update(outcome=Outcome.WAITING, state=state, is_diagnosed=result_of(run).is_diagnosed)
    DrillSession(run, lab).open_exam_debrief()


def _check(task_id: int) -> None:
    row = ExamTask.objects.filter(pk=task_id, outcome=Outcome.WAITING)
    if (task := row.select_related("run__cluster").first()) is None:
        return
    stage = NOT_EVALUATED
    if task.run and task.state and (lab := lab_of(task.run)).drill:
        judge = partial(DrillSession(task.run, lab).judge, read(io.BytesIO(task.state))[1], counts=True)
        if (stage := judge()) == NOT_EVALUATED:
            stage = judge()
    undecided = Outcome.REVIEW if task.exam.student_id else Outcome.UNKNOWN
    outcomes = {PASSED: Outcome.PASSED, OVERLOAD: Outcome.OVERLOAD, NOT_EVALUATED: undecided}
    with turn():
        row.update(outcome=outcomes.get(stage, Outcome.FAILED), state=None)
    _announce(task.exam_id)


def _announce(exam_id: int) -> None:
    for student in Student.objects.filter(exams=exam_id):
        score_changed.send(Exam, student=student)
