"""Keeps a student from downloading a cluster while its seed is worth points."""

from django.http import HttpResponse
from django.urls import ResolverMatch

from core.lib.language import marked, tr
from core.models import AssignmentWork
from core.web.common import hooks
from core.web.common.guards.responses import conflict
from core.web.common.policies import route_policy
from core.web.common.security import HtmxHttpRequest

HELD = marked(
    "the file reveals the seed and hidden faults, so you can download it only after you finish or the assignment closes"
)


def refusal(request: HtmxHttpRequest, found: ResolverMatch, work: AssignmentWork) -> HttpResponse | None:
    """Return a 409, or None if the request may go on."""
    if route_policy(found).reveals_seed and work.cluster and hooks.holds_download(work.cluster):
        return conflict(request, tr(HELD))
    return None
