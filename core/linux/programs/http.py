"""HTTP/1.1 messages for the clients and servers in containers. All text is byte strings.

The `parse_` functions are pure, and the `read_` functions feed them from a descriptor.
"""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import partial
from http import HTTPStatus
from typing import Any, NamedTuple
from urllib.parse import parse_qsl, unquote

from core.lib.kube.server_reasons import ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.limits import BYTES_PER_UNIT, STRING_MAX

Headers = Sequence[tuple[str, str]]

HEAD_MAX, HEADERS_MAX, CHUNKS_MAX, READS_MAX = 32 << 10, 200, 4096, 512
REASONS = {status.value: status.phrase for status in HTTPStatus} | {
    413: "Request Entity Too Large",  # Python 3.13 renamed these four
    414: "Request-URI Too Long",
    416: "Requested Range Not Satisfiable",
    422: "Unprocessable Entity",
}
END_OF_HEAD = re.compile(r"\n\r?\n")
REQUEST_LINE = re.compile(r"([A-Z_-]+) +([^ ]+) +(HTTP/1\.[01])")
STATUS_LINE = re.compile(r"(HTTP/1\.[01]) ([1-9][0-9][0-9])(?: (.*))?")
LENGTH, CHUNK_SIZE = re.compile(r"[0-9]{1,18}"), re.compile(r"([0-9a-fA-F]{1,15})(?:;.*)?")
ANY_LINE = re.compile(".*")
HEAD, BODY, CHUNKS = "head", "body", "chunks"


class Progress(NamedTuple):
    """How much of a message has arrived: the bytes that the body or a chunk lacks, or an unfinished head or size line."""

    part: str = HEAD
    missing: int = 0
    rest: str = ""


class HttpError(Exception):
    """A message is malformed, cut short or too large. A server responds with `status`."""

    def __init__(self, message: str, status: int = 400) -> None:
        super().__init__(message)
        self.status = status


@dataclass(frozen=True, slots=True)
class Request:
    """A request. `target` is the path with its query, as it is sent."""

    method: str = "GET"
    target: str = "/"
    headers: Headers = ()
    body: str = ""
    version: str = "HTTP/1.1"

    @property
    def line(self) -> str:
        """The first line, as access logs show it."""
        return f"{self.method} {self.target} {self.version}"

    @property
    def path(self) -> str:
        """The decoded path."""
        return unquote(self.target.partition("?")[0], "latin-1")

    @property
    def query(self) -> str:
        """What follows the question mark."""
        return self.target.partition("?")[2]

    @property
    def parameters(self) -> dict[str, str]:
        """The first value of each query parameter."""
        return dict(reversed(parse_qsl(self.query, keep_blank_values=True, encoding="latin-1")))

    def header(self, name: str, default: str = "") -> str:
        """Return the first value of a header, whatever its case."""
        return find_header(self.headers, name, default)

    def encode(self) -> str:
        """Return the request as it is sent. A body gets a Content-Length."""
        return _encode(self.line, self.headers, self.body, has_body=bool(self.body)) + _framed(self.headers, self.body)


@dataclass(frozen=True, slots=True)
class Response:
    """A response. An empty `reason` stands for the usual one. `cause` explains an error, and is not sent."""

    status: int = 200
    headers: Headers = ()
    body: str = ""
    reason: str = ""
    version: str = "HTTP/1.1"
    cause: ServerReason | None = field(default=None, compare=False)

    @property
    def line(self) -> str:
        """The status line."""
        return f"{self.version} {self.status} {self.reason or REASONS.get(self.status, '')}"

    def header(self, name: str, default: str = "") -> str:
        """Return the first value of a header, whatever its case."""
        return find_header(self.headers, name, default)

    def encode(self, method: str = "GET") -> str:
        """Return the response to a request with `method` as it is sent, with a Content-Length."""
        head = _encode(self.line, self.headers, self.body, has_body=_has_body(self.status, "GET"))
        return head + _framed(self.headers, self.body) if _has_body(self.status, method) else head


def find_header(headers: Headers, name: str, default: str = "") -> str:
    """Return the first value of a header, whatever its case."""
    wanted = name.lower()
    return next((value for each, value in headers if each.lower() == wanted), default)


def parse_request(data: str) -> Request | None:
    """Return the request that `data` starts with, or None while it is incomplete. Raises HttpError."""
    if (head := _parse_head(data.lstrip("\r\n"), REQUEST_LINE)) is None:
        return None
    line, headers, rest = head
    body = _parse_body(headers, rest, default="")
    return None if body is None else Request(line[1], line[2], headers, body, line[3])


def parse_partial_request(data: str) -> Request | None:
    """Return a request with the raw part of its body that has arrived, or None before its headers end. Raises HttpError."""
    if (head := _parse_head(data.lstrip("\r\n"), REQUEST_LINE)) is None:
        return None
    line, headers, rest = head
    return Request(line[1], line[2], headers, rest, line[3])


def parse_response(data: str, method: str = "GET", *, at_end: bool = False) -> Response | None:
    """Return the response that `data` starts with, or None while it is incomplete. Raises HttpError.

    `at_end` says that the server has closed the connection, which ends a body without a length.
    """
    if (head := _parse_head(data, STATUS_LINE)) is None:
        return None
    line, headers, rest = head
    status = int(line[2])
    body = _parse_body(headers, rest, default=rest if at_end else None) if _has_body(status, method) else ""
    return None if body is None else Response(status, headers, body, line[3] or "", line[1])


def read_request(system: System, fd: int, timeout: float | None = None) -> Request | None:
    """Return a connection's request, or None if the client sends nothing. Raises HttpError or SystemCallError."""
    return _read(system, fd, timeout, lambda data, at_end: parse_request(data))


