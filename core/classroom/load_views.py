"""The console's warning that the server is over capacity, or that a worker is not running."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET

from core.classroom import waiting
from core.classroom.lookup import course_with
from core.engine import capacity
from core.engine.clock import WallClock
from core.models import ServerLoad
from core.processes import load_monitor


@never_cache
@require_GET
def warning(request: HttpRequest, code: str) -> HttpResponse:
    """Return the fragment that the console polls. It is empty while all is well."""
    course, load, now = course_with(code), ServerLoad.read(), WallClock().wall()
    context = {
        "course": course,
        "load": load,
        "absent": load_monitor.absent_roles(),
        "is_overloaded": load_monitor.episode_of(load).is_overloaded(now),
        "are_pages_slow": load.page_wait >= capacity.PAGE_WAIT * capacity.HYSTERESIS,
        "waiting": waiting.in_line(now).filter(student__classroom__course=course).count(),
        "admits_all_for": max(0.0, course.admits_all_until - now),
    }
    return render(request, "classroom/load-warning.html", context)
