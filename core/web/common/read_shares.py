"""Limits the CPU time that one client's reads take of the web processes.

Only a page thread can identify the client, but a request must not wait there. So the middleware returns `Postponed`,
and `core.web.common.pages` sends the request again when it is the client's turn. A waiting request holds no thread.
"""

import asyncio
import threading
from collections.abc import Awaitable, Callable
from contextvars import ContextVar
from http import HTTPStatus
from time import monotonic, thread_time
from typing import NamedTuple

from django.http import HttpResponse, HttpResponseBase

from core.lib.instance.usage import SharedCounts
from core.lib.language import marked, tr
from core.simulator.processes.cpu_shares import CpuShares

WAITING_MAX = 64  # requests of one client to one route
WAIT_MAX = 60.0  # wall seconds for which one expensive request can delay the next
POLL = 0.02  # wall seconds
RETRY_SECONDS = 5
TOO_COSTLY = marked("too many requests; try again in {seconds} s")
ROUTE_FRACTION = 0.1  # of a share, which each route can still use after the client has used its share


class Read(NamedTuple):
    """A client's requests to one route run one at a time. All its routes use the same share."""

    client: str
    route: str


class Postponed(HttpResponse):
    """The request has not run. The client gets this response only if too many of its requests wait."""

    def __init__(self, read: Read) -> None:
        text = tr(TOO_COSTLY, seconds=RETRY_SECONDS)
        headers = {"Retry-After": str(RETRY_SECONDS)}
        super().__init__(text, "text/plain; charset=utf-8", HTTPStatus.TOO_MANY_REQUESTS, headers=headers)
        self.read = read


class ReadShares:
    """Page threads call `run`, and the event loop calls `retry`."""

    def __init__(self, now: Callable[[], float] = monotonic, cpu_time: Callable[[], float] = thread_time) -> None:
        self._now, self._cpu_time = now, cpu_time
        self._lock = threading.Lock()
        self._shares = CpuShares(WAIT_MAX)
        self._running = SharedCounts("running-reads")
        self._queues: dict[Read, asyncio.Lock] = {}
        self.waiting = SharedCounts("waiting-reads")

    def run(self, read: Read, view: Callable[[], HttpResponse]) -> HttpResponse:
        """Call the view and charge its CPU time to the client, or return `Postponed`."""
        with self._lock:
            if self._must_wait(read):
                return Postponed(read)
            self._running.add(read, 1)
        began = self._cpu_time()
        try:
            return view()
        finally:
            with self._lock:
                self._shares.forget_idle(self._now())
                spent = self._cpu_time() - began
                self._shares.charge(read.client, spent, self._now())
                self._shares.charge(read, spent / ROUTE_FRACTION, self._now())
                self._running.add(read, -1)

    async def retry(self, postponed: Postponed, send: Callable[[], Awaitable[HttpResponseBase]]) -> HttpResponseBase:
        """Wait for the request's turn, and return the response of `send`."""
        read = postponed.read
        response: HttpResponseBase = postponed
        if self.waiting[read] >= WAITING_MAX:
            return response
        self.waiting.add(read, 1)
        try:
            async with self._queues.setdefault(read, asyncio.Lock()):
                while isinstance(response, Postponed):
                    if self._must_wait(response.read):
                        await asyncio.sleep(POLL)
                    else:
                        response = await send()
            return response
        finally:
            self.waiting.add(read, -1)
            if not self.waiting.here(read):
                del self._queues[read]

    def _must_wait(self, read: Read) -> bool:
        return self._running[read] > 0 or all(self._shares.delay(each, self._now()) for each in (read.client, read))


current: ContextVar[ReadShares | None] = ContextVar("read_shares", default=None)
"""The shares of the handler that serves this request. Django's own handlers have none: they cannot send it again."""
