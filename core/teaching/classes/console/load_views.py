"""The console's warnings: an overloaded server, a stopped worker, lockouts and requests for deletion."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET

from core.models import ServerLoad
from core.simulator.engine import capacity
from core.simulator.engine.clock import WallClock
from core.simulator.processes import load_monitor
from core.teaching.classes import dates
from core.teaching.classes.lookup import course_with
from core.teaching.classes.waiting_line import waiting

LOCKOUT_SHOWN = 300.0  # wall seconds


@never_cache
@require_GET
def warning(request: HttpRequest, code: str) -> HttpResponse:
    """Return the fragment that the console polls. It is empty while all is well."""
    course, load, now = course_with(code), ServerLoad.read(), WallClock().wall()
    context = {
        "course": course,
        "locked_out": course.enrollments.filter(locked_out__gt=now - LOCKOUT_SHOWN),
        "deletions": [
            (each, dates.as_text(each.deletion_requested, course.time_zone))
            for each in course.enrollments.exclude(deletion_requested=None)
        ],
        "load": load,
        "absent": load_monitor.is_worker_absent(),
        "is_overloaded": load_monitor.episode_of(load).is_overloaded(now),
        "are_pages_slow": load.page_wait >= capacity.LOOP_WAIT * capacity.HYSTERESIS,
        "waiting": waiting.in_line(now).filter(student__classroom__course=course).count(),
        "admits_all_for": max(0.0, course.admits_all_until - now),
        "poll_max": capacity.POLL_MAX,
    }
    return render(request, "classroom/load-warning.html", context)
