"""Deletes what an unused class no longer needs. Grades expire only after a period that the host has set."""

import logging
from datetime import UTC, datetime

from django.conf import settings
from django.db.models import Max

from core.models import AssignmentWork, Course
from core.simulator.engine.clock import WallClock
from core.teaching.classes.assigning import pinning
from core.teaching.classes.class_settings import courses
from core.teaching.classes.expiry.idle_clusters import delete_idle_clusters
from core.teaching.classes.expiry.orphans import delete_orphans
from core.terminal.kits.attachment import delete_unused_kits
from core.web.reports import runs as resilience_runs

logger = logging.getLogger(__name__)

FAR = 100 * 365 * 86_400.0  # wall seconds that are as good as for ever


def kept_until(course: Course) -> datetime | None:
    """Return when the class is deleted if nobody uses it, or None if it stays until its owner deletes it."""
    if settings.KEEP_CLASSES > FAR:
        return None
    return datetime.fromtimestamp(_last_use(course) + settings.KEEP_CLASSES, UTC)


def _last_use(course: Course) -> float:
    """A date of an assignment or an extension counts as use, also if it is still ahead."""
    times = (
        *course.enrollments.aggregate(Max("seen")).values(),
        *course.assignments.aggregate(Max("opens"), Max("due"), Max("closes"), Max("debriefs_open")).values(),
        *AssignmentWork.objects.filter(classroom__course=course).aggregate(Max("extension")).values(),
    )
    return max(course.opened, course.acted, course.edited, course.used, *(time or 0 for time in times))


def forget_the_old() -> None:
    """Delete expired classes, idle clusters and resilience reports, and any unused cluster or kit."""
    delete_orphans()
    for course in Course.objects.all():
        _expire(course, WallClock().wall())
    delete_unused_kits()
    resilience_runs.delete_expired()
    pinning.delete_unused()


def _expire(course: Course, now: float) -> None:
    idle = now - _last_use(course)
    subject = f"the class {course.code} ({course}), which was unused for {idle // 86_400:.0f} days"
    if idle > settings.KEEP_CLASSES:
        courses.delete(course)
        logger.warning("Deleted %s, with its grades. CLUSTER_VIZ_KEEP sets this period.", subject)
    elif idle > settings.KEEP_IDLE and (count := delete_idle_clusters(course, now)):
        logger.warning("Deleted %d of the clusters of %s. Its grades and submissions stay.", count, subject)
