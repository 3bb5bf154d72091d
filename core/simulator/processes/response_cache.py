"""Keeps the public, immutable responses of the dashboard, as a caching proxy would.

A page loads more than a hundred static files, and starting an ASGI application for one costs as much as sending it.
"""

from collections.abc import Sequence
from typing import Any, NamedTuple

ENTRIES_MAX = 4096  # the bodies are shared with the application's own cache

Key = tuple[bytes, int]


class CachedResponse(NamedTuple):
    """A complete response with the status 200."""

    headers: Sequence[tuple[bytes, bytes]]
    body: bytes


class ResponseCache:
    """Responses by `request_key`. When it is full, the oldest entry is dropped."""

    def __init__(self) -> None:
        self._responses: dict[Key, CachedResponse] = {}

    def get(self, key: Key) -> CachedResponse | None:
        """Return the response to an equal request."""
        return self._responses.get(key)

    def offer(self, key: Key, start: dict[str, Any], body: dict[str, Any]) -> None:
        """Keep the response in two ASGI messages, if it is complete, never changes, and is the same for every user."""
        headers = {name.lower(): value for name, value in start.get("headers", ())}
        is_immutable = {b"public", b"immutable"} <= set(headers.get(b"cache-control", b"").split(b", "))
        is_shared = headers.get(b"vary") == b"Accept-Encoding" and b"set-cookie" not in headers
        if start["status"] != 200 or body.get("more_body") or not is_immutable or not is_shared:
            return
        if len(self._responses) >= ENTRIES_MAX:
            del self._responses[next(iter(self._responses))]
        self._responses[key] = CachedResponse(start["headers"], body.get("body", b""))


def request_key(request: Any) -> Key:
    """Return the key of a Twisted request. The names of its headers count, because they can reveal a proxy."""
    headers = dict(request.requestHeaders.getAllRawHeaders())
    variant = (request.method, request.uri, request.clientproto, *headers, *headers.get(b"Accept-Encoding", ()))
    return request.path, hash(variant)
