"""Runs daphne, which serves the dashboard, on a shared event loop and with limits.

daphne's own `Server.run` takes over the process: it creates an event loop, handles signals and exits with the reactor.
Here the Kubernetes API runs on the same loop, so that both servers share one journal tail and one watch cache. This
module therefore opens daphne on a running loop, and closes it without stopping that loop.

It also adds the limits that daphne lacks: on HTTP connections (`daphne_http`), on the size of a WebSocket message, and
on the data buffered for a slow browser. A slow page blocks its queue and is then told to reload its state
(`core.web.dashboard.feed.broadcast`), instead of filling this process's memory.
"""

import asyncio
import socket
import sys
from functools import partial
from typing import Any

import daphne.server  # type: ignore[import-untyped]
from daphne.ws_protocol import WebSocketFactory, WebSocketProtocol  # type: ignore[import-untyped]
from twisted.internet import asyncioreactor
from twisted.internet.interfaces import IPushProducer
from twisted.logger import ILogObserver, globalLogBeginner
from zope.interface import implementer, provider

from core.kubernetes.apiserver.http.serve import HEAD_SECONDS, WEBSOCKET_MESSAGE_MAX
from core.simulator.processes.daphne_http import BoundedFactory

NO_TIMEOUT = -1
BODY_STREAM = "body_stream"  # key in the scope, between `create_application` and `_with_body_stream`
MESSAGE_LIMIT = "max_message_size"
"""An application that expects larger messages than WEBSOCKET_MESSAGE_MAX adds this key to its `websocket.accept`."""


class BoundedSocket(WebSocketProtocol):  # type: ignore[misc]
    """A WebSocket on which the browser's messages are bounded, and ours are not: autobahn has one bound for both."""

    maxMessagePayloadSize: int
    refusal = ""

    def handle_reply(self, message: dict[str, Any]) -> None:
        """As daphne's, but with a reason for refusing a handshake, and with a message limit for this socket."""
        if MESSAGE_LIMIT in message:
            self.maxMessagePayloadSize = self.maxFramePayloadSize = message[MESSAGE_LIMIT]
        self.refusal = message.get("reason", "")
        super().handle_reply(message)

    def sendHttpErrorResponse(self, code: int, reason: str, responseHeaders: Any = None) -> None:
        """Refuse the handshake, with the application's reason as the body."""
        body = self.refusal.encode()
        headers = [
            *(responseHeaders or ()),
            ("Content-Type", "text/plain; charset=utf-8"),
            ("Content-Length", len(body)),
        ]
        super().sendHttpErrorResponse(code, reason, headers)
        self.sendData(body)

    def sendMessage(self, *args: Any, **options: Any) -> None:
        """Send it whatever its size; while it is slow to be read, `Backpressure` holds the next."""
        heard, self.maxMessagePayloadSize = self.maxMessagePayloadSize, 0
        try:
            super().sendMessage(*args, **options)
        finally:
            self.maxMessagePayloadSize = heard


@implementer(IPushProducer)
class Backpressure:
    """Tracks whether a socket can accept more data. `writable` is cleared while its send buffer is full."""

    def __init__(self) -> None:
        self.writable = asyncio.Event()
        self.writable.set()

    def pauseProducing(self) -> None:
        """Twisted: the socket's buffer is full."""
        self.writable.clear()

    def resumeProducing(self) -> None:
        """Twisted: it was read."""
        self.writable.set()

    def stopProducing(self) -> None:
        """Twisted: the connection ended."""
        self.writable.set()  # a waiting sender continues and finds the connection closed


@provider(ILogObserver)  # type: ignore[untyped-decorator]
def discard_log(event: Any) -> None:
    """Discard Twisted's log, which only reports disconnects. Django logs the application's errors."""


