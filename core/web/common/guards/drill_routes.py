"""Closes the routes that would give the cause of a drill away, for every visitor: a learner may be the host."""

from django.http import HttpResponse, JsonResponse
from django.shortcuts import render
from django.urls import ResolverMatch
from django_htmx.http import reswap

from core.analysis.readmodel.secrecy import BUTTONS, CLOSED, EXPLANATIONS, TERMINAL_ONLY
from core.lib.language import translate_noted
from core.models import LabRun
from core.web.common.notifications import with_notification
from core.web.common.policies import route_policy
from core.web.common.security import HtmxHttpRequest

CONFLICT = 409


def refusal(request: HtmxHttpRequest, found: ResolverMatch | None) -> HttpResponse | None:
    """Return a 409 in the route's own format, or None if the request may go on."""
    policy = route_policy(found)
    if found is None or not (policy.closed_in_drill or policy.closed_in_exam):
        return None
    key, reason = (EXPLANATIONS, CLOSED) if policy.closed_in_drill else (BUTTONS, TERMINAL_ONLY)
    hidden = LabRun.objects.filter(cluster__name=found.kwargs["name"]).values_list("fog", flat=True).first()
    if key not in (hidden or ()):
        return None
    why = translate_noted(reason)
    if request.path_info.startswith("/api/"):
        return JsonResponse({"error": why, "changed": False}, status=CONFLICT)
    if request.htmx:
        return with_notification(reswap(HttpResponse(why, "text/plain; charset=utf-8", CONFLICT), "none"), why, "wait")
    return render(request, "drills/closed.html", {"why": why, "name": found.kwargs["name"]}, status=CONFLICT)
