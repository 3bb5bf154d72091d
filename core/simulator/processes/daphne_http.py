"""daphne's HTTP connection, with a time limit for the request head and a request body that is streamed.

daphne stores a whole body before the application learns of the request. Here the application starts when the head of a
large or chunked request has arrived, and reads the body at its own pace. It can therefore check the login and the size
first, and respond at once (`core.hosting.bodies`). The rest of a refused body is read and discarded: closing the socket
would reset the connection, and most clients would then never show the response.
"""

import asyncio
from collections.abc import Awaitable, Callable
from typing import Any

from daphne.http_protocol import HTTPFactory, WebRequest  # type: ignore[import-untyped]
from twisted.web import http

from core.kubernetes.apiserver.http.serve import DISCARD_SECONDS, HEAD_MAX, HEAD_SECONDS, IDLE_SECONDS
from core.simulator.processes.response_cache import CachedResponse, Key, ResponseCache, request_key

BUFFER_BYTES = 16 * 1024  # a smaller body is stored whole; of a larger one, reading pauses when this much is unread

Message = dict[str, Any]


class BodyStream:
    """A request body on its way from the socket to the application."""

    def __init__(self, channel: BoundedChannel) -> None:
        self.channel = channel
        self.unread = bytearray()
        self.is_complete = self.is_lost = self.is_delivered = False
        self.changed = asyncio.Event()

    def add(self, data: bytes) -> None:
        """Keep a chunk for the application."""
        self.unread += data
        self.changed.set()
        if len(self.unread) > BUFFER_BYTES:
            self.channel.transport.pauseProducing()

    def end(self, *, is_lost: bool = False) -> None:
        """The last chunk has arrived, or the connection is gone."""
        self.is_complete, self.is_lost = True, is_lost
        self.changed.set()

    async def receive(self, daphne_receive: Callable[[], Awaitable[Message]]) -> Message:
        """ASGI's `receive`. daphne's own queue has an empty body, which is skipped, and later the disconnect."""
        if self.is_delivered or self.is_lost:
            while (message := await daphne_receive())["type"] != "http.disconnect":
                pass
            return message
        if not self.unread and not self.is_complete:
            self.changed.clear()
            self.channel.read_more()
            await self.changed.wait()
            return await self.receive(daphne_receive)
        body, self.is_delivered = bytes(self.unread), self.is_complete
        self.unread.clear()
        return {"type": "http.request", "body": body, "more_body": not self.is_complete}


class StreamingRequest(WebRequest):  # type: ignore[misc]
    """A request that can reach the application before its body has arrived."""

    stream: BodyStream | None = None
    cache_key: Key | None = None

    def start_streaming(self, command: bytes, path: bytes, version: bytes) -> None:
        """Start the application now."""
        self.stream = BodyStream(self.channel)
        self.requestHeaders.removeHeader(b"upgrade")  # a WebSocket handshake has no body
        super().requestReceived(command, path, version)

    def gotLength(self, length: int | None) -> None:
        """Twisted would open a temporary file for a large body; a streamed one needs none."""
        super().gotLength(0)

    def handleContentChunk(self, data: bytes) -> None:
        """Twisted: part of the body has arrived."""
        if self.stream is None:
            super().handleContentChunk(data)
        else:
            self.stream.add(data)

    def requestReceived(self, command: bytes, path: bytes, version: bytes) -> None:
        """Twisted: the whole body has arrived."""
        if self.stream is None:
            super().requestReceived(command, path, version)
        else:
            self.stream.end()

    def handle_reply(self, message: Message) -> None:
        """A response that starts before the end of the body is the connection's last."""
        if self.stream is not None and not self.stream.is_complete and message["type"] == "http.response.start":
            self.stream.channel.persistent = False
            self.responseHeaders.setRawHeaders(b"connection", [b"close"])
        if self.cache_key and self.channel and message["type"] == "http.response.body":
            self.channel.factory.cache.offer(self.cache_key, self, message.get("body", b""))
        super().handle_reply(message)

    def connectionLost(self, reason: Any) -> None:
        """Wake an application that waits for the body."""
        if self.stream is not None:
            self.stream.end(is_lost=True)
        super().connectionLost(reason)