class Dashboard(daphne.server.Server):  # type: ignore[misc]
    """daphne for `application`. Opened and closed from the event loop that its reactor was put on."""

    def __init__(self, application: Any) -> None:
        super().__init__(
            partial(_with_body_stream, application),
            endpoints=["given"],
            websocket_timeout=NO_TIMEOUT,
            websocket_max_message_size=WEBSOCKET_MESSAGE_MAX,
            websocket_max_frame_size=WEBSOCKET_MESSAGE_MAX,
            server_name="",
        )
        self.connections: dict[Any, dict[str, Any]] = {}
        self.ports: list[Any] = []

    def open(self, listening: socket.socket) -> None:
        """Serve what comes in at a bound socket. As `Server.run`, but for the loop, the signals and the log."""
        reactor: Any = daphne.server.reactor
        self.http_factory = BoundedFactory(self)
        self.ws_factory = self.sockets()
        globalLogBeginner.beginLoggingTo([discard_log], redirectStandardIO=False, discardBuffer=True)
        reactor.startRunning(installSignalHandlers=False)
        reactor.callLater(1, self.application_checker)
        reactor.callLater(2, self.timeout_checker)
        listening.listen(128)
        listening.setblocking(False)
        self.ports.append(reactor.adoptStreamPort(listening.fileno(), listening.family, self.http_factory))
        listening.close()  # the port has its own copy

    def sockets(self) -> WebSocketFactory:
        """Makes the bounded WebSockets; daphne's own are plain ones."""
        factory = WebSocketFactory(self, server=self.server_name)
        factory.protocol = BoundedSocket
        factory.setProtocolOptions(
            autoPingTimeout=self.ping_timeout,
            failByDrop=False,  # an oversized message gets a close frame that names the limit
            closeHandshakeTimeout=HEAD_SECONDS,  # the browser replies only after it has sent the rest of that message
            allowNullOrigin=True,  # who may open a socket is the application's business (core.web.dashboard.routing)
            openHandshakeTimeout=self.websocket_handshake_timeout,
            maxMessagePayloadSize=self.websocket_max_message_size,
            maxFramePayloadSize=self.websocket_max_frame_size,
        )
        return factory

    async def close(self, grace: float) -> None:
        """Accept nothing more, send the browsers away, and give requests `grace` seconds to be answered."""
        for port in self.ports:
            port.stopListening()
        for protocol in tuple(self.connections):
            if isinstance(protocol, WebSocketProtocol):
                protocol.serverClose()
        running = [one["application_instance"] for one in self.connections.values() if "application_instance" in one]
        if running:
            _, late = await asyncio.wait(running, timeout=grace)
            for one in late:
                one.cancel()
            await asyncio.gather(*running, return_exceptions=True)

    def create_application(self, protocol: Any, scope: dict[str, Any]) -> Any:
        """As daphne's, which lets a header of the request, meant for a proxy of its own, say where the pages are."""
        stream = getattr(protocol, "stream", None)
        return super().create_application(protocol, scope | {"root_path": "", BODY_STREAM: stream})

    async def handle_reply(self, protocol: Any, message: dict[str, Any]) -> None:
        """Hand an answer to the connection; of a WebSocket, wait until it can take the next."""
        if message["type"] == "websocket.accept":
            protocol.backpressure = Backpressure()
            if protocol.transport is not None:
                protocol.transport.unregisterProducer()  # the HTTP connection that it was
                protocol.transport.registerProducer(protocol.backpressure, True)
        await super().handle_reply(protocol, message)
        if message["type"] == "websocket.send":
            await protocol.backpressure.writable.wait()


async def _with_body_stream(application: Any, scope: dict[str, Any], receive: Any, send: Any) -> None:
    """Run the application; a streamed body reaches it through `receive`."""
    stream = scope.pop(BODY_STREAM)
    await application(scope, partial(stream.receive, receive) if stream else receive, send)


def put_reactor_on(loop: asyncio.AbstractEventLoop) -> None:
    """Make Twisted work on `loop`.

    daphne installs a reactor when Django loads it, on a loop of its own: before the roles are forked, so that they share
    its file descriptors. It is replaced before anything was asked of it.
    """
    sys.modules.pop("twisted.internet.reactor", None)
    asyncioreactor.install(loop)
    daphne.server.reactor = sys.modules["twisted.internet.reactor"]
