"""Requests that reach the dashboard through a reverse proxy.

An instance that is not shared may require no login, and trusts no proxy, so it refuses them. With a public URL, the
request's scheme, host and client address are corrected here, once, and the code behind reads them as usual.

The Kubernetes API port is exempt: it always requires credentials, and `kubectl proxy` adds X-Forwarded-For.
"""

import json
import logging
from functools import cache
from ipaddress import IPv4Address, IPv6Address, ip_address

from django.conf import settings
from django.http.request import split_domain_port

from core.lib.kube.origins import Origin
from core.web.dashboard.socket_guard import Application, Receive, Scope, Send

FORWARDING_PREFIXES = (b"x-forwarded", b"x-original-", b"x-envoy-", b"tailscale-")
FORWARDING_HEADERS = frozenset(
    (
        b"forwarded",
        b"forwarded-for",
        b"via",
        b"x-real-ip",
        b"x-client-ip",
        b"x-cluster-client-ip",
        b"true-client-ip",
        b"cf-connecting-ip",
        b"fastly-client-ip",
        b"fly-client-ip",
    )
)
LOCAL_NAMES = ("127.0.0.1", "localhost", "[::1]")
SOCKET_SCHEMES = {"http": "ws", "https": "wss"}
NOT_SHARED = (
    "This request was forwarded by a proxy, but cluster-viz is not set up to be shared. "
    "To host it, create a login with the instructor command and restart it with --public-url (see docs/deployment.md)."
)

logger = logging.getLogger(__name__)


def behind_proxy(application: Application) -> Application:
    """ASGI middleware for the dashboard's pages, static files and WebSockets."""

    async def middleware(scope: Scope, receive: Receive, send: Send) -> None:
        if settings.PUBLIC.origin is not None:
            scope = _as_public(scope, settings.PUBLIC.origin)
        elif settings.IS_SHARED:
            scope = _with_scheme_of_origin(scope)
        elif is_forwarded(scope):
            await _refuse(scope, receive, send)
            return
        await application(scope, receive, send)

    return middleware


def is_forwarded(scope: Scope) -> bool:
    """Whether a proxy left its mark on the request.

    A bare `proxy_pass` of nginx adds no header, but it speaks HTTP/1.0 with `Connection: close`, which no browser does.
    """
    headers = scope.get("headers", ())
    if scope.get("http_version") == "1.0" and (b"connection", b"close") in headers:
        return True
    return any(name in FORWARDING_HEADERS or name.startswith(FORWARDING_PREFIXES) for name, _ in headers)


def _as_public(scope: Scope, public: Origin) -> Scope:
    """The request as the browser sent it to the public URL, whichever Host header the proxy passed on."""
    host = _header(scope, b"host").lower()
    is_proxied = is_forwarded(scope) and _is_trusted(scope)
    name, _ = split_domain_port(host)
    own_names = (public.host, *LOCAL_NAMES, settings.HOST, (scope.get("server") or ("",))[0])
    if host == public.authority or (is_proxied and name in own_names):
        headers = [header for header in scope["headers"] if header[0] != b"host"]
        scope = {**_with_scheme(scope, public.scheme), "headers": [*headers, (b"host", public.authority.encode())]}
    else:
        scope = _with_scheme_of_origin(scope)
    # The proxy appends its own peer. The entries before it are whatever the client claimed.
    if is_proxied and (client := _address(_header(scope, b"x-forwarded-for").rpartition(",")[2])):
        scope = {**scope, "client": (str(client), 0)}
    return scope


def _with_scheme_of_origin(scope: Scope) -> Scope:
    """A name in CLUSTER_VIZ_HOSTS may be served over TLS on any port; only the Origin header shows that it is."""
    host = _header(scope, b"host")
    if split_domain_port(host)[0] in settings.PUBLIC.hosts and _header(scope, b"origin") == f"https://{host}":
        return _with_scheme(scope, "https")
    return scope


def _with_scheme(scope: Scope, scheme: str) -> Scope:
    return {**scope, "scheme": SOCKET_SCHEMES[scheme] if scope["type"] == "websocket" else scheme}


def _is_trusted(scope: Scope) -> bool:
    """Whether the connection comes from this machine or from a proxy in CLUSTER_VIZ_PROXIES."""
    peer, own = (_address((scope.get(end) or ("",))[0]) for end in ("client", "server"))
    if peer is None:
        return False
    return peer.is_loopback or peer == own or any(peer in network for network in settings.PUBLIC.proxies)


def _address(text: str) -> IPv4Address | IPv6Address | None:
    """An IP address, with or without a port; None for any other text."""
    text = text.strip()
    for candidate in (text, split_domain_port(text)[0].strip("[]")):
        try:
            address = ip_address(candidate)
        except ValueError:
            continue
        return getattr(address, "ipv4_mapped", None) or address
    return None


def _header(scope: Scope, wanted: bytes) -> str:
    return b",".join(value for name, value in scope.get("headers", ()) if name == wanted).decode("latin-1")


async def _refuse(scope: Scope, receive: Receive, send: Send) -> None:
    """Respond with 403. The text is for the operator, and no page could load its style sheets."""
    _warn_once()
    if scope["type"] == "websocket":
        await receive()  # websocket.connect
        await send({"type": "websocket.close", "reason": NOT_SHARED})
        return
    if scope["path"].startswith("/api/"):
        content_type, body = b"application/json", json.dumps({"error": NOT_SHARED}).encode()
    else:
        content_type, body = b"text/plain; charset=utf-8", f"{NOT_SHARED}\n".encode()
    headers = [(b"content-type", content_type), (b"content-length", b"%d" % len(body)), (b"cache-control", b"no-store")]
    await send({"type": "http.response.start", "status": 403, "headers": headers})
    await send({"type": "http.response.body", "body": body})


@cache
def _warn_once() -> None:
    logger.warning("refusing requests that a proxy forwards, because this instance was started without --public-url")
