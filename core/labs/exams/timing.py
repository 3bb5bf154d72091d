"""Stops the timers of exams while the server is down or the class is paused.

A process cannot record its own crash, so a thread writes a heartbeat to each running exam. A gap is added to the deadline.
"""

import logging
import threading

from django.db import connections, transaction
from django.db.models import QuerySet

from core.engine.clock import WallClock
from core.models import Exam
from core.models.drills import DOWNTIME_MIN
from core.models.turns import turn

logger = logging.getLogger(__name__)

HEARTBEAT_EVERY = 5.0  # wall seconds


def beat(exams: QuerySet[Exam], downtime_min: float = DOWNTIME_MIN) -> None:
    """Move the deadlines by the time for which the timers were stopped, and write a heartbeat."""
    if not (ids := list(exams.filter(ended=None).values_list("pk", flat=True))):
        return
    running = Exam.objects.filter(pk__in=ids, ended=None)
    with turn(), transaction.atomic():
        locked, now = list(running.select_for_update().order_by("pk")), WallClock().wall()
        for exam in locked:
            if stopped := exam.stopped_for(now, downtime_min):
                exam.deadline += stopped
                exam.stopped_seconds += stopped
                exam.save(update_fields=["deadline", "stopped_seconds"])
        running.update(heartbeat=now)


def set_paused(exams: QuerySet[Exam], *, is_paused: bool) -> None:
    """Stop or resume the timers."""
    with turn(), transaction.atomic():
        beat(exams)
        exams.filter(ended=None).update(is_paused=is_paused)


def start_heartbeat() -> None:
    """Give back the time since the last heartbeat, however short the restart was, and start the thread."""
    _beat_all(downtime_min=0)
    threading.Thread(target=_run, name="exam-heartbeat", daemon=True).start()


def _run() -> None:
    never = threading.Event()
    while not never.wait(HEARTBEAT_EVERY):
        _beat_all(DOWNTIME_MIN)


def _beat_all(downtime_min: float) -> None:
    try:
        beat(Exam.objects.all(), downtime_min)
    except Exception:
        logger.exception("Cannot write the heartbeat of the running exams")
    finally:
        connections.close_all()
