"""Which language somebody is answered in: the one asked for by `?lang=de`, now or before, else the browser's, else English.

Templates have `{% translate %}` and `{% blocktranslate %}` without loading them, and the filters here.
"""

from collections.abc import Awaitable, Callable, MutableMapping
from io import BytesIO
from typing import Any

from django import template
from django.conf import settings
from django.core.handlers.asgi import ASGIRequest
from django.http import HttpRequest, HttpResponse
from django.template.defaultfilters import stringfilter
from django.utils import translation
from django.utils.cache import patch_vary_headers

from core import language
from core.journal.terms import term

Application = Callable[[MutableMapping[str, Any], Any, Any], Awaitable[None]]
ASKED = "lang"
REMEMBERED = 365 * 24 * 3600  # seconds

register = template.Library()
register.filter("tr", stringfilter(language.tr))
register.filter("retold", stringfilter(language.retold))
register.filter("decimal", stringfilter(language.decimal))
register.filter("term", stringfilter(term))
register.simple_tag(language.language, name="spoken_language")


@register.simple_tag
def other_languages() -> dict[str, str]:
    """Those that one can change to: code → its own name."""
    return {code: name for code, name in language.LANGUAGES.items() if code != language.language()}


def wanted(request: HttpRequest) -> str:
    """One of `core.language.LANGUAGES`."""
    asked = request.GET.get(ASKED, "")
    return asked if asked in language.LANGUAGES else translation.get_language_from_request(request).lower()


def interpreter(get_response: Callable[[HttpRequest], HttpResponse]) -> Callable[[HttpRequest], HttpResponse]:
    """Middleware: code and templates speak the language that is wanted, and a browser remembers what was asked for."""

    def middleware(request: HttpRequest) -> HttpResponse:
        code = wanted(request)
        with language.speaking(code), translation.override(code):
            response = get_response(request)
        if request.GET.get(ASKED) == code:
            response.set_cookie(
                settings.LANGUAGE_COOKIE_NAME, code, max_age=REMEMBERED, samesite="Lax", secure=request.is_secure()
            )
        response.headers.setdefault("Content-Language", code)
        patch_vary_headers(response, ["Accept-Language", "Cookie"])
        return response

    return middleware


def interpreted(sockets: Application) -> Application:
    """The same for WebSockets, for as long as one is open."""

    async def application(scope: MutableMapping[str, Any], receive: Any, send: Any) -> None:
        with language.speaking(wanted(ASGIRequest({**scope, "method": "GET"}, BytesIO()))):
            await sockets(scope, receive, send)

    return application
