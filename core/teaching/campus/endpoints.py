"""Requests to the endpoints of a registered provider. They follow no redirect, so they reach no other host."""

from collections.abc import Mapping
from http import HTTPStatus
from http.client import HTTPException
from typing import Any
from urllib.error import HTTPError
from urllib.parse import urlsplit
from urllib.request import HTTPRedirectHandler, Request, build_opener

import orjson
from django.utils.http import parse_http_date_safe

from core.lib.instance.public import parse_origin
from core.simulator.engine.clock import WallClock

TIMEOUT = 10  # wall seconds
RESPONSE_MAX = 1 << 20
ERROR_MAX = 500
PAUSE_DEFAULT, PAUSE_MAX = 60, 3600  # wall seconds after a rate limit
REASON_KEYS = ("errors", "error", "error_description", "message", "reason")  # of OAuth, Canvas and Moodle
LOOPBACK = ("localhost", "127.0.0.1", "[::1]")


class EndpointError(Exception):
    """A request has failed. `status` is 0 if there was no response, and `pause` is the wait that the server asks for."""

    def __init__(self, message: str, status: int = 0, pause: float = 0) -> None:
        super().__init__("".join(filter(str.isprintable, message))[:ERROR_MAX])
        self.status = status
        self.pause = pause


class _NoRedirects(HTTPRedirectHandler):
    def redirect_request(self, *args: Any, **kwargs: Any) -> None:
        return None


def origin_of(url: str) -> str:
    """Return the origin of an HTTPS URL. Plain HTTP is allowed only on this machine. Raises ValueError."""
    parts = urlsplit(url)
    origin = parse_origin(f"{parts.scheme}://{parts.netloc}")
    if origin.scheme != "https" and origin.host not in LOOPBACK:
        raise ValueError(f"{url} must use HTTPS")
    return str(origin)


def send(url: str, body: bytes | None = None, headers: Mapping[str, str] | None = None) -> bytes:
    """Send a GET, or a POST with a body, and return the response's body. Raises EndpointError."""
    try:
        request = Request(url, body, {"Accept": "application/json", "User-Agent": "cluster-viz", **(headers or {})})
        with build_opener(_NoRedirects).open(request, timeout=TIMEOUT) as response:
            return bytes(response.read(RESPONSE_MAX))
    except HTTPError as error:
        with error:
            parts = [_request_line(url, body), f"{error.code} {error.reason}", *_reasons(error)]
            raise EndpointError(": ".join(parts), error.code, _pause(error)) from None
    except (OSError, HTTPException, ValueError) as error:
        raise EndpointError(f"{_request_line(url, body)}: {getattr(error, 'reason', error)}") from None


def fetch_json(url: str, body: bytes | None = None, headers: Mapping[str, str] | None = None) -> dict[str, Any]:
    """Like `send`, for an endpoint that returns a JSON object."""
    try:
        found = orjson.loads(send(url, body, headers))
    except orjson.JSONDecodeError:
        found = None
    if not isinstance(found, dict):
        raise EndpointError(f"{_request_line(url, body)}: the response is not a JSON object", HTTPStatus.OK)
    return found


def _request_line(url: str, body: bytes | None) -> str:
    return f"{'GET' if body is None else 'POST'} {url.partition('?')[0]}"


def _reasons(error: HTTPError) -> list[str]:
    try:
        return _messages_in(orjson.loads(error.read(RESPONSE_MAX)))
    except OSError, HTTPException, ValueError, RecursionError:
        return []


def _messages_in(value: Any) -> list[str]:
    if isinstance(value, dict):
        value = [value.get(key) for key in REASON_KEYS]
    if isinstance(value, list):
        return [message for each in value for message in _messages_in(each)]
    return [value] if isinstance(value, str) else []


def _pause(error: HTTPError) -> float:
    """`Retry-After` holds either seconds or a date."""
    header = error.headers.get("Retry-After", "").strip()
    if header.isdecimal():
        seconds = float(header)
    elif date := parse_http_date_safe(header):
        seconds = date - WallClock().wall()
    else:
        return PAUSE_DEFAULT if error.code == HTTPStatus.TOO_MANY_REQUESTS else 0
    return min(max(seconds, 1), PAUSE_MAX)
