"""Reading a request body up to its limit.

Django stores the whole body before any middleware runs, so the limit applies earlier, in the ASGI handler. The handler
replaces a refused body by an empty one and leaves a `Refusal` in the scope; `body_refusals` then writes the response.
"""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from functools import partial
from importlib import import_module
from io import BytesIO
from tempfile import SpooledTemporaryFile
from typing import IO, Any

from django.conf import settings
from django.contrib.auth import get_user
from django.core.exceptions import RequestAborted
from django.core.handlers.asgi import ASGIRequest
from django.db import DatabaseError

from core.lib.instance.usage import SharedCounts
from core.lib.language import tr
from core.web.common import body_limits
from core.web.common.access.visitor import Visitor
from core.web.common.body_limits import BodyLimit
from core.web.common.body_refusals import NO_SPACE, REFUSAL, Refusal
from core.web.common.guards.middleware import cluster_in, is_allowed, visitor_with
from core.web.common.pages import Pages
from core.web.common.policies import route_policy
from core.web.common.routes import route_of
from core.web.dashboard.feed.broadcast import in_thread
from core.web.dashboard.socket_guard import Message, Receive

IN_MEMORY_MAX = 256 * 1024  # bytes; a larger body goes to a temporary file, unless its route keeps it in memory

_threads = ThreadPoolExecutor(2, "body-limit")  # so that a refusal does not wait behind pages and feeds
BUSY = Refusal(503, lambda: tr("the server is receiving too many large uploads; try again in a minute"))


class BodyReader:
    """The body of one request. Once that is read, the reader is the request's `receive`."""

    def __init__(self, scope: dict[str, Any], receive: Receive, pages: BoundedPages) -> None:
        self.scope, self.receive, self.pages = scope, receive, pages
        self.limit: BodyLimit | None = None  # looked up when the body exceeds the anonymous limit
        self.reserved = 0

    async def __call__(self) -> Message:
        """Django listens for a disconnect while the view runs; the rest of a refused body is not one."""
        if REFUSAL in self.scope:
            await asyncio.Event().wait()
        return await self.receive()

    async def read(self) -> IO[bytes]:
        """The body, or an empty file if it is refused. Raises RequestAborted."""
        declared = next((value for name, value in self.scope["headers"] if name == b"content-length"), b"")
        refusal = await self._check(int(declared) if declared.isdigit() else 0)
        with suppress(OSError), ExitStack() as cleanup:
            body = cleanup.enter_context(SpooledTemporaryFile())
            refusal = refusal or await self._copy_to(body)
            if refusal is None:
                if not declared:  # Django reads no multipart form without a length
                    self._set_length(body.tell())
                body.seek(0)
                cleanup.pop_all()
                return body
        self.scope[REFUSAL] = refusal or NO_SPACE
        self._set_length(0)
        return BytesIO()

    async def _copy_to(self, body: SpooledTemporaryFile[bytes]) -> Refusal | None:
        while True:
            message = await self.receive()
            if message["type"] == "http.disconnect":
                raise RequestAborted
            chunk = message.get("body", b"")
            if refusal := await self._check(body.tell() + len(chunk)):
                return refusal
            if body.tell() + len(chunk) > max(IN_MEMORY_MAX, self.limit.in_memory if self.limit else 0):
                body.rollover()
            body.write(chunk)
            if not message.get("more_body", False):
                return None

    async def _check(self, size: int) -> Refusal | None:
        """Whether the body may have `size` bytes. If so, they count against the host's total."""
        if size <= max(body_limits.ANONYMOUS.size, self.reserved):
            return None
        if self.limit is None:
            found: BodyLimit = await in_thread(partial(limit_of, self.scope), _threads)
            self.limit = found
        if not self.limit.allows(size):
            return Refusal(413, self.limit.explain)
        if self.pages.reserved.total() + size - self.reserved > body_limits.UPLOADS_MAX:
            return BUSY
        self.pages.reserved.add(None, size - self.reserved)
        self.reserved = size
        return None

    def _set_length(self, size: int) -> None:
        headers = [header for header in self.scope["headers"] if header[0] != b"content-length"]
        self.scope["headers"] = [*headers, (b"content-length", b"%d" % size)]


class BoundedPages(Pages):
    """The dashboard's ASGI handler, with a limit on every request body."""

    reserved = SharedCounts("bodies")  # bytes of the large bodies that are being read or handled

    async def handle(self, scope: Any, receive: Any, send: Any) -> None:
        """Django passes `receive` on to `read_body`."""
        reader = BodyReader(scope, receive, self)
        try:
            await super().handle(scope, reader, send)
        finally:
            self.reserved.add(None, -reader.reserved)

    async def read_body(self, receive: Any) -> IO[bytes]:
        """Raises RequestAborted."""
        reader: BodyReader = receive
        return await reader.read()


def limit_of(scope: dict[str, Any]) -> BodyLimit:
    """The route's limit for a visitor who may use the route; the anonymous limit for any other."""
    try:
        request = ASGIRequest(scope, BytesIO())
        request.session = import_module(settings.SESSION_ENGINE).SessionStore(
            request.COOKIES.get(settings.SESSION_COOKIE_NAME)
        )
        route = route_of(request)
        visitor = visitor_with(request.session, get_user(request), cluster_in(route))
        if not visitor.is_host and (
            visitor == Visitor() or not (route and is_allowed(visitor, route, scope["method"]))
        ):
            return body_limits.ANONYMOUS
    except UnicodeDecodeError, DatabaseError:  # Django runs into the same error next, and responds to it
        return body_limits.ANONYMOUS
    return route_policy(route).body_limit
