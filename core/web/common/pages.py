"""Django's ASGI handler, changed to run requests on a pool of long-lived threads.

By default, Django starts a thread for each request, and so opens a new database connection. SQLite then reads the whole
schema, and PostgreSQL forks a process. Django also returns to the event loop around each middleware hook. All our views
are synchronous, so here a request is one task for the pool. A GET has no body to wait for, so it also skips the two
asyncio tasks and the two further thread switches that Django spends on each request.
"""

import asyncio
from collections.abc import Callable
from concurrent.futures import Executor
from contextvars import ContextVar, copy_context
from io import BytesIO
from threading import Event
from time import monotonic
from typing import Any

from asgiref.sync import sync_to_async
from django.core.handlers.asgi import ASGIHandler
from django.db import close_old_connections
from django.http import HttpRequest, HttpResponseBase
from django.urls import ResolverMatch, set_script_prefix

from core import background
from core.lib.instance.frame_stack import call_with_reserve
from core.lib.instance.waits import loop_waits, page_waits
from core.simulator.jobs import positions
from core.simulator.jobs.queue import QUEUE_MAX, SLOTS
from core.web.common import read_shares
from core.web.common.access.rights import Permission
from core.web.common.job_position import browser_key
from core.web.common.policies import route_policy
from core.web.common.routes import route_of

THREADS = (
    48  # at most, and made as they are needed: without a quorum, each student of a class may wait in one for seconds
)

LANE = 2  # threads
STAFF_THREADS = 16
BODY_HEADERS = (b"content-length", b"transfer-encoding")

ViewFunction = Callable[..., HttpResponseBase]
_lanes: dict[ViewFunction, Executor] = {}
_job_views: set[ViewFunction] = set()
_arrival_views: set[ViewFunction] = set()
_request_ended: ContextVar[Event | None] = ContextVar("request_ended", default=None)


def in_a_lane(view: ViewFunction, threads: int = LANE) -> ViewFunction:
    """A view that a whole class asks for again and again has a few threads of its own, and no others. Python runs each
    in turn: forty of them would leave pictures and kubectl a fortieth, and two hundred no thread for the teacher."""
    _lanes[view] = background.Pool(threads, view.__name__)
    return view


def waits_for_job(view: ViewFunction) -> ViewFunction:
    """Give a view its own thread for each job that the queue admits, and one for refusals. It can use `is_connected`."""
    _job_views.add(view)
    return in_a_lane(view, SLOTS + QUEUE_MAX + 1)


def for_arrivals(threads: int = THREADS) -> Callable[[ViewFunction], ViewFunction]:
    """Give a view that starts clusters its own threads. Its queue protects the students at work, so it is not strain."""

    def register(view: ViewFunction) -> ViewFunction:
        _arrival_views.add(view)
        return in_a_lane(view, threads)

    return register


def is_connected() -> bool:
    """Return whether the client still waits for the response to the current request."""
    ended = _request_ended.get()
    return ended is None or not ended.is_set()


class Pages(ASGIHandler):
    """Answers pages, commands and the control API."""

    def __init__(self) -> None:
        self.load_middleware(is_async=False)
        self._threads = background.Pool(THREADS, "page")
        self._staff_threads = background.Pool(STAFF_THREADS, "staff")
        self._login_threads = background.Pool(LANE, "login")
        self.shares = read_shares.ReadShares()

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        """As Django's, but for the thread of the request's own. Raises ValueError, which tells a server: no lifespan."""
        if scope["type"] != "http":
            raise ValueError(f"pages are HTTP, not {scope['type']}")
        if scope["method"] == "GET" and not any(name in BODY_HEADERS for name, _ in scope["headers"]):
            await self._get(scope, receive, send)
        else:
            await self.handle(scope, receive, send)

    async def handle(self, scope: Any, receive: Any, send: Any) -> None:
        """Run Django's handler, which returns early if the client disconnects, and then notify the view's thread."""
        ended = Event()
        _request_ended.set(ended)
        try:
            await super().handle(scope, receive, send)
        finally:
            ended.set()

    async def _get(self, scope: dict[str, Any], receive: Any, send: Any) -> None:
        request, response = self.create_request(scope, BytesIO())
        if request is not None:
            if (route := route_of(request)) and route.func in _job_views:
                await self.handle(scope, receive, send)
                return
            response = await self.get_response_async(request)
        assert response is not None
        await self.send_response(response, send)
        if response.streaming:
            await sync_to_async(response.close)()

    async def get_response_async(self, request: HttpRequest) -> HttpResponseBase:
        """Middleware and view."""
        response = await self._run(request)
        if isinstance(response, read_shares.Postponed):
            return await self.shares.retry(response, lambda: self._run(request))
        return response

    async def _run(self, request: HttpRequest) -> HttpResponseBase:
        loop, context = asyncio.get_running_loop(), copy_context()
        context.run(read_shares.current.set, self.shares)
        queued = monotonic()

        def respond() -> tuple[HttpResponseBase, float]:
            return context.run(self._answer, request, queued), monotonic()

        response, finished = await loop.run_in_executor(self._pool(request), respond)
        loop_waits.note(monotonic() - finished)
        return response

    def resolve_request(self, request: HttpRequest) -> ResolverMatch:
        """Use the cached route. Raises Resolver404."""
        request.resolver_match = route_of(request) or super().resolve_request(request)
        return request.resolver_match

    def _pool(self, request: HttpRequest) -> Executor:
        route = route_of(request)
        if route and route.func in _lanes:
            return _lanes[route.func]
        if route and route.url_name == "login":
            return self._login_threads
        return self._staff_threads if route_policy(route).permission == Permission.TEACH else self._threads

    def _answer(self, request: HttpRequest, queued: float) -> HttpResponseBase:
        if (route := route_of(request)) and route.func not in _arrival_views and route.url_name != "login":
            page_waits.note(monotonic() - queued)
        set_script_prefix(request.META["SCRIPT_NAME"])
        close_old_connections()
        with positions.published_as(browser_key(request)):
            response = call_with_reserve(self.get_response, request)
        if request.method == "GET" and not response.streaming:
            response.close()  # its content stays readable; the signal `request_finished` reaches this thread's connection
        return response
