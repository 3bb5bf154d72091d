"""Closes the routes that would give the cause of a drill away, for every visitor: a learner may be the host."""

from django.http import HttpResponse, JsonResponse
from django.shortcuts import render
from django.urls import ResolverMatch
from django_htmx.http import reswap

from core.analysis.readmodel.secrecy import BUTTONS, CLOSED, EXPLANATIONS, TERMINAL_ONLY
from core.lib.language import retold
from core.models import LabRun
from core.web.common import api_paths as api
from core.web.common.guards.permissions import REPORTS
from core.web.common.notifications import said
from core.web.common.security import HtmxHttpRequest

CLOSED_ROUTES = frozenset(
    {
        *("do-fork", api.FORK, "cluster-file", api.FILE, "hand-in", "post-mortem"),  # a copy hides nothing
        *("history", "history-data", "record", "recording", *REPORTS),
        *("do-guess", "do-look", api.PREDICTIONS, "do-programme", api.PROGRAMMES, "fault-page", api.COST),
        *("save-drill", "do-admission", api.ADMISSION, api.WHY, api.FOLLOW, "do-test-cause", "do-undo-cause"),
    }
)
"""`tests/drills/test_secrecy.py` tries every other route."""
BUTTON_ROUTES = frozenset({"do-deed", "do-apply", "do-save"})
"""An exam also closes these."""
CONFLICT = 409


def refusal(request: HtmxHttpRequest, found: ResolverMatch | None) -> HttpResponse | None:
    """Return a 409 in the route's own format, or None if the request may go on."""
    if found is None or found.url_name not in CLOSED_ROUTES | BUTTON_ROUTES:
        return None
    key, reason = (BUTTONS, TERMINAL_ONLY) if found.url_name in BUTTON_ROUTES else (EXPLANATIONS, CLOSED)
    hidden = LabRun.objects.filter(cluster__name=found.kwargs["name"]).values_list("fog", flat=True).first()
    if key not in (hidden or ()):
        return None
    why = retold(reason)
    if request.path_info.startswith("/api/"):
        return JsonResponse({"error": why, "changed": False}, status=CONFLICT)
    if request.htmx:
        return said(reswap(HttpResponse(why, "text/plain; charset=utf-8", CONFLICT), "none"), why, "wait")
    return render(request, "drills/closed.html", {"why": why, "name": found.kwargs["name"]}, status=CONFLICT)
