"""Runs the HTTPS listener of the Kubernetes API with uvicorn. `processes.web` starts it beside the dashboard's.

uvicorn hands a body over piece by piece and reads no further than the application asks, so it can refuse what is too large
while it arrives. What uvicorn leaves open is bounded here: how large the head of a request may be and how long it may take
to come, and for how long the rest of a refused body is discarded so that the client still gets its response.
"""

import asyncio
import logging
import socket
import ssl
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import uvicorn
from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol
from uvicorn.protocols.websockets.websockets_sansio_impl import WebSocketsSansIOProtocol
from websockets.http11 import Request

from core.kubernetes.apiserver.http.certificates import ServerCertificate

WEBSOCKET_MESSAGE_MAX = 65_536  # bytes, on the dashboard's port
STREAM_MESSAGE_MAX = 1025 << 10  # bytes; the Python client forwards a port in messages of 1 MiB and one byte
SUBPROTOCOLS = "Sec-WebSocket-Protocol"
HEAD_MAX = 65_536  # bytes of a request before its body
DISCARD_SECONDS = 300.0  # for the rest of a refused body; many clients read the response only after sending all of it
LINGER_SECONDS = 2.0  # of silence that end a refused request with `Connection: close`
HEAD_SECONDS = 20.0  # from a connection, or from the first byte of a later request, to the end of the head
IDLE_SECONDS = 120  # longer than Go's clients keep an idle connection, so that closing it never loses a request
JOINED_MAX = 16_384  # bytes of a body that are copied to join its head; a TLS record holds no more
CANNOT_LISTEN = "cannot listen on {host}:{port}: {why}"


class CannotListen(OSError):
    """The server cannot listen on an address. The message has the address and the reason."""


class JoiningTransport:
    """The transport of one response. It sends a head that announces a length together with the start of the body.

    Two writes would be two TLS records and two packets, each of which wakes the client.
    """

    def __init__(self, transport: asyncio.Transport) -> None:
        self.close, self.is_closing, self._write = transport.close, transport.is_closing, transport.write
        self._head: bytes | None = None  # None until the first write

    def write(self, data: bytes) -> None:
        """Send `data`, but hold back headers with a Content-Length until the body starts."""
        if self._head is None and b"\r\ncontent-length: " in data:
            self._head = data
            return
        head, self._head = self._head or b"", b""
        if head and len(data) <= JOINED_MAX:
            data = head + data
        elif head:
            self._write(head)
        self._write(data)


class BoundedProtocol(HttpToolsProtocol):
    """An HTTP connection that limits the size of request headers, and the time that they take to arrive."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.head_size = 0
        self.head_timer: asyncio.TimerHandle | None = None
        self.linger_timer: asyncio.TimerHandle | None = None
        self.discard_until: float | None = None
        self.close_after_body = False
        self.tls: dict[str, Any] = {}

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        """Read the client certificate, and start the timeout for the first request's headers."""
        super().connection_made(transport)
        self.tls = tls_extension(transport)
        self._expect_head()

    def connection_lost(self, exc: Exception | None) -> None:
        """Cancel the connection's timers."""
        self._have_head()
        self._stop_lingering()
        super().connection_lost(exc)

    def data_received(self, data: bytes | memoryview) -> None:
        """Parse incoming data, and respond with status 400 if the headers exceed their size limit."""
        super().data_received(data)
        if self.head_timer is None:
            return
        self.head_size += len(data)
        if self.head_size > HEAD_MAX:
            self._have_head()
            self.send_400_response("Request header too large.")

    def on_message_begin(self) -> None:
        """Add the TLS extension to a new request's scope, and start the timeout for its headers."""
        super().on_message_begin()
        if self.tls:
            self.scope["extensions"] = self.tls
        self._expect_head()

    def on_headers_complete(self) -> None:
        """Stop the header timeout, and keep the connection open until the body ends, because closing it would cause a
        reset.
        """
        self._have_head()
        previous = self.cycle
        super().on_headers_complete()
        if self.cycle is previous:
            return
        if self.scope["method"] != "HEAD":
            self.cycle.transport = JoiningTransport(self.transport)  # type: ignore[assignment]
        if not self.cycle.keep_alive:
            self.close_after_body = self.cycle.keep_alive = True

    def on_body(self, body: bytes) -> None:
        """Receive part of the body. If the response is already sent, discard it, for at most DISCARD_SECONDS."""
        super().on_body(body)
        if self.cycle is not None and self.cycle.response_complete:
            self.discard_until = self.discard_until or self.loop.time() + DISCARD_SECONDS
            self._linger()
            if self.loop.time() > self.discard_until:
                self.transport.abort()

    def on_message_complete(self) -> None:
        """The body has ended, so the connection may close."""
        super().on_message_complete()
        if self.close_after_body:
            self.shutdown()

    def on_response_complete(self) -> None:
        """Limit the wait for the rest of the request body, which a client may never send after an early response."""
        super().on_response_complete()
        self._linger()

    def _linger(self) -> None:
        if self.close_after_body and not self.transport.is_closing():
            self._stop_lingering()
            self.linger_timer = self.loop.call_later(LINGER_SECONDS, self.transport.close)

    def _stop_lingering(self) -> None:
        if self.linger_timer is not None:
            self.linger_timer.cancel()

    def _expect_head(self) -> None:
        self.head_size, self.discard_until = 0, None
        if self.head_timer is None:
            self.head_timer = self.loop.call_later(HEAD_SECONDS, self.transport.abort)

    def _have_head(self) -> None:
        if self.head_timer is not None:
            self.head_timer.cancel()
            self.head_timer = None


