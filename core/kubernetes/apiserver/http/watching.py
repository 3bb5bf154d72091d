"""Streams a watch over HTTP, as one JSON event per line, with periodic bookmarks.

`store.watch.Watch` selects the events, and `core.journal.tail` signals when there are new ones. A stream ends after
`timeoutSeconds`, or else after 30 to 60 minutes, so that clients do not all reconnect at once.
"""

import asyncio
import secrets
from collections.abc import AsyncIterator, Callable, Iterator
from concurrent.futures import Executor
from typing import Any

from core.journal.tail import POLL
from core.kubernetes.apiserver.clientclock import ClockReading
from core.kubernetes.apiserver.http.negotiation import Form
from core.kubernetes.apiserver.http.responses import Stream
from core.kubernetes.apiserver.http.views import shown
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.apiserver.store.watch import Watch
from core.lib.apimachinery import gojson
from core.lib.apimachinery.customversions import uses_webhook
from core.lib.kube.errors import TooManyRequests
from core.models import Cluster

TIMEOUT_MIN = 1800  # seconds, as --min-request-timeout of the real server
BOOKMARK_EVERY = 60.0  # seconds
BOOKMARK_BEFORE_END = 2.0  # seconds
SLICE = 100  # events in one chunk; other streams get a turn between two
TOO_MANY = "the cluster has reached its limit of {count} open watches"
ROOM = 1024 * 1024  # bytes in one chunk, or one event: what each of two hundred slow clients may keep waiting in memory


def check_room(server: ApiServer, cluster: Cluster) -> None:
    """Raise TooManyRequests if the cluster has reached its limit of open watches."""
    if (count := server.tail.count_followers()) >= cluster.limits.watches:
        raise TooManyRequests(TOO_MANY.format(count=count), retry_after=5)


class WatchStream:
    """The HTTP response stream of one watch.

    `read_clock` is called for each event, because the offset of client time can change while a watch is open.
    """

    def __init__(
        self,
        server: ApiServer,
        watch: Watch,
        readers: Executor,
        form: Form,
        options: dict[str, Any],
        read_clock: Callable[[], ClockReading],
    ) -> None:
        self.server = server
        self.watch = watch
        self.readers = readers
        self.form = form
        self.include = str(options.get("includeObject") or "Metadata")
        self.seconds = options.get("timeoutSeconds") or 0
        if self.seconds <= 0:
            self.seconds = TIMEOUT_MIN + secrets.randbelow(TIMEOUT_MIN)
        self.read_clock = read_clock
        self.now = read_clock().cluster_time  # for ages in tables: the start, then the time of the latest change
        self.headers_due = True

    @property
    def response(self) -> Stream:
        """The streaming response. It starts to send events when the server reads its first chunk."""
        return Stream(self.lines, self.form.media_type)

    async def lines(self) -> AsyncIterator[bytes]:
        """Yield chunks of events and bookmarks until the watch closes or times out, or the client leaves."""
        loop = asyncio.get_running_loop()
        tail = self.server.tail
        follower = tail.follow(self.watch.stored.name)
        end = loop.time() + self.seconds
        last_call = end - BOOKMARK_BEFORE_END
        bookmark = self._next_bookmark(loop.time(), last_call)
        self.server.watches.add(self.watch)
        try:
            while True:
                for chunk in self.chunks(await self._poll()):
                    yield chunk
                    await asyncio.sleep(0)
                now = loop.time()
                if self.watch.closed or not tail.is_served or now >= end:
                    return
                if self.watch.has_more:
                    continue
                if now >= bookmark:
                    yield self.line(self.watch.bookmark())
                    bookmark = self._next_bookmark(now, last_call)
                notified = await follower.wait(max(0.0, min(POLL, end - now, bookmark - now)))
                if notified or loop.time() - now >= POLL:
                    await tail.catch_up(self.readers)
        finally:
            self.server.watches.discard(self.watch)
            tail.leave(follower)

    async def _poll(self) -> list[dict[str, Any]]:
        if not uses_webhook(self.watch.row):
            return self.server.poll(self.watch, ROOM)
        async with self.server.converting_watch:
            return await asyncio.get_running_loop().run_in_executor(self.readers, self.server.poll, self.watch, ROOM)

    def _next_bookmark(self, now: float, last_call: float) -> float:
        if not self.watch.bookmarks or now >= last_call:
            return float("inf")
        return min(now + BOOKMARK_EVERY, last_call)

    def chunks(self, events: list[dict[str, Any]]) -> Iterator[bytes]:
        """Encode watch events as JSON lines, and yield them in chunks of limited size."""
        lines: list[bytes] = []
        size = 0
        for event in events:
            lines.append(self.line(event))
            size += len(lines[-1])
            if len(lines) == SLICE or size >= ROOM:
                yield b"".join(lines)
                lines, size = [], 0
        if lines:
            yield b"".join(lines)

    def line(self, event: dict[str, Any]) -> bytes:
        """One event as a line, its object in the form that was asked for; an error is always a Status."""
        kind, clock = event["type"], self.read_clock().not_before(event.get("time", 0.0))
        self.now = max(self.now, event.get("time", self.now))
        obj = self.server.client_clock.convert_response(self.watch.request, event["object"], clock)
        if self.form.view and kind != "ERROR":
            # A bookmark is a table without rows: there is no object in it, only how far the watch has come.
            empty = self.form.view == "Table" and kind == "BOOKMARK"
            content = {**obj, "items": []} if empty else obj
            now = self.now + clock.offset
            obj = shown(content, self.form, self.watch.row, now, self.include, many=empty, headers=self.headers_due)
            self.headers_due = False
        return gojson.dumps({"type": kind, "object": obj}) + b"\n"
