"""Reports that the database does not accept writes: a banner on every page, and a 503 for every command.

The banner polls every few seconds, except on a lab page whose feed delivers notices.
"""

import os
from collections.abc import Callable
from pathlib import Path
from time import monotonic

from django.db import DatabaseError, connection
from django.db.models import F
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from core.lib.language import translate_noted
from core.models import Cluster
from core.models.refusals import FULL, READ_ONLY, refusal
from core.models.turns import turn

RETRY_SECONDS = 5
ROOM_MIN = 1 << 20  # bytes of disk below which the next transaction may not fit
Respond = Callable[[HttpRequest], HttpResponse]

_writable = {"until": 0.0}


class Unwritable:
    """Middleware: what a view could not write is answered with 503 and the reason, JSON to commands, a page to people."""

    def __init__(self, get_response: Respond) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        """Only answer: Django itself asks `process_exception` when a view fails."""
        return self.get_response(request)

    def process_exception(self, request: HttpRequest, error: Exception) -> HttpResponse | None:
        """Django's hook for what a view raised; None leaves it to others."""
        why = refusal(error)
        if not why:
            return None
        headers = {"Retry-After": str(RETRY_SECONDS)}
        if request.path_info.startswith("/api/"):
            return JsonResponse({"error": why}, status=503, headers=headers)
        return HttpResponse(translate_noted(why), "text/plain; charset=utf-8", 503, headers=headers)


@require_GET
def banner(request: HttpRequest) -> HttpResponse:
    """Return the banner, which is empty while all is well. The polls of all open pages share a recent test write."""
    is_known = "poll" in request.GET and monotonic() < _writable["until"]
    why = "" if is_known else why_not()
    if not is_known:
        _writable["until"] = 0.0 if why else monotonic() + RETRY_SECONDS
    response = render(request, "dashboard/trouble.html", {"why": why, "asked": True})
    response.headers["Cache-Control"] = "no-store"
    return response


def why_not() -> str:
    """Why the database takes no writes; empty when it does. That it can be written at all is only known by writing what
    stands there already; but so small a write may still find room where the next one will not."""
    if why := _of_disk():
        return why
    try:
        with turn():
            Cluster.objects.filter(pk__in=Cluster.objects.order_by("pk")[:1]).update(speed=F("speed"))
    except DatabaseError as error:
        return refusal(error)
    return ""


def _of_disk() -> str:
    path = Path(str(connection.settings_dict["NAME"]))
    if connection.vendor != "sqlite" or not path.is_file():
        return ""
    disk = os.statvfs(path)
    if disk.f_flag & os.ST_RDONLY:
        return READ_ONLY
    return FULL if disk.f_bavail * disk.f_frsize < ROOM_MIN else ""
