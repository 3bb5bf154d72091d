"""The dashboard's own origin: in the addresses that it hands out, and as the only origin that may open a WebSocket."""

from collections.abc import MutableMapping
from ipaddress import ip_address
from typing import Any

from django.conf import settings
from django.http import HttpRequest
from django.http.request import split_domain_port, validate_host

from core.lib.instance.public import parse_origin
from core.web.common.languages import Application

OTHER_ORIGIN = "Only pages of this server may open this WebSocket: the Origin header must match the Host header."


def absolute_url(request: HttpRequest, path: str) -> str:
    """The address of `path` for other people: at the public URL, or else at the host that this request named."""
    return f"{settings.PUBLIC.origin or f'{request.scheme}://{request.get_host()}'}{path}"


def remote_host(request: HttpRequest) -> str:
    """Return the host name under which a browser on another machine reaches this server. Empty for a local browser.

    A reverse proxy also connects from this machine, but its requests name another host.
    """
    if not settings.IS_SHARED:
        return ""
    if settings.PUBLIC.origin is not None:
        return str(settings.PUBLIC.origin.host)
    host, _ = split_domain_port(request.get_host())
    is_own_name = host == "localhost" or is_loopback(host.strip("[]"))
    return "" if is_own_name and is_loopback(request.META.get("REMOTE_ADDR", "")) else host


def is_loopback(address: str) -> bool:
    """Return whether `address` is a loopback address."""
    try:
        return ip_address(address).is_loopback
    except ValueError:
        return False


def same_origin_only(sockets: Application) -> Application:
    """ASGI middleware. A browser sends our cookies with a WebSocket handshake whichever page starts it."""

    async def application(scope: MutableMapping[str, Any], receive: Any, send: Any) -> None:
        if _is_same_origin(scope):
            await sockets(scope, receive, send)
        else:
            await receive()  # websocket.connect
            await send({"type": "websocket.close", "reason": OTHER_ORIGIN})

    return application


def _is_same_origin(scope: MutableMapping[str, Any]) -> bool:
    """Ports count: another program on this machine is another origin. ALLOWED_HOSTS guards against DNS rebinding."""
    headers = dict(scope["headers"])
    host = headers.get(b"host", b"").decode("latin-1")
    try:
        origin = parse_origin(headers.get(b"origin", b"").decode("latin-1"))
        target = parse_origin(f"{'https' if scope.get('scheme') == 'wss' else origin.scheme}://{host}")
    except ValueError:
        return False
    is_allowed_host = validate_host(split_domain_port(host)[0], settings.ALLOWED_HOSTS)
    return is_allowed_host and (origin == target or str(origin) in settings.CSRF_TRUSTED_ORIGINS)
