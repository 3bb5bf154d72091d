"""The Content Security Policy of every page, and the CSRF protection of the control API."""

from collections.abc import Callable
from functools import wraps

from django.conf import settings
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.middleware.csrf import CsrfViewMiddleware
from django.utils.cache import patch_vary_headers
from django.views.decorators.csrf import csrf_exempt
from django_htmx.middleware import HtmxDetails

from core.web.common.access.visitor import Visitor

ViewFunction = Callable[..., HttpResponse]


class HtmxHttpRequest(HttpRequest):
    """A request as the middleware hands it to a view."""

    htmx: HtmxDetails
    visitor: Visitor


POLICY = "; ".join(
    (
        "default-src 'none'",
        "script-src 'self'",
        "style-src 'self'",
        "img-src 'self' data:",
        "font-src 'self'",
        " ".join(["connect-src 'self'", *sorted(set(settings.FETCH.values()))]),
        "frame-src 'self'",
        "form-action 'self'",
        "base-uri 'none'",
        "frame-ancestors 'none'",
    )
)

NO_FORM = ("application/json", "application/gzip")
"""What no form of another site can send."""
NOT_JSON = "send a JSON object with Content-Type: application/json"
OTHER_SITE = "cross-site requests are not allowed"
FROM_COOKIE = "from-cookie"  # static/js/commands.js sends it


BESIDE = POLICY.replace("frame-ancestors 'none'", "frame-ancestors 'self'")
"""For a dashboard that one of our pages shows in a frame."""
SANDBOX = "sandbox; default-src 'none'; style-src 'unsafe-inline'; img-src data:; frame-ancestors 'self'"
"""For a page that a simulated server has sent."""


def framed(response: HttpResponse, policy: str) -> HttpResponse:
    """Let our own pages show the response in a frame."""
    response.headers["Content-Security-Policy"] = policy
    response.headers["X-Frame-Options"] = "SAMEORIGIN"
    return response


def embeddable(response: HttpResponse) -> HttpResponse:
    """Let the sites in `CLUSTER_VIZ_EMBED_ORIGINS` show the response in an iframe. Use it only for read-only pages."""
    origins = " ".join(map(str, settings.PUBLIC.embed_origins)) or "'none'"
    response.headers["Content-Security-Policy"] = POLICY.replace("frame-ancestors 'none'", f"frame-ancestors {origins}")
    response.xframe_options_exempt = True  # that header cannot name an origin
    return response


def content_security_policy(
    get_response: Callable[[HttpRequest], HttpResponse],
) -> Callable[[HttpRequest], HttpResponse]:
    """Middleware: nothing inline, nothing from elsewhere. It works offline, so it can be strict.

    And what htmx was answered is no page: whoever went back to one that renews itself found the renewed part alone.
    """

    def middleware(request: HttpRequest) -> HttpResponse:
        response = get_response(request)
        response.headers.setdefault("Content-Security-Policy", POLICY)
        response.headers.setdefault("Referrer-Policy", "same-origin")
        patch_vary_headers(response, ["HX-Request"])
        return response

    return middleware


def csrf_token_for_scripts(
    get_response: Callable[[HttpRequest], HttpResponse],
) -> Callable[[HttpRequest], HttpResponse]:
    """Middleware: replace `FROM_COOKIE` in the header X-CSRFToken with the CSRF cookie, which scripts cannot read.

    The header itself is the proof: a page of another origin needs a CORS preflight to send it, and this server allows none.
    """

    def middleware(request: HttpRequest) -> HttpResponse:
        if request.META.get(settings.CSRF_HEADER_NAME) == FROM_COOKIE:
            request.META[settings.CSRF_HEADER_NAME] = request.COOKIES.get(settings.CSRF_COOKIE_NAME, "")
        return get_response(request)

    return middleware


class _Csrf(CsrfViewMiddleware):
    def _reject(self, request: HttpRequest, reason: str) -> HttpResponse:
        return JsonResponse({"error": f"CSRF: {reason}"}, status=403)


def guarded(view: ViewFunction) -> ViewFunction:
    """For the control API. A command from a browser (it has cookies, or names its origin) needs the CSRF token;
    one from a tool needs none, but must be JSON, which no form of another site can send."""

    @wraps(view)
    def checked(request: HttpRequest, *args: object, **kwargs: object) -> HttpResponse:
        if request.method in ("GET", "HEAD", "OPTIONS"):
            return view(request, *args, **kwargs)
        if request.headers.get("Sec-Fetch-Site", "none") not in ("none", "same-origin"):
            return JsonResponse({"error": OTHER_SITE}, status=403)
        if request.method == "POST" and request.content_type not in NO_FORM:
            return JsonResponse({"error": NOT_JSON}, status=415)
        if request.COOKIES:
            csrf = _Csrf(view)
            csrf.process_request(request)
            refused = csrf.process_view(request, view, (), {})
            if refused is not None:
                return refused
        return view(request, *args, **kwargs)

    return csrf_exempt(checked)
