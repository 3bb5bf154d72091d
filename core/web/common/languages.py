"""Selects the language of a response: the current or remembered `?lang=`, then the browser's, then English."""

import re
from collections.abc import Awaitable, Callable, MutableMapping
from io import BytesIO
from typing import Any

from django.conf import settings
from django.core.handlers.asgi import ASGIRequest
from django.http import HttpRequest, HttpResponse
from django.utils import translation
from django.utils.cache import patch_vary_headers

from core.lib import language

Application = Callable[[MutableMapping[str, Any], Any, Any], Awaitable[None]]
ASKED = "lang"
REMEMBERED = 365 * 24 * 3600  # seconds
EMBEDDED = re.compile(r"/embed/[^/]+/[^/]+/([^/]+)/")  # an iframe has no cookies, so its path names the language


def wanted(request: HttpRequest) -> str:
    """Return the request's language, one of `core.lib.language.LANGUAGES`."""
    embedded = EMBEDDED.match(request.path_info)
    asked = embedded[1] if embedded else request.GET.get(ASKED, "")
    return asked if asked in language.LANGUAGES else translation.get_language_from_request(request).lower()


def interpreter(get_response: Callable[[HttpRequest], HttpResponse]) -> Callable[[HttpRequest], HttpResponse]:
    """Middleware: activate the request's language for code and templates, and remember `?lang=` in a cookie."""

    def middleware(request: HttpRequest) -> HttpResponse:
        code = wanted(request)
        with language.speaking(code), translation.override(code):
            response = get_response(request)
        if request.GET.get(ASKED) == code:
            response.set_cookie(
                settings.LANGUAGE_COOKIE_NAME,
                code,
                max_age=REMEMBERED,
                httponly=True,
                samesite="Lax",
                secure=request.is_secure(),
            )
        response.headers.setdefault("Content-Language", code)
        patch_vary_headers(response, ["Accept-Language", "Cookie"])
        return response

    return middleware


def interpreted(sockets: Application) -> Application:
    """Activate the handshake's language for as long as a WebSocket is open."""

    async def application(scope: MutableMapping[str, Any], receive: Any, send: Any) -> None:
        with language.speaking(wanted(ASGIRequest({**scope, "method": "GET"}, BytesIO()))):
            await sockets(scope, receive, send)

    return application
