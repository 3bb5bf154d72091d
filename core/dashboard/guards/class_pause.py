"""Enforces *Pause all clusters*: while a class is paused, its students cannot move the clocks of their clusters."""

from django.http import HttpResponse
from django.urls import ResolverMatch

from core.dashboard.guards.permissions import moves_clock
from core.dashboard.guards.responses import conflict
from core.dashboard.security import HtmxHttpRequest
from core.language import marked, tr
from core.models import Student

FROZEN = marked("your instructor has paused all clusters; wait until the class resumes")


def refusal(request: HtmxHttpRequest, found: ResolverMatch, student: Student) -> HttpResponse | None:
    """Return a 409 in the route's own format, or None if the POST may go on. Ending the class ends the pause."""
    if not moves_clock(found) or not student.classroom.frozen or student.classroom.closed is not None:
        return None
    return conflict(request, tr(FROZEN))
