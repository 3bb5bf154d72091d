"""A student's request for help, in an assignment or a team. It is open until it is withdrawn, or staff answer it."""

from django.db import transaction
from django.db.models import QuerySet

from core.models import AssignmentWork, Enrollment, TeamMember
from core.models.turns import turn
from core.simulator.engine.clock import WallClock

Requester = AssignmentWork | TeamMember


def ask(requester: Requester) -> None:
    """Open a request. One that is already open keeps its time, so that the student keeps their place."""
    with turn():
        _row(requester).filter(help_requested=None).update(help_requested=WallClock().wall(), help_answered=None)
    requester.refresh_from_db(fields=["help_requested", "help_answered"])


def withdraw(requester: Requester) -> None:
    """Close the request without an answer."""
    with turn():
        _row(requester).update(help_requested=None)
    requester.refresh_from_db(fields=["help_requested", "help_answered"])


def mark_answered(enrollment: Enrollment) -> None:
    """Close all open requests of a student."""
    now = WallClock().wall()
    with turn(), transaction.atomic():
        for rows in (enrollment.students, enrollment.memberships):
            rows.exclude(help_requested=None).update(help_requested=None, help_answered=now)


def _row(requester: Requester) -> QuerySet[AssignmentWork] | QuerySet[TeamMember]:
    return type(requester).objects.filter(pk=requester.pk)
