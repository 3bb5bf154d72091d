"""Responds to a request whose body is refused, in the route's own format.

The ASGI handler replaces such a body by an empty one, and leaves a `Refusal` in the scope.
"""

from collections.abc import Callable
from dataclasses import dataclass

from django.conf import settings
from django.core.exceptions import RequestDataTooBig, TooManyFieldsSent, TooManyFilesSent
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django_htmx.http import reswap

from core.lib.language import tr
from core.web.common import body_limits
from core.web.common.body_limits import BodyLimit
from core.web.common.notifications import with_notification
from core.web.common.security import HtmxHttpRequest

REFUSAL = "body_refusal"  # key in the scope
JSON_ROUTES = ("/api/", "/editor/")


@dataclass(frozen=True, slots=True)
class Refusal:
    """`explain` is called later, when the visitor's language is known."""

    status: int
    explain: Callable[[], str]


NO_SPACE = Refusal(507, lambda: tr("the server has no disk space for this upload"))


def body_refusals(get_response: Callable[[HttpRequest], HttpResponse]) -> Callable[[HtmxHttpRequest], HttpResponse]:
    """Middleware. It comes after the permission check, so that a missing login is reported first."""

    def middleware(request: HtmxHttpRequest) -> HttpResponse:
        refusal = getattr(request, "scope", {}).get(REFUSAL) or _parse_form(request)
        return _response(request, refusal) if refusal else get_response(request)

    return middleware


def _parse_form(request: HttpRequest) -> Refusal | None:
    """Parse a form now: Django would respond to its own limits with a bare 400 page, and to a full disk with a 500."""
    if request.method != "POST" or request.path_info.startswith("/api/"):
        return None
    try:
        request.POST  # noqa: B018  parses the body
    except RequestDataTooBig:
        return Refusal(413, BodyLimit(settings.DATA_UPLOAD_MAX_MEMORY_SIZE, body_limits.DEFAULT.message).explain)
    except TooManyFieldsSent, TooManyFilesSent:
        most = {"fields": settings.DATA_UPLOAD_MAX_NUMBER_FIELDS, "files": settings.DATA_UPLOAD_MAX_NUMBER_FILES}
        return Refusal(413, lambda: tr("a form can have at most {fields} fields and {files} files", **most))
    except OSError:
        return NO_SPACE
    return None


def _response(request: HtmxHttpRequest, refusal: Refusal) -> HttpResponse:
    """JSON for the API, a notification for htmx, and a page for a plain form."""
    message = refusal.explain()
    if request.path_info.startswith(JSON_ROUTES):
        return JsonResponse({"error": message}, status=refusal.status)
    if request.htmx:
        return with_notification(
            reswap(HttpResponse(message, "text/plain; charset=utf-8", refusal.status), "none"), message, "bad"
        )
    return render(request, "hosting/refused.html", {"message": message}, status=refusal.status)
