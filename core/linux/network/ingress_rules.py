"""What the annotations of an Ingress do to a request whose path has matched: limits, redirects, CORS and canaries."""

import hashlib
import random
import re
from collections.abc import Callable, Mapping

from core.lib.kube import ingress_annotations
from core.lib.kube.ingress_annotations import FALSE, GLOBAL, TRUE, is_valid, parse_size
from core.lib.kube.objects import Obj
from core.linux.kernel.encoding import from_text
from core.linux.programs.http import Headers, Request

Settings = Mapping[str, str]

DEFAULTS = {
    "proxy-body-size": "1m",
    "permanent-redirect-code": "301",
    "session-cookie-name": "INGRESSCOOKIE",
    "cors-allow-origin": "*",
    "cors-allow-methods": "GET, PUT, POST, DELETE, PATCH, OPTIONS",
    "cors-allow-headers": (
        "DNT,Keep-Alive,User-Agent,X-Requested-With,If-Modified-Since,Cache-Control,Content-Type,Range,Authorization"
    ),
    "cors-max-age": "1728000",
}
CORS_HEADERS = ("Allow-Methods", "Allow-Headers", "Expose-Headers", "Max-Age")
DECISIONS = {"always": True, "never": False}
VARIABLE, VARIABLES_MAX = re.compile(r"\$(\w+)"), 8


def settings_of(ingress: Obj, config: Settings) -> Settings:
    """Return the valid annotations as byte strings, over the defaults and the controller's ConfigMap."""
    chosen = [*_defaults_in(config).items(), *ingress_annotations.given(ingress).items()]
    return DEFAULTS | {name: from_text(value) for name, value in chosen if is_valid(name, value)}


def invalid_range(config: Settings) -> str:
    """Return the key of a malformed source range in the controller's ConfigMap, or an empty string."""
    invalid = (name for name, value in _defaults_in(config).items() if not is_valid(name, value))
    return next((name for name in invalid if name.endswith("-source-range")), "")


def _defaults_in(config: Settings) -> Settings:
    return {name: value for name in GLOBAL if (value := config.get(name, "").strip(", \n"))}


def is_too_large(settings: Settings, size: int) -> bool:
    """Return whether a body exceeds `proxy-body-size`. Zero is no limit."""
    return 0 < parse_size(settings["proxy-body-size"]) < size


def expand(text: str, variables: Mapping[str, str]) -> str:
    """Replace nginx's variables, such as `$host`."""
    return VARIABLE.sub(lambda found: variables.get(found[1], found[0]), text, count=VARIABLES_MAX)


def redirect_of(settings: Settings, path: str) -> tuple[int, str] | None:
    """Return the status and the location of a redirect. The location can have variables."""
    if "app-root" in settings and path == "/":
        return 302, f"$scheme://$http_host{settings['app-root']}"
    if "temporal-redirect" in settings:
        return 302, settings["temporal-redirect"]
    if "permanent-redirect" in settings:
        return int(settings["permanent-redirect-code"]), settings["permanent-redirect"]
    return None


def cors_headers(settings: Settings, request: Request) -> Headers:
    """Return the response headers for an allowed origin."""
    if settings.get("enable-cors") not in TRUE:
        return ()
    allowed = [each.strip() for each in settings["cors-allow-origin"].split(",")]
    origin = "*" if "*" in allowed else request.header("Origin")
    wildcard = f"{origin.partition('://')[0]}://*.{origin.partition('.')[2]}"
    if origin not in allowed and wildcard not in allowed:
        return ()
    credentials = "" if settings.get("cors-allow-credentials") in FALSE else "true"
    values = {"Allow-Origin": origin, "Allow-Credentials": credentials}
    values |= {name: settings.get(f"cors-{name.lower()}", "") for name in CORS_HEADERS}
    return [(f"Access-Control-{name}", value) for name, value in values.items() if value]


def prefers_canary(canary: Settings, request: Request, draw: random.Random, search: Callable[[str, str], bool]) -> bool:
    """Decide by the header, then by the cookie, and then by the weight. `search` finds a pattern in a text."""
    if header := request.header(canary.get("canary-by-header", "")):
        value, pattern = canary.get("canary-by-header-value"), canary.get("canary-by-header-pattern")
        if header == value or (not value and pattern and search(pattern, header)):
            return True
        if not (value or pattern) and header in DECISIONS:
            return DECISIONS[header]
    if (cookie := cookie_of(request, canary.get("canary-by-cookie", ""))) in DECISIONS:
        return DECISIONS[cookie]
    return draw.random() < int(canary.get("canary-weight", 0)) / max(int(canary.get("canary-weight-total", 0)), 100)


def cookie_of(request: Request, name: str) -> str:
    """Return the value of a cookie, or an empty string."""
    cookies = (each.strip().partition("=") for each in request.header("Cookie").split(";"))
    return next((value for each, _, value in cookies if name and each == name), "")


def session_of(settings: Settings, request: Request) -> str:
    """Return the request's `session_key`, if the Ingress has cookie affinity."""
    return cookie_of(request, settings["session-cookie-name"]) if "affinity" in settings else ""


def session_key(address: str) -> str:
    """Return the value of the cookie that leads to an endpoint."""
    return hashlib.sha256(address.encode()).hexdigest()[:32]


def session_headers(settings: Settings, request: Request, address: str) -> Headers:
    """Return the cookie for a client that is not yet bound to this endpoint."""
    if "affinity" not in settings or session_of(settings, request) == session_key(address):
        return ()
    age = f"; Max-Age={settings['session-cookie-max-age']}" if "session-cookie-max-age" in settings else ""
    return [("Set-Cookie", f"{settings['session-cookie-name']}={session_key(address)}{age}; Path=/; HttpOnly")]
