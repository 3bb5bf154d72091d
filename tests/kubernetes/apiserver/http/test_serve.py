"""What the server bounds by itself, before any application hears of a request."""

import asyncio
import logging
import sys
from collections.abc import Iterator
from types import SimpleNamespace
from typing import Any

import pytest
from uvicorn import Config
from uvicorn.server import ServerState

from core.kubernetes.apiserver.http.serve import (
    DISCARD_SECONDS,
    HEAD_MAX,
    HEAD_SECONDS,
    JOINED_MAX,
    LINGER_SECONDS,
    BoundedProtocol,
    JoiningTransport,
    WebSocketProtocol,
    is_ours,
)


class Line(asyncio.Transport):
    """The other end of a connection."""

    def __init__(self) -> None:
        super().__init__()
        self.heard = b""
        self.is_closed = False

    def write(self, data: Any) -> None:
        self.heard += data

    def close(self) -> None:
        self.is_closed = True

    def abort(self) -> None:
        self.is_closed = True

    def is_closing(self) -> bool:
        return self.is_closed

    def pause_reading(self) -> None:
        """The application reads nothing here."""

    resume_reading = pause_reading


class Clock(asyncio.SelectorEventLoop):
    """An event loop whose time is set by hand, and that never waits."""

    now = 0.0

    def time(self) -> float:
        return self.now

    def pass_time(self, seconds: float) -> None:
        self.now += seconds
        self.call_soon(self.stop)
        self.run_forever()


async def application(scope: Any, receive: Any, send: Any) -> None:
    if scope["path"] != "/refuse":
        await asyncio.Event().wait()
    await send({"type": "http.response.start", "status": 413})
    await send({"type": "http.response.body"})


@pytest.fixture
def loop() -> Iterator[Clock]:
    with_time = Clock()
    yield with_time
    for task in asyncio.all_tasks(with_time):
        task.cancel()
    with_time.run_until_complete(asyncio.sleep(0))
    with_time.close()


@pytest.fixture
def connection(loop: Clock) -> tuple[BoundedProtocol, Line]:
    config = Config(application, http=BoundedProtocol, ws="none", lifespan="off", log_config=None)
    protocol, line = BoundedProtocol(config, ServerState(), {}, loop), Line()
    protocol.connection_made(line)
    return protocol, line


HEAD = b"POST / HTTP/1.1\r\nhost: x\r\ntransfer-encoding: chunked\r\n\r\n"


