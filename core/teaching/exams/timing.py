"""Stops the timers of exams while the server is down or sets up a task, and while the class is paused.

A process cannot record its own crash, so a periodic job writes a heartbeat to each running exam.
A gap is added to the deadline.
"""

import logging
from collections.abc import Iterator
from contextlib import contextmanager

from django.db import transaction
from django.db.models import QuerySet

from core.models import DrillEvent, Exam
from core.models.drills import DOWNTIME_MIN
from core.models.turns import turn
from core.simulator.engine.clock import WallClock

logger = logging.getLogger(__name__)

SET_UP_CREDIT_MAX = 60.0  # wall seconds for one task


def beat(exams: QuerySet[Exam], downtime_min: float = DOWNTIME_MIN) -> None:
    """Move the deadlines by the time for which the timers were stopped, and write a heartbeat."""
    if not (ids := list(exams.filter(ended=None).values_list("pk", flat=True))):
        return
    running = Exam.objects.filter(pk__in=ids, ended=None)
    with turn(), transaction.atomic():
        locked, now = list(running.select_for_update().order_by("pk")), WallClock().wall()
        for exam in locked:
            if stopped := exam.stopped_for(now, downtime_min):
                _give_back(exam, stopped)
        running.update(heartbeat=now)


def set_paused(exams: QuerySet[Exam], *, is_paused: bool) -> None:
    """Stop or resume the timers."""
    with turn(), transaction.atomic():
        beat(exams)
        exams.filter(ended=None).update(is_paused=is_paused)


@contextmanager
def stopped_for_set_up(exam_id: int) -> Iterator[None]:
    """Give back the time that the block takes, unless it raises or the learner enters a command in another task.

    The wait is read from the exam's own timer, so a pause, downtime or a parallel set-up is not given back twice.
    """
    running = Exam.objects.filter(pk=exam_id, ended=None)
    commands = DrillEvent.objects.filter(run__exam_task__exam=exam_id, kind=DrillEvent.Kind.COMMAND)
    before, started, entered = running.first(), WallClock().wall(), commands.count()
    yield
    with turn(), transaction.atomic():
        beat(running.exclude(heartbeat=None))  # or a restart would give the same time back again
        exam = running.select_for_update().first()
        if before is None or exam is None or commands.count() != entered:
            return
        waited = exam.seconds_spent(WallClock().wall()) - before.seconds_spent(started)
        if waited > 0:
            _give_back(exam, min(waited, SET_UP_CREDIT_MAX))


def _give_back(exam: Exam, seconds: float) -> None:
    exam.deadline += seconds
    exam.stopped_seconds += seconds
    exam.save(update_fields=["deadline", "stopped_seconds"])


def beat_all() -> None:
    """Write the heartbeat of every running exam."""
    beat(Exam.objects.all())


def credit_restart() -> None:
    """Give back the time since the last heartbeat, however short the restart was."""
    try:
        beat(Exam.objects.all(), downtime_min=0)
    except Exception:
        logger.exception("Cannot write the heartbeat of the running exams")
