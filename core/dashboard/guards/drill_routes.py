"""Closes the routes that would give the cause of a drill away, for every visitor: a learner may be the host."""

from django.http import HttpResponse, JsonResponse
from django.shortcuts import render
from django.urls import ResolverMatch
from django_htmx.http import reswap

from core.dashboard.api import paths as api
from core.dashboard.notifications import said
from core.dashboard.security import HtmxHttpRequest
from core.language import retold
from core.models import LabRun
from core.readmodel.secrecy import CLOSED, EXPLANATIONS

CLOSED_ROUTES = frozenset(
    {
        *("do-fork", api.FORK, "cluster-file", api.FILE, "hand-in", "post-mortem"),  # a copy hides nothing
        *("history", "history-data", "record", "recording"),
        *("do-guess", "do-look", api.PREDICTIONS, "do-programme", api.PROGRAMMES, "fault-page", api.COST),
        *("save-drill", "do-admission", api.ADMISSION, api.WHY, api.FOLLOW),
    }
)
"""`tests/drills/test_secrecy.py` tries every other route."""
CONFLICT = 409


def refusal(request: HtmxHttpRequest, found: ResolverMatch | None) -> HttpResponse | None:
    """Return a 409 in the route's own format, or None if the request may go on."""
    if found is None or found.url_name not in CLOSED_ROUTES:
        return None
    hidden = LabRun.objects.filter(cluster__name=found.kwargs["name"]).values_list("fog", flat=True).first()
    if EXPLANATIONS not in (hidden or ()):
        return None
    why = retold(CLOSED)
    if request.path_info.startswith("/api/"):
        return JsonResponse({"error": why, "changed": False}, status=CONFLICT)
    if request.htmx:
        return said(reswap(HttpResponse(why, "text/plain; charset=utf-8", CONFLICT), "none"), why, "wait")
    return render(request, "drills/closed.html", {"why": why, "name": found.kwargs["name"]}, status=CONFLICT)