def test_head_that_does_not_end_is_refused(connection: tuple[BoundedProtocol, Line]) -> None:
    protocol, line = connection
    protocol.data_received(b"GET / HTTP/1.1\r\nx: ")
    for _ in range(HEAD_MAX // 1024 + 1):
        protocol.data_received(b"a" * 1024)
    assert line.heard.startswith(b"HTTP/1.1 400 ")
    assert line.is_closed


@pytest.mark.parametrize("sent", [b"", b"GET / HT", b"GET / HTTP/1.1\r\nhost"], ids=["nothing", "a word", "a header"])
def test_head_that_does_not_come_ends_the_connection(
    sent: bytes, connection: tuple[BoundedProtocol, Line], loop: Clock
) -> None:
    protocol, line = connection
    protocol.data_received(sent)
    loop.pass_time(HEAD_SECONDS - 1)
    assert not line.is_closed
    loop.pass_time(2)
    assert line.is_closed


def test_request_may_take_its_time_once_its_head_is_there(
    connection: tuple[BoundedProtocol, Line], loop: Clock
) -> None:
    protocol, line = connection
    protocol.data_received(HEAD)
    loop.pass_time(10 * HEAD_SECONDS)
    assert not line.is_closed


REFUSED = b"POST /refuse HTTP/1.1\r\nhost: x\r\nconnection: %s\r\ntransfer-encoding: chunked\r\n\r\n"


@pytest.mark.parametrize("option", [b"keep-alive", b"close"])
def test_refused_body_is_discarded_for_a_limited_time(connection, loop: Clock, option: bytes) -> None:
    protocol, line = connection
    protocol.data_received(REFUSED % option)
    loop.pass_time(0)
    assert line.heard.startswith(b"HTTP/1.1 413 ")
    chunk = b"%x\r\n%s\r\n" % (1024 * 1024, b"a" * 1024 * 1024)
    while not line.is_closed and loop.now < 2 * DISCARD_SECONDS:
        protocol.data_received(chunk)
        loop.pass_time(1)
    assert DISCARD_SECONDS < loop.now < DISCARD_SECONDS + 3


@pytest.mark.parametrize(("rest", "seconds"), [(b"0\r\n\r\n", 0), (b"", LINGER_SECONDS + 1)], ids=["ends", "silent"])
def test_refused_request_that_asks_to_close_is_closed(connection, loop: Clock, rest: bytes, seconds: float) -> None:
    protocol, line = connection
    protocol.data_received(REFUSED % b"close")
    loop.pass_time(0)
    assert not line.is_closed
    protocol.data_received(rest)
    loop.pass_time(seconds)
    assert line.is_closed


def test_log_tells_our_mistakes_and_not_the_clients() -> None:
    def record(level: int, error: BaseException | None = None) -> logging.LogRecord:
        info = (type(error), error, None) if error else None
        return logging.LogRecord("uvicorn.error", level, __file__, 1, "text", (), info)

    assert is_ours(record(logging.ERROR, ValueError()))
    assert not is_ours(record(logging.WARNING))
    try:
        b"\xff".decode()
    except UnicodeDecodeError:
        assert not is_ours(record(logging.ERROR, sys.exc_info()[1]))


def test_a_refused_handshake_knows_the_certificate_and_logs_no_error(loop: Clock, caplog) -> None:
    scopes = []

    async def refuse(scope: Any, receive: Any, send: Any) -> None:
        scopes.append(scope)
        await send({"type": "websocket.http.response.start", "status": 405, "headers": []})
        await send({"type": "websocket.http.response.body", "body": b""})

    config, line = Config(refuse, ws=WebSocketProtocol, lifespan="off", log_config=None), Line()
    line._extra["ssl_object"] = SimpleNamespace(getpeercert=lambda binary_form: b"certificate")
    protocol = WebSocketProtocol(config, ServerState(), {}, loop)
    protocol.connection_made(line)
    protocol.data_received(
        b"GET / HTTP/1.1\r\nhost: x\r\nupgrade: websocket\r\nconnection: upgrade\r\nsec-websocket-version: 13\r\n"
        b"sec-websocket-key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n"
    )
    logging.getLogger("uvicorn.error").addHandler(caplog.handler)
    loop.pass_time(1)
    logging.getLogger("uvicorn.error").removeHandler(caplog.handler)
    assert line.heard.startswith(b"HTTP/1.1 405 ")
    assert {"tls", "websocket.http.response"} <= scopes[0]["extensions"].keys()
    assert [record.message for record in caplog.records if record.levelno >= logging.ERROR] == []


SIZED, CHUNKED = b"HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\n", b"HTTP/1.1 200 OK\r\n\r\n"


@pytest.mark.parametrize(
    ("written", "sent"),
    [
        pytest.param([SIZED, b"{}"], [SIZED + b"{}"], id="small"),
        pytest.param([SIZED, b"x" * (JOINED_MAX + 1)], [SIZED, b"x" * (JOINED_MAX + 1)], id="large"),
        pytest.param([CHUNKED, SIZED], [CHUNKED, SIZED], id="a stream whose data looks like a head"),
    ],
)
def test_a_head_waits_only_for_a_body_of_known_length(written: list[bytes], sent: list[bytes]) -> None:
    writes: list[bytes] = []
    transport = JoiningTransport(SimpleNamespace(write=writes.append, close=None, is_closing=None))
    for data in written:
        transport.write(data)
    assert writes == sent


@pytest.mark.parametrize(
    ("length", "extra", "status"),
    [(HEAD_MAX - 500, b"", b"403"), (HEAD_MAX + 500, b"", b"414"), (10, b"Transfer-Encoding: chunked\r\n", b"400")],
)
def test_every_handshake_gets_a_response(loop, length, extra, status):
    async def refuse(scope, receive, send):
        await send({"type": "websocket.close"})

    line = Line()
    protocol = WebSocketProtocol(Config(refuse, log_config=None), ServerState(), {}, _loop=loop)
    protocol.connection_made(line)
    protocol.data_received(
        b"GET /exec?command=" + b"x" * length + b" HTTP/1.1\r\nHost: h\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
        b"Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13\r\n" + extra + b"\r\n"
    )
    loop.pass_time(0)
    assert line.heard.startswith(b"HTTP/1.1 " + status)
