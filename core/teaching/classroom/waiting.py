"""The line in which students wait for a new cluster while the instance is over capacity (`core.simulator.engine.capacity`).

All classes share one line, which is in the database, so any web process can serve a waiting page. Nobody waits for a cluster
that already exists. Once the instance is calm, the turn of one more place comes every ADMIT_EVERY seconds. A waiting page
polls as often, so students get in in their order of arrival, and one who has left delays the others by only one turn.
"""

from django.db import transaction
from django.db.models import QuerySet

from core.models import AssignmentWork, Course, ServerLoad, WaitingStudent
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.simulator.processes.load_monitor import episode_of

ADMIT_EVERY = 2  # wall seconds
NOTE_EVERY = 10.0  # wall seconds between two writes of `WaitingStudent.polled`
AWAY_AFTER = 30.0  # wall seconds without a poll, after which the line passes a student until the page polls again
ADMIT_ALL_FOR = 600.0  # wall seconds for which an instructor lets a class skip the line


def place_of(work: AssignmentWork) -> int:
    """Return the student's place in line, from 1, and add the student if necessary.

    Return 0 if the run may start now. That uses up the student's turn, so hold the student's lock until it has started.
    """
    now, load = WallClock().wall(), ServerLoad.read()
    entry = WaitingStudent.objects.filter(student=work).first()
    if work.classroom.course.admits_all_until > now:
        if entry is not None:
            with turn():
                entry.delete()
        return 0
    if entry is None:
        if not episode_of(load).is_overloaded(now) and not in_line(now).exists():
            return 0
        with turn():
            entry, _ = WaitingStudent.objects.get_or_create(student=work, defaults={"polled": now})
    elif now - entry.polled > NOTE_EVERY:
        with turn():
            WaitingStudent.objects.filter(pk=entry.pk).update(polled=now)
    place = _place(entry, now)
    return 0 if _turn_at(load, place) <= now and _admit(entry, now) else place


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


def _place(entry: WaitingStudent, now: float) -> int:
    return in_line(now).filter(pk__lt=entry.pk).count() + 1


def _turn_at(load: ServerLoad, place: int) -> float:
    """Any strain stops the line, so that it does not refill a server that has only just recovered."""
    return max(load.admitted_at, episode_of(load).calm_at) + place * ADMIT_EVERY


def _admit(entry: WaitingStudent, now: float) -> bool:
    """Decide again under the lock, because another process may have admitted a student meanwhile."""
    with turn(), transaction.atomic():
        load = ServerLoad.lock()
        if (turn_at := _turn_at(load, _place(entry, now))) > now:
            return False
        load.admitted_at = max(turn_at, now - ADMIT_EVERY / 2)  # unused turns do not add up to a burst
        load.save(update_fields=["admitted_at"])
        entry.delete()
    return True
