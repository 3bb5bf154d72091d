"""For how long a class is kept: nobody's name and answers stay for ever because a teacher forgot them."""

from datetime import UTC, datetime

from django.conf import settings
from django.db.models import Max

from core.classroom import roster
from core.classroom.orphans import delete_orphans
from core.engine.clock import WallClock
from core.models import Classroom

FAR = 100 * 365 * 86_400.0  # wall seconds that are as good as for ever


def kept_until(classroom: Classroom) -> datetime | None:
    """When it goes unless a student comes or a teacher does something before; None where classes are kept for ever."""
    if settings.KEEP_CLASSES > FAR:
        return None
    seen = classroom.students.aggregate(last=Max("seen"))["last"] or 0.0
    return datetime.fromtimestamp(max(classroom.opened, classroom.acted, seen) + settings.KEEP_CLASSES, UTC)


def forget_the_old() -> None:
    """Delete the classes whose time is over, with all that is kept of their students, and any orphaned cluster."""
    delete_orphans()
    for classroom in Classroom.objects.all():
        if (until := kept_until(classroom)) and until.timestamp() < WallClock().wall():
            roster.delete(classroom)