class BoundedChannel(http.HTTPChannel):
    """A connection that limits the time for a request head, and for discarding a refused body."""

    requestFactory = StreamingRequest
    MAX_LENGTH = totalHeadersSize = HEAD_MAX
    transport: Any
    factory: Any
    timer: Any = None
    cache_key: Key | None = None  # of the bytes that arrived last
    is_discarding = owes_continue = is_within_line = False

    def connectionMade(self) -> None:
        """The time for the first head starts with the connection."""
        super().connectionMade()
        self._abort_after(HEAD_SECONDS)

    def dataReceived(self, data: bytes) -> None:
        """Answer from the cache, or parse. The first byte after a response starts the time for the next head."""
        is_idle = self.line_mode and self.persistent and not self.requests and not self.is_within_line
        self.is_within_line = not data.endswith(b"\r\n")
        self.cache_key = request_key(data) if is_idle and len(data) <= HEAD_MAX else None
        if self.cache_key and (cached := self.factory.cache.get(self.cache_key)):
            self._send_cached(cached)
            return
        if self.line_mode and self.timer is None:
            self._abort_after(HEAD_SECONDS)
        super().dataReceived(data)

    def _send_cached(self, response: CachedResponse) -> None:
        self._cancel_timer()
        self.resetTimeout()
        self.transport.write(response.head + response.body)
        if not response.is_persistent:
            self.loseConnection()

    def lineLengthExceeded(self, line: bytes) -> None:
        """Twisted would close the connection without a response."""
        self.transport.write(b"HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n")
        self.loseConnection()

    def allHeadersReceived(self) -> None:
        """From here on, only `IDLE_SECONDS` of silence end the request."""
        self._cancel_timer()
        self.owes_continue = False
        self.requests[-1].cache_key = self.cache_key
        super().allHeadersReceived()
        if self.length is None or self.length > BUFFER_BYTES:
            self.requests[-1].start_streaming(self._command, self._path, self._version)
        elif self.owes_continue:
            self.read_more()

    def _send100Continue(self) -> None:
        """Wait until the application asks for the body, so that a client need not send one that is refused."""
        self.owes_continue = True

    def read_more(self) -> None:
        """The application is ready for more of the body."""
        if self.owes_continue:
            self.owes_continue = False
            super()._send100Continue()
        self.transport.resumeProducing()

    def rawDataReceived(self, data: bytes) -> None:
        """Twisted: bytes after the head have arrived."""
        if not self.is_discarding:
            super().rawDataReceived(data)

    def requestDone(self, request: Any) -> None:
        """After an early response, close our direction and discard input until the client closes its own."""
        if request.stream is None or request.stream.is_complete:
            super().requestDone(request)
            return
        self.requests.remove(request)
        self.is_discarding = True
        self._abort_after(DISCARD_SECONDS)
        self.transport.resumeProducing()
        self.transport.loseWriteConnection()

    def connectionLost(self, reason: Any) -> None:  # type: ignore[override]
        """No timer may outlive the connection."""
        self._cancel_timer()
        super().connectionLost(reason)

    def _abort_after(self, seconds: float) -> None:
        self.timer = self.callLater(seconds, self.forceAbortClient)

    def _cancel_timer(self) -> None:
        timer, self.timer = self.timer, None
        if timer is not None and timer.active():
            timer.cancel()


class BoundedFactory(HTTPFactory):  # type: ignore[misc]
    """Makes the bounded connections; daphne's own makes plain ones."""

    def __init__(self, server: Any) -> None:
        super().__init__(server)
        self.cache = ResponseCache()

    def log(self, request: Any) -> None:
        """Twisted would format a line of its access log, which the server discards."""

    def buildProtocol(self, addr: Any) -> BoundedChannel:
        """As daphne's, with the channel above."""
        channel = BoundedChannel()
        channel.factory = self
        channel.callLater = self.reactor.callLater  # type: ignore[method-assign]
        channel.timeOut = IDLE_SECONDS
        return channel
