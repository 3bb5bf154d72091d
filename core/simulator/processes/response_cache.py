"""Keeps the public, immutable responses of the dashboard, as a caching proxy would.

A page loads more than a hundred static files, and building a request object for one costs more than sending it. The cache
therefore maps the bytes of a request to those of its response.
"""

import re
from typing import Any, NamedTuple

ENTRIES_MAX = 4096  # the bodies are shared with the application's own cache
WHOLE_GET = re.compile(rb"GET ([^\s?]+)(?:\?\S*)? HTTP/1\.[01]\r\n(?:[\w-]+:[\t -~]*\r\n)*\r\n")
VARIANT = re.compile(rb"\n(?:accept-encoding:.*|connection:.*|[\w-]+)", re.IGNORECASE)
UNCACHED_HEADERS = (b"content-length", b"transfer-encoding", b"upgrade", b"expect")  # of a request

Key = tuple[bytes, int]


class CachedResponse(NamedTuple):
    """A complete response with the status 200. Unless it `is_persistent`, it ends the connection."""

    head: bytes
    body: bytes
    is_persistent: bool


class ResponseCache:
    """Responses by `request_key`. When it is full, the oldest entry is dropped."""

    def __init__(self) -> None:
        self._responses: dict[Key, CachedResponse] = {}

    def get(self, key: Key) -> CachedResponse | None:
        """Return the response to an equal request."""
        return self._responses.get(key)

    def offer(self, key: Key, request: Any, body: bytes) -> None:
        """Keep the response to a Twisted request, if `body` is all of it, never changes, and is the same for every user."""
        headers = {name: b", ".join(values) for name, values in request.responseHeaders.getAllRawHeaders()}
        is_immutable = {b"public", b"immutable"} <= set(headers.get(b"Cache-Control", b"").split(b", "))
        is_shared = headers.get(b"Vary") == b"Accept-Encoding" and b"Set-Cookie" not in headers
        is_whole = request.code == 200 and headers.get(b"Content-Length") == b"%d" % len(body)
        is_plain = not any(map(request.requestHeaders.hasHeader, UNCACHED_HEADERS))
        if not (is_immutable and is_shared and is_whole and is_plain):
            return
        if len(self._responses) >= ENTRIES_MAX:
            del self._responses[next(iter(self._responses))]
        lines = [request.clientproto + b" 200 OK", *map(b": ".join, headers.items())]
        self._responses[key] = CachedResponse(b"\r\n".join(lines) + b"\r\n\r\n", body, request.channel.persistent)


def request_key(request: bytes) -> Key | None:
    """Return None unless the bytes are exactly one GET. The names of its headers count, because they can reveal a proxy."""
    found = WHOLE_GET.fullmatch(request)
    return (found[1], hash((request.partition(b"\r")[0], *VARIANT.findall(request)))) if found else None
