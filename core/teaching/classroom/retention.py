"""Deletes classes that are no longer used, so that names and grades do not stay forever."""

from datetime import UTC, datetime

from django.conf import settings
from django.db.models import Max

from core.models import AssignmentWork, Course
from core.simulator.engine.clock import WallClock
from core.teaching.classroom import courses, pinning
from core.teaching.classroom.orphans import delete_orphans
from core.terminal.kits.attachment import delete_unused_kits
from core.web.reports import runs as resilience_runs

FAR = 100 * 365 * 86_400.0  # wall seconds that are as good as for ever


def kept_until(course: Course) -> datetime | None:
    """Return when the class is deleted if nobody uses it, or None if classes are kept forever.

    The period starts no earlier than the last date of an assignment or an extension.
    """
    if settings.KEEP_CLASSES > FAR:
        return None
    times = (
        *course.enrollments.aggregate(Max("seen")).values(),
        *course.assignments.aggregate(Max("opens"), Max("due"), Max("closes"), Max("debriefs_open")).values(),
        *AssignmentWork.objects.filter(classroom__course=course).aggregate(Max("extension")).values(),
    )
    last = max(course.opened, course.acted, course.edited, *(time or 0 for time in times))
    return datetime.fromtimestamp(last + settings.KEEP_CLASSES, UTC)


def forget_the_old() -> None:
    """Delete expired classes with their students' data, expired resilience reports, and any unused cluster or kit."""
    delete_orphans()
    for course in Course.objects.all():
        if (until := kept_until(course)) and until.timestamp() < WallClock().wall():
            courses.delete(course)
    delete_unused_kits()
    resilience_runs.delete_expired()
    pinning.delete_unused()
