"""Enforces *Pause all clusters*: while a class is paused, its students cannot move the clocks of their clusters.

An exam's timer stops too, so its students cannot work at all. `paused_input.py` does the same for terminals.
"""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import ResolverMatch

from core.lib.language import marked, tr
from core.models import AssignmentWork, Exam
from core.models.exam_pause import is_in_paused_exam
from core.web.common.guards.permissions import moves_clock
from core.web.common.guards.responses import conflict
from core.web.common.policies import route_policy
from core.web.common.security import HtmxHttpRequest

FROZEN = marked("your instructor has paused all clusters; wait until the class resumes")


def refusal(request: HtmxHttpRequest, found: ResolverMatch, work: AssignmentWork) -> HttpResponse | None:
    """Return a 409 in the route's own format, or None if the request may go on. Ending the class ends the pause."""
    policy = route_policy(found)
    is_post = request.method == "POST"
    if is_post and moves_clock(found) and work.classroom.frozen and work.classroom.closed is None:
        return conflict(request, tr(FROZEN))
    if policy.pause_redirect and Exam.objects.filter(pk=found.kwargs["exam_id"], is_paused=True, ended=None):
        messages.error(request, tr(FROZEN))
        return redirect(policy.pause_redirect, found.kwargs["exam_id"])
    is_work = request.method not in ("GET", "HEAD") or policy.closed_in_pause
    if is_work and "name" in found.kwargs and is_in_paused_exam(found.kwargs["name"]):
        return conflict(request, tr(FROZEN))
    return None
