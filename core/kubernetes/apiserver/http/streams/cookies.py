"""Removes the dashboard's cookies from the HTTP messages on a forwarded port.

Cookies ignore ports. A browser that has the dashboard on 127.0.0.1 sends its session to a port that kubectl forwards
there, and lets the Pod's response replace it. An application's own cookies, bodies and other protocols pass unchanged.
"""

import re

from core.lib.kube.errors import BadRequest

LINE_MAX = 64 << 10
DASHBOARD_COOKIE = re.compile(
    rb"[\s=]*(?:(?:sessionid|csrftoken|messages|django_language|campus_login|campus_state_[^=]*)\s*="
    rb"|key\s*=\s*[-\w]{24}\s*(?:;|$))"  # applications use this name too, so the value must look like a link's key
)
REQUEST_LINE_END = re.compile(rb" HTTP/1\.[01]\r?\n$")
INTERIM_STATUS = re.compile(rb"HTTP/\S+\s+1(?!01)\d\d")
KEPT_OF_FIRST_LINE = 32
TOO_LONG = f"cluster-viz: an HTTP header on a forwarded port can have {LINE_MAX} bytes; delete the host's cookies"


class _Head:
    """The start line and the headers of one message. It holds back only an incomplete header."""

    def __init__(self) -> None:
        self.start = b""
        self.pending = b""
        self.is_started = False

    def take_line(self, piece: bytes) -> bytes | None:
        """Add a piece of a header, and return the line once it is complete. Raises BadRequest."""
        self.pending += piece
        if len(self.pending) > LINE_MAX:
            raise BadRequest(TOO_LONG)
        if not piece.endswith(b"\n"):
            return None
        line, self.pending = self.pending, b""
        return line


class CookieFilter:
    """Filters both directions of one connection. The methods raise BadRequest.

    A response is expected after each request line. Its own length is not trusted, because the Pod chooses it.
    """

    def __init__(self) -> None:
        self._request = _Head()
        self._response: _Head | None = None
        self._is_http: bool | None = None
        self._body_size = self._body_left = 0

    def to_pod(self, data: bytes) -> bytes:
        """Return what the Pod gets of the client's data."""
        passed, at = [], 0
        while at < len(data) and self._is_http is not False:
            if self._body_left:
                piece = data[at : at + self._body_left]
                self._body_left -= len(piece)
                passed.append(piece)
            else:
                piece = _next_line(data, at)
                passed.append(self._request_header(piece) if self._request.is_started else self._request_line(piece))
            at += len(piece)
        return b"".join([*passed, data[at:]])

    def to_client(self, data: bytes) -> bytes:
        """Return what the client gets of the Pod's data."""
        passed, at = [], 0
        while at < len(data) and self._response is not None:
            piece = _next_line(data, at)
            passed.append(self._response_line(self._response, piece))
            at += len(piece)
        return b"".join([*passed, data[at:]])

    def rest_to_client(self) -> bytes:
        """Return the incomplete line with which the Pod has ended."""
        return _without_set_cookie(self._response.pending) if self._response else b""

    def _request_line(self, piece: bytes) -> bytes:
        head = self._request
        head.start = (head.start + piece)[-KEPT_OF_FIRST_LINE:]
        if REQUEST_LINE_END.search(head.start):
            head.is_started = self._is_http = True
            self._response, self._body_size = self._response or _Head(), 0
        elif piece.endswith(b"\n") and self._is_http is None:
            self._is_http = False
        return piece

    def _request_header(self, piece: bytes) -> bytes:
        if (line := self._request.take_line(piece)) is None:
            return b""
        name, _, value = line.partition(b":")
        if not line.strip():
            self._request, self._body_left = _Head(), self._body_size
        elif name.lower() == b"content-length" and re.fullmatch(rb"\d{1,18}", value.strip()):
            self._body_size = int(value)
        elif name.lower() == b"cookie":
            own = [cookie for cookie in value.strip().split(b";") if not DASHBOARD_COOKIE.match(cookie)]
            return b"%s: %s\r\n" % (name, b";".join(own).strip()) if own else b""
        return line

    def _response_line(self, head: _Head, piece: bytes) -> bytes:
        if not head.is_started:
            head.start = (head.start + piece).lstrip()[:KEPT_OF_FIRST_LINE]
            head.is_started = bool(head.start) and piece.endswith(b"\n")
            return piece
        if (line := head.take_line(piece)) is None:
            return b""
        if line in (b"\n", b"\r\n"):
            self._response = _Head() if INTERIM_STATUS.search(head.start) else None
        return _without_set_cookie(line)


def _next_line(data: bytes, at: int) -> bytes:
    return data[at : data.find(b"\n", at) + 1 or None]


def _without_set_cookie(line: bytes) -> bytes:
    """Return nothing for a header that would set or delete a cookie of the dashboard."""
    name, _, value = line.partition(b":")
    name = name.strip().lower()
    is_harmful = name == b"clear-site-data" or (name == b"set-cookie" and DASHBOARD_COOKIE.match(value))
    return b"" if is_harmful else line
