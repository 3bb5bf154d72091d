"""The line in which students wait for a new or suspended cluster. `core.simulator.engine.capacity` has the rule.

All classes share one line, which is in the database, so any web process can serve a waiting page.
"""

import threading
from contextlib import AbstractContextManager, nullcontext
from math import inf

from django.db import connection, transaction
from django.db.models import QuerySet

from core.models import AssignmentWork, Cluster, Course, RoleState, ServerLoad, WaitingStudent
from core.models.prepared import prepared
from core.models.running_exams import running_exams
from core.models.turns import turn
from core.simulator.engine.capacity import Admission
from core.simulator.engine.clock import WallClock
from core.simulator.processes import load_monitor, sizing
from core.teaching.classes.waiting_line.waiting_credit import extend_deadline

NOTE_EVERY = 60.0  # wall seconds between two writes of `WaitingStudent.polled`
AWAY_AFTER = (
    150.0  # wall seconds after that write until the line passes a student; a background tab polls once a minute
)
AT_WORK_FOR = 300.0  # wall seconds after the last use of a running cluster in which its student skips the line
ADMIT_ALL_FOR = 600.0  # wall seconds for which an instructor lets a class skip the line
STARTS_MAX = 2  # clusters that one web process starts at a time
CORES = sizing.usable_cores()
MEMORY = sizing.usable_memory()

_starts = threading.Semaphore(STARTS_MAX)


def start_slot(work: AssignmentWork) -> AbstractContextManager[object]:
    """Return the slot to hold from `place_of` until the cluster runs. The job queue already limits the starts of drills."""
    return nullcontext() if work.classroom.kind == "drill" else _starts


def place_of(work: AssignmentWork) -> int:
    """Return the student's place in line, from 1, and add the student if necessary.

    Return 0 if the run may start now. That uses up the student's turn, so hold the student's lock until it has started.
    """
    now = WallClock().wall()
    if work.classroom.course.admits_all_until > now or _is_at_work(work, now):
        leave(work)
        return 0
    entry = _entry_of(work)
    place = _place(entry, now)
    if _admission(ServerLoad.read()).tokens(place, now) >= place and _admit(work, entry):
        return 0
    if entry is None or now - entry.polled > NOTE_EVERY:
        times = {"polled": now, "arrived": arrival_of(work, now)}
        with turn():
            WaitingStudent.objects.update_or_create(student=work, defaults=times)
    return place


def retry_after(place: int) -> int:
    """Return the seconds after which the student at this place should ask again."""
    return _admission(ServerLoad.read()).retry_after(place, WallClock().wall())


def arrival_of(work: AssignmentWork, now: float) -> float:
    """Return since when the waiting page has been open, or else `now`. A student cannot save up earlier waits."""
    entry = _entry_of(work)
    if entry is None or entry.arrived is None or now - entry.polled >= AWAY_AFTER:
        return now
    return entry.arrived


def leave(work: AssignmentWork) -> None:
    """Take the student out of the line, and give the time back."""
    if entry := _entry_of(work):
        with turn(), transaction.atomic():
            now = WallClock().wall()
            arrived = arrival_of(work, now)
            if entry.delete()[0]:  # only one of two concurrent requests deletes the row
                extend_deadline(work, arrived, now)


def is_waiting(work: AssignmentWork) -> bool:
    """Whether the student has a place in line, even if the line is passing it."""
    return WaitingStudent.objects.filter(student=work).exists()


def in_line(now: float) -> QuerySet[WaitingStudent]:
    """Return the entries whose waiting page is open."""
    return WaitingStudent.objects.filter(polled__gt=now - AWAY_AFTER)


def admit_all(course: Course) -> None:
    """Let the students of a class skip the line for a while: those who wait, and those who are still to join."""
    course.admits_all_until = WallClock().wall() + ADMIT_ALL_FOR
    with turn():
        course.save(update_fields=["admits_all_until"])


def _is_at_work(work: AssignmentWork, now: float) -> bool:
    if work.attempt > 1 and work.cluster_id is None:  # the new cluster replaces that of the last attempt
        return True
    running = Cluster.objects.filter(student__enrollment=work.enrollment_id, asleep=None)
    return running.filter(touched__gt=now - AT_WORK_FOR).exists() or bool(running_exams([work.enrollment_id], now))


def _entry_of(work: AssignmentWork) -> WaitingStudent | None:
    return WaitingStudent.objects.filter(student=work).first()


def _place(entry: WaitingStudent | None, now: float) -> int:
    ahead = in_line(now).filter(pk__lt=entry.pk) if entry else in_line(now)
    return ahead.count() + 1


def _admission(load: ServerLoad) -> Admission:
    running = Cluster.objects.filter(paused=False, asleep=None).count()
    memory = MEMORY if connection.vendor == "sqlite" else inf  # otherwise, the instance can have other hosts
    running_max = sizing.running_max(len(_workers()), memory)
    return Admission(load_monitor.episode_of(load), load.allowance, load.admitted_at, running, CORES, running_max)


@prepared
def _workers() -> QuerySet[RoleState, tuple[str]]:
    driven = RoleState.objects.filter(cluster__paused=False, cluster__asleep=None).exclude(owner="")
    return driven.values_list("owner").order_by().distinct()


def _admit(work: AssignmentWork, entry: WaitingStudent | None) -> bool:
    """Decide again under the lock, because another process may have admitted a student meanwhile."""
    with turn(), transaction.atomic():
        load, now = ServerLoad.lock(), WallClock().wall()
        place = _place(entry, now)
        tokens = _admission(load).tokens(place, now)
        if tokens < place:
            return False
        load.allowance, load.admitted_at = tokens - 1, now
        load.save(update_fields=["allowance", "admitted_at"])
        if entry:
            leave(work)
    load_monitor.sample_soon()
    return True
