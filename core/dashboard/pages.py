"""Django's ASGI handler, changed to run requests on a pool of long-lived threads.

By default, Django starts a thread for each request, and so opens a new database connection. SQLite then reads the whole
schema, and PostgreSQL forks a process. Django also returns to the event loop around each middleware hook. All our views
are synchronous, so here a request is one task for the pool.
"""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from time import monotonic
from typing import Any

from asgiref.sync import sync_to_async
from django.core.handlers.asgi import ASGIHandler
from django.db import close_old_connections
from django.http import HttpRequest, HttpResponseBase
from django.urls import Resolver404, resolve

from core.processes.load_monitor import page_waits

THREADS = (
    48  # at most, and made as they are needed: without a quorum, each student of a class may wait in one for seconds
)

LANE = 2  # threads

ViewFunction = Callable[..., HttpResponseBase]
_lanes: dict[ViewFunction, ThreadPoolExecutor] = {}


def in_a_lane(view: ViewFunction) -> ViewFunction:
    """A view that a whole class asks for again and again has a few threads of its own, and no others. Python runs each
    in turn: forty of them would leave pictures and kubectl a fortieth, and two hundred no thread for the teacher."""
    _lanes[view] = ThreadPoolExecutor(LANE, view.__name__)
    return view


class Pages(ASGIHandler):
    """Answers pages, commands and the control API."""

    def __init__(self) -> None:
        self.load_middleware(is_async=False)
        self._threads = ThreadPoolExecutor(THREADS, "page")

    async def __call__(self, scope: dict[str, Any], receive: Any, send: Any) -> None:
        """As Django's, but for the thread of the request's own. Raises ValueError, which tells a server: no lifespan."""
        if scope["type"] != "http":
            raise ValueError(f"pages are HTTP, not {scope['type']}")
        await self.handle(scope, receive, send)

    async def get_response_async(self, request: HttpRequest) -> HttpResponseBase:
        """Middleware and view."""
        answer = sync_to_async(self._answer, thread_sensitive=False, executor=self._pool(request))
        return await answer(request, monotonic())

    def _pool(self, request: HttpRequest) -> ThreadPoolExecutor:
        try:
            return _lanes.get(resolve(request.path_info).func, self._threads)
        except Resolver404:
            return self._threads

    def _answer(self, request: HttpRequest, queued: float) -> HttpResponseBase:
        page_waits.note(monotonic() - queued)
        close_old_connections()
        return self.get_response(request)