class WebSocketProtocol(WebSocketsSansIOProtocol):
    """A WebSocket connection that knows its client certificate, and whose handshake can be refused with a response."""

    def data_received(self, data: bytes) -> None:
        """Respond to a handshake that cannot be parsed. uvicorn would leave the client waiting."""
        if self.handshake_initiated:
            super().data_received(data)
            return
        self.conn.receive_data(data)
        if self.conn.handshake_exc is None:
            self.handle_events()
            return
        self.handshake_complete = self.close_sent = True
        response = b"".join(self.conn.data_to_send())
        self.transport.write(response or self.conn.reject(400, "Invalid WebSocket handshake.\n").serialize())
        self.transport.close()

    def handle_connect(self, event: Request) -> None:
        """Hide the subprotocols from `websockets`, which refuses kubectl's `SPDY/3.1+portforward.k8s.io` for its slash."""
        self.offered = [name.strip() for line in event.headers.get_all(SUBPROTOCOLS) for name in line.split(",")]
        if self.offered:
            del event.headers[SUBPROTOCOLS]
        super().handle_connect(event)

    async def run_asgi(self) -> None:
        """Add the subprotocols and the TLS extension to the scope."""
        self.scope["subprotocols"] = self.offered
        self.scope["extensions"] = self.scope.get("extensions", {}) | tls_extension(self.transport)
        await super().run_asgi()

    async def send(self, message: Any) -> None:
        """Send an ASGI message. After an HTTP response, mark the handshake as complete, or uvicorn would log an error."""
        await super().send(message)
        if message["type"] == "websocket.http.response.body" and not message.get("more_body"):
            self.handshake_complete = True


def tls_extension(transport: asyncio.Transport) -> dict[str, Any]:
    """ASGI's TLS extension with the client's certificate; empty if the client presented none."""
    connection = transport.get_extra_info("ssl_object")
    certificate = connection.getpeercert(binary_form=True) if connection is not None else None
    return {"tls": {"client_cert_chain": (ssl.DER_cert_to_PEM_cert(certificate),)}} if certificate else {}


def is_ours(record: logging.LogRecord) -> bool:
    """Return whether a log record is about a server error. Errors that clients cause are not logged."""
    error = record.exc_info[1] if record.exc_info else None
    return record.levelno >= logging.ERROR and not isinstance(error, UnicodeDecodeError)


class Listener(uvicorn.Server):
    """A uvicorn server for one port. It leaves signal handling to `processes.web`."""

    @contextmanager
    def capture_signals(self) -> Iterator[None]:
        """Install no signal handlers, unlike uvicorn's default."""
        yield

    def __init__(self, config: uvicorn.Config) -> None:
        super().__init__(config)
        self._stopping = asyncio.Event()

    def stop(self) -> None:
        """Begin to shut down. Call it from the event loop."""
        self.should_exit = True
        self._stopping.set()

    async def main_loop(self) -> None:
        """Wait for `stop`. uvicorn's own loop wakes ten times a second, which an idle instance would notice."""
        await self._stopping.wait()


def listen(host: str, port: int, *, is_shared: bool = False) -> socket.socket:
    """Return a bound socket. The kernel spreads connections over the processes that share a port. Raises CannotListen."""
    opened = socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET)
    opened.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    opened.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, is_shared)
    try:
        opened.bind((host, port))
    except OSError as error:
        opened.close()
        raise CannotListen(CANNOT_LISTEN.format(host=host, port=port, why=error.strerror or error)) from None
    return opened


def create_listener(application: Any, *, tls: ssl.SSLContext | None = None) -> Listener:
    """Return a configured uvicorn server for an ASGI application. Without `tls`, it serves plain HTTP."""
    config = uvicorn.Config(
        application,
        http=BoundedProtocol,
        ws=WebSocketProtocol,
        ws_max_size=STREAM_MESSAGE_MAX,
        ws_ping_timeout=None,  # a client whose input is held up cannot get its pong through
        ws_per_message_deflate=False,
        lifespan="off",
        log_config=None,
        access_log=False,
        proxy_headers=False,
        server_header=False,
        date_header=False,  # the application adds it
        timeout_keep_alive=IDLE_SECONDS,
    )
    config.load()
    config.ssl = tls
    return Listener(config)


def tls_context(files: ServerCertificate) -> ssl.SSLContext:
    """Return the server's TLS context: TLS 1.2 or newer, with optional client certificates from the instance's CA.

    A certificate from another CA fails the handshake, where kube-apiserver responds with status 401.
    """
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    context.load_cert_chain(files.certificate, files.key)
    context.load_verify_locations(files.authority)
    context.verify_mode = ssl.CERT_OPTIONAL
    context.set_alpn_protocols(["http/1.1"])
    return context
