"""The response of a guard that refuses a request for now."""

from http import HTTPStatus

from django.http import HttpResponse, JsonResponse
from django_htmx.http import reswap

from core.web.common.notifications import with_notification
from core.web.common.security import HtmxHttpRequest


def conflict(request: HtmxHttpRequest, why: str) -> HttpResponse:
    """Return a 409 as JSON for the control API, and otherwise as text with a notification."""
    if request.path_info.startswith("/api/"):
        return JsonResponse({"error": why, "changed": False}, status=HTTPStatus.CONFLICT)
    return with_notification(
        reswap(HttpResponse(why, "text/plain; charset=utf-8", HTTPStatus.CONFLICT), "none"), why, "wait"
    )
