"""Requests to the endpoints of a registered provider. They follow no redirect, so they reach no other host."""

from collections.abc import Mapping
from http.client import HTTPException
from typing import Any
from urllib.error import HTTPError
from urllib.parse import urlsplit
from urllib.request import HTTPRedirectHandler, Request, build_opener

import orjson

from cluster_viz.public import parse_origin

TIMEOUT = 10  # wall seconds
RESPONSE_MAX = 1 << 20
ERROR_MAX = 200
LOOPBACK = ("localhost", "127.0.0.1", "[::1]")


class EndpointError(Exception):
    """A request has failed. `status` is 0 if there was no response."""

    def __init__(self, message: str, status: int = 0) -> None:
        super().__init__("".join(filter(str.isprintable, message))[:ERROR_MAX])
        self.status = status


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
            raise EndpointError(f"{urlsplit(url).netloc}: {error.code} {error.reason}", error.code) from None
    except (OSError, HTTPException, ValueError) as error:
        raise EndpointError(f"{urlsplit(url).netloc}: {getattr(error, 'reason', error)}") from None


def fetch_json(url: str, body: bytes | None = None, headers: Mapping[str, str] | None = None) -> dict[str, Any]:
    """Like `send`, for an endpoint that returns a JSON object."""
    try:
        found = orjson.loads(send(url, body, headers))
    except orjson.JSONDecodeError:
        found = None
    if not isinstance(found, dict):
        raise EndpointError(f"{url}: the response is not a JSON object")
    return found
