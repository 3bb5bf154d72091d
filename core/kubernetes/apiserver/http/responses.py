"""The types of HTTP responses, their encoding, and their standard headers."""

from collections.abc import AsyncIterator, Awaitable, Callable, Iterator, Sequence
from dataclasses import dataclass, field
from email.utils import formatdate
from functools import lru_cache
from itertools import accumulate
from typing import Any

import orjson

from core.kubernetes.apiserver.http.negotiation import JSON, YAML, Form
from core.kubernetes.apiserver.http.streams.socket import Send, Socket
from core.lib.apimachinery import gojson
from core.lib.apimachinery.patches.json import REJECTED
from core.lib.kube.errors import ApiError, NotAuthorized, UnsupportedMediaType
from core.lib.kube.go import yaml
from core.lib.kube.objects import Obj
from core.lib.kube.streams import Open

Header = tuple[bytes, bytes]

TEXT = "text/plain; charset=utf-8"
NOT_FOUND = b"404 page not found\n"
NO_SNIFF = (b"x-content-type-options", b"nosniff")
CACHE = (b"cache-control", b"no-cache, private")
CHUNK_ITEMS = 64  # of a list that is sent in chunks
MAX_WARNINGS = 80  # headers; Python's http.client refuses a response with more than 100
WARNING_TOTAL, WARNING_CUT = 4096, 256  # characters; above that total, Kubernetes cuts each warning and drops the rest
HEADER_TEXT = str.maketrans({"\\": "\\\\", '"': '\\"', "\r": " ", "\n": " ", "\0": " "})

# The statuses which the real server makes from the HTTP code alone, and which then say `"details": {}`, as two messages do.
GENERIC = (403, 404, 405, 406)


@dataclass(slots=True)
class Response:
    """A complete HTTP response. `headers` adds to the standard ones, and `held` delays it by that many wall seconds."""

    code: int
    body: bytes
    content_type: str = JSON
    headers: list[Header] = field(default_factory=list)
    held: float = 0.0


@dataclass(slots=True)
class Stream:
    """A streaming HTTP response, which ends when the client leaves. `chunks` is called in the event loop."""

    chunks: Callable[[], AsyncIterator[bytes]]
    content_type: str = JSON
    headers: list[Header] = field(default_factory=list)


@dataclass(slots=True)
class Deferred:
    """An answer that comes from a node. `serve` sends it from the event loop, or raises ApiError before it has begun."""

    cluster_id: int
    serve: Callable[[Open, Send], Awaitable[None]]


@dataclass(slots=True)
class Upgrade:
    """A WebSocket that leads to a node. `serve` accepts and serves it, or raises ApiError to refuse the handshake."""

    cluster_id: int
    serve: Callable[[Open, Socket], Awaitable[None]]


Answer = Response | Stream | Deferred | Upgrade


def encode(obj: Any, form: Form, pretty: bool = False) -> bytes:
    """Serialize an object as YAML or JSON. With `pretty`, JSON is indented as Go does it."""
    if form.media_type == YAML:
        return yaml.dump(obj).encode()
    if pretty:
        return gojson.dumps(obj, orjson.OPT_INDENT_2) + b"\n"
    return gojson.dumps(obj) + b"\n"


def of_object(obj: Any, form: Form, *, code: int = 200, pretty: bool = False) -> Response:
    """Return a response with an object, in the negotiated media type."""
    return Response(code, encode(obj, form, pretty), form.media_type)


def of_list(obj: Obj) -> Response | Stream:
    """Return a list as compact JSON, in chunks if it is long: a buffer of megabytes costs more to map than to fill."""
    if len(obj["items"]) <= CHUNK_ITEMS:
        return of_object(obj, Form())

    async def chunks() -> AsyncIterator[bytes]:
        for chunk in list_chunks(obj):
            yield chunk

    return Stream(chunks)


def list_chunks(obj: Obj) -> Iterator[bytes]:
    """Yield the compact JSON of a list whose last field is `items`."""
    items = obj["items"]
    yield orjson.dumps(obj | {"items": []}).removesuffix(b"]}")
    for start in range(0, len(items), CHUNK_ITEMS):
        text = memoryview(orjson.dumps(items[start : start + CHUNK_ITEMS]))
        yield (b"," if start else b"") + text[1:-1]
    yield b"]}\n"


def of_error(error: ApiError, form: Form | None = None, *, pretty: bool = False) -> Response:
    """The `Status` of a failed request. Errors are JSON or YAML, never a Table."""
    status: Obj = error.status
    if (error.code in GENERIC or error.message in (REJECTED, UnsupportedMediaType.words)) and not error.details:
        code = status.pop("code")
        status |= {"details": {}, "code": code}
    response = of_object(status, form or Form(), code=error.code, pretty=pretty)
    response.headers += warnings(error.warnings)
    # Only on request: client-go silently retries ten times when it sees Retry-After, which hides a lasting failure.
    if error.retry_after is not None:
        response.headers.append((b"retry-after", str(int(error.retry_after)).encode()))
    if isinstance(error, NotAuthorized):
        response.headers.append(NO_SNIFF)
    return response


def of_text(text: str | bytes, code: int = 200) -> Response:
    """Return a plain text response with the `nosniff` header."""
    return Response(code, text if isinstance(text, bytes) else text.encode(), TEXT, [NO_SNIFF])


def page_not_found() -> Response:
    """Return Go's plain text 404, which paths outside any API group get instead of a Status."""
    return of_text(NOT_FOUND, 404)


def warnings(texts: Sequence[str]) -> list[Header]:
    """`Warning: 299 - "…"` headers, which kubectl prints."""
    if sum(map(len, texts)) > WARNING_TOTAL:
        cut = [text[:WARNING_CUT] for text in texts[:MAX_WARNINGS]]
        texts = [
            text for text, end in zip(cut, accumulate(map(len, cut)), strict=True) if end - len(text) < WARNING_TOTAL
        ]
    return [
        (b"warning", f'299 - "{text.translate(HEADER_TEXT)}"'.encode("ascii", "replace"))
        for text in texts[:MAX_WARNINGS]
    ]


@lru_cache(maxsize=1)
def http_date(second: int) -> bytes:
    """Return the value of a Date header."""
    return formatdate(second, usegmt=True).encode()


def head_of(answer: Response | Stream, audit_id: str, wall: float) -> list[Header]:
    """Return all headers of a response, including the standard ones such as `Audit-Id` and `Date`."""
    headers = [
        (b"audit-id", audit_id.encode()),
        (b"content-type", answer.content_type.encode()),
        (b"date", http_date(int(wall))),
        *answer.headers,
    ]
    if not any(name == b"cache-control" for name, _ in headers):
        headers.append(CACHE)
    if isinstance(answer, Response):
        headers.append((b"content-length", str(len(answer.body)).encode()))
    return headers