def read_response(
    system: System, fd: int, timeout: float | None = None, method: str = "GET", received: str = ""
) -> Response | None:
    """Return a connection's response, or None if the server sends nothing. Raises HttpError or SystemCallError."""
    return _read(system, fd, timeout, lambda data, at_end: parse_response(data, method, at_end=at_end), received)


def _read[T](
    system: System, fd: int, timeout: float | None, parse: Callable[[str, bool], T | None], received: str = ""
) -> T | None:
    """The process repeats this loop whenever it wakes, so an earlier piece must cost nothing."""
    pieces: list[str] = []
    size, progress = 0, Progress()
    for _ in range(READS_MAX):
        piece = received if received and not pieces else system.read(fd, STRING_MAX, timeout=timeout)
        if not piece and not pieces:
            return None
        pieces.append(piece)
        size += len(piece)
        is_in_head = progress.part == HEAD
        if len(pieces) > 1:
            unscanned = "".join(pieces) if len(pieces) == 2 else piece
            progress = Progress(*system.once(partial(_scan, progress, unscanned), "scan"))
        if is_in_head or not piece or progress == Progress(BODY):
            system.work(size // BYTES_PER_UNIT // 16)
            if (message := parse("".join(pieces), not piece)) is not None:
                return message
        if not piece:
            raise HttpError("the connection was closed in the middle of a message")
        if size > STRING_MAX + HEAD_MAX:
            break
    raise HttpError(f"cluster-viz: an HTTP message can have {STRING_MAX >> 20} MiB in {READS_MAX} pieces", 413)


def _scan(progress: Progress, piece: str) -> list[Any]:
    """Return the fields of the progress after one more piece."""
    part, missing, rest = progress
    data = rest + piece
    if part == HEAD:
        return _scan_head(data.lstrip("\r\n"))
    if part != CHUNKS:
        return [BODY, max(missing - len(data), 0), ""]
    while (end := data.find("\r\n", missing)) >= 0:
        found = CHUNK_SIZE.fullmatch(data, missing, end)
        if found is None or not (size := int(found[1], 16)):
            return [BODY, 0, ""]
        missing = end + 2 + size + 2
    if len(data) - missing > HEAD_MAX:
        return [BODY, 0, ""]
    return [CHUNKS, max(missing - len(data), 0), data[missing:]]


def _scan_head(data: str) -> list[Any]:
    """The parser always sees the piece that ends the head, and so decides whether a body follows at all."""
    try:
        head = _parse_head(data, ANY_LINE)
    except HttpError:
        return [BODY, 0, ""]
    if head is None:
        return [HEAD, 0, data]
    _, headers, body = head
    if _is_chunked(headers):
        return _scan(Progress(CHUNKS), body)
    length = find_header(headers, "Content-Length")
    return _scan(Progress(BODY, int(length) if LENGTH.fullmatch(length) else STRING_MAX + HEAD_MAX), body)


def _parse_head(data: str, first_line: re.Pattern[str]) -> tuple[re.Match[str], Headers, str] | None:
    end = END_OF_HEAD.search(data, 0, HEAD_MAX)
    if end is None and len(data) >= HEAD_MAX:
        raise HttpError("the headers are too large", 431)
    first, *lines = (line.removesuffix("\r") for line in data[: end.start() if end else None].split("\n"))
    line = first_line.fullmatch(first)
    if line is None and (lines or end):
        raise HttpError(f"malformed first line: {first[:80]}")
    if line is None or end is None:
        return None
    if len(lines) > HEADERS_MAX:
        raise HttpError("too many headers", 431)
    fields = [each.partition(":") for each in lines]
    if not all(name and colon for name, colon, _ in fields):
        raise HttpError("malformed header")
    return line, tuple((name, value.strip(" \t")) for name, _, value in fields), data[end.end() :]


def _parse_body(headers: Headers, rest: str, *, default: str | None) -> str | None:
    if _is_chunked(headers):
        return _parse_chunks(rest)
    if not (length := find_header(headers, "Content-Length")):
        return default
    if not LENGTH.fullmatch(length):
        raise HttpError("malformed Content-Length")
    return rest[: int(length)] if len(rest) >= int(length) else None


def _parse_chunks(data: str) -> str | None:
    pieces: list[str] = []
    position = 0
    while (end := data.find("\r\n", position)) >= 0:
        found = CHUNK_SIZE.fullmatch(data, position, end)
        if found is None or len(pieces) >= CHUNKS_MAX:
            raise HttpError("malformed chunked encoding")
        if not (size := int(found[1], 16)):
            return "".join(pieces) if data.find("\r\n\r\n", end) >= 0 else None
        position = end + 2 + size + 2
        pieces.append(data[end + 2 : position - 2])
    return None


def _is_chunked(headers: Headers) -> bool:
    return find_header(headers, "Transfer-Encoding").lower() == "chunked"


def _has_body(status: int, method: str) -> bool:
    return method != "HEAD" and status >= 200 and status not in (204, 304)


def _framed(headers: Headers, body: str) -> str:
    """Return the body in the transfer encoding that the headers announce."""
    return f"{len(body):x}\r\n{body}\r\n" * bool(body) + "0\r\n\r\n" if _is_chunked(headers) else body


def _encode(line: str, headers: Headers, body: str, *, has_body: bool) -> str:
    if has_body and not (find_header(headers, "Content-Length") or _is_chunked(headers)):
        headers = (*headers, ("Content-Length", str(len(body))))
    return "".join([f"{line}\r\n", *(f"{name}: {value}\r\n" for name, value in headers), "\r\n"])


def check_size(data: str, limit: int) -> None:
    """Raise HttpError if a request that is still arriving has more than `limit` bytes."""
    if len(data) > limit:
        raise HttpError("the body is too large", 413)
