"""What the dashboard's door bounds by itself, before any page hears of a request."""

import asyncio
from collections.abc import AsyncIterator
from typing import Any

import pytest
from twisted.internet.error import ConnectionDone
from twisted.internet.task import Clock
from twisted.internet.testing import StringTransport
from twisted.python.failure import Failure

from core.kubernetes.apiserver.http.serve import DISCARD_SECONDS, HEAD_SECONDS, WEBSOCKET_MESSAGE_MAX, is_ours
from core.simulator.processes.daphne_http import BUFFER_BYTES, BoundedChannel, BoundedFactory
from core.simulator.processes.daphne_server import Dashboard
from core.web.dashboard.routing import with_message_limit

OK = {"type": "http.response.start", "status": 200, "headers": [(b"content-length", b"2")]}
HANDSHAKE = (
    b"GET /ws/ HTTP/1.1\r\nhost: x\r\nupgrade: websocket\r\nconnection: upgrade\r\n"
    b"sec-websocket-version: 13\r\nsec-websocket-key: MDEyMzQ1Njc4OWFiY2RlZg==\r\n\r\n"
)


LONG = "a" * (2 * WEBSOCKET_MESSAGE_MAX)


class Line(StringTransport):
    """The other end of a connection."""

    is_cut = is_paused = is_half_closed = False

    def abortConnection(self) -> None:
        self.is_cut = True

    def loseWriteConnection(self) -> None:
        self.is_half_closed = True

    def resumeProducing(self) -> None:
        self.is_paused = False

    def pauseProducing(self) -> None:
        self.is_paused = True

    @property
    def is_closed(self) -> bool:
        return self.is_cut or self.disconnecting


class Door:
    """A door with a connection, an application that says ok, and a clock that is set by hand."""

    def __init__(self) -> None:
        self.scopes: list[Any] = []
        self.heard: list[Any] = []  # by the application
        self.may_read = asyncio.Event()
        self.may_read.set()
        self.clock, self.line = Clock(), Line()
        self.dashboard = Dashboard(self.application)
        self.dashboard.ws_factory = self.dashboard.sockets()
        factory = BoundedFactory(self.dashboard)
        factory.reactor = self.clock
        self.channel: BoundedChannel = factory.buildProtocol(None)
        self.channel.makeConnection(self.line)

    async def application(self, scope: Any, receive: Any, send: Any) -> None:
        self.scopes.append(scope)
        if scope["type"] == "websocket":
            await send({"type": "websocket.accept"})
            await send({"type": "websocket.send", "text": "first"})
            await send({"type": "websocket.send", "text": "second"})
            await send({"type": "websocket.send", "text": LONG + "third"})
            await receive()
            self.heard.append(await receive())
            return
        await self.may_read.wait()
        while scope["path"] != "/refuse":
            self.heard.append(await receive())
            if not self.heard[-1].get("more_body"):
                break
        await send(OK)
        await send({"type": "http.response.body", "body": b"ok"})

    async def hears(self, data: bytes) -> None:
        """What the transport has read goes to whoever is its protocol by now."""
        getattr(self.line, "protocol", self.channel).dataReceived(data)
        for _ in range(10):
            await asyncio.sleep(0)

    @property
    def answer(self) -> bytes:
        return bytes(self.line.value())


@pytest.fixture
async def door() -> AsyncIterator[Door]:
    opened = Door()
    yield opened
    opened.channel.connectionLost(Failure(ConnectionDone()))
    for task in asyncio.all_tasks() - {asyncio.current_task()}:
        task.cancel()


GET = b"GET / HTTP/1.1\r\nhost: x\r\n\r\n"


@pytest.mark.parametrize("before", [b"", GET], ids=["first", "later"])
@pytest.mark.parametrize("sent", [b"", b"GET / HT", b"GET / HTTP/1.1\r\nhost"], ids=["nothing", "a word", "a header"])
async def test_head_that_does_not_come_ends_the_connection(door: Door, before: bytes, sent: bytes) -> None:
    if before:
        await door.hears(before)
        sent = sent or b"G"
    await door.hears(sent)
    door.clock.advance(HEAD_SECONDS - 1)
    assert not door.line.is_closed
    door.clock.advance(2)
    assert door.line.is_cut


async def test_head_that_drips_ends_the_connection(door: Door) -> None:
    for _ in range(int(HEAD_SECONDS) + 1):
        await door.hears(b"a")
        door.clock.advance(1)
    assert door.line.is_cut


async def test_head_that_does_not_end_ends_the_connection(door: Door) -> None:
    await door.hears(b"GET / HTTP/1.1\r\nx: " + b"a" * 70_000)
    assert door.line.is_closed
    assert not door.scopes


async def test_request_may_take_its_time_once_its_head_is_there(door: Door) -> None:
    await door.hears(b"POST / HTTP/1.1\r\nhost: x\r\ncontent-length: 2\r\n\r\na")
    door.clock.advance(2 * HEAD_SECONDS)
    await door.hears(b"b")
    assert door.answer.startswith(b"HTTP/1.1 200 ")


LARGE = b"a" * 4 * BUFFER_BYTES
FRAMINGS = {
    "counted": (b"content-length: %d\r\n\r\n" % (2 * len(LARGE)), LARGE, LARGE),
    "chunked": (b"transfer-encoding: chunked\r\n\r\n", b"%x\r\n%s" % (2 * len(LARGE), LARGE), LARGE + b"\r\n0\r\n\r\n"),
}
framings = pytest.mark.parametrize(("head", "first", "rest"), FRAMINGS.values(), ids=FRAMINGS)


@framings
async def test_large_body_is_read_at_the_pace_of_the_application(door: Door, head: bytes, first: bytes, rest: bytes):
    door.may_read.clear()
    await door.hears(b"POST / HTTP/1.1\r\nhost: x\r\n" + head + first)
    assert (len(door.scopes), door.line.is_paused) == (1, True)
    door.may_read.set()
    await door.hears(b"")
    assert not door.line.is_paused
    await door.hears(rest)
    assert b"".join(message["body"] for message in door.heard) == 2 * LARGE
    await door.hears(GET)
    assert door.answer.count(b"HTTP/1.1 200 ") == 2


@framings
async def test_rest_of_a_refused_body_is_discarded_without_a_reset(door: Door, head: bytes, first: bytes, rest: bytes):
    await door.hears(b"POST /refuse HTTP/1.1\r\nhost: x\r\n" + head + first)
    assert door.answer.endswith(b"ok")
    assert b"Connection: close" in door.answer
    await door.hears(rest + GET)
    assert (len(door.scopes), door.line.is_half_closed, door.line.is_paused) == (1, True, False)
    for _ in range(int(DISCARD_SECONDS)):
        assert not door.line.is_closed
        await door.hears(LARGE)
        door.clock.advance(1)
    assert door.line.is_cut


@pytest.mark.parametrize(
    ("path", "length", "code"), [(b"/", 9, b"100"), (b"/", 10**9, b"100"), (b"/refuse", 10**9, b"200")]
)
async def test_client_is_asked_to_continue_only_for_a_body_that_is_read(
    door: Door, path: bytes, length: int, code: bytes
):
    await door.hears(
        b"POST %s HTTP/1.1\r\nhost: x\r\nexpect: 100-continue\r\ncontent-length: %d\r\n\r\n" % (path, length)
    )
    assert door.answer.split()[1] == code


async def test_application_learns_that_a_client_left_in_the_middle_of_its_body(door: Door) -> None:
    await door.hears(b"POST / HTTP/1.1\r\nhost: x\r\n" + b"".join(FRAMINGS["counted"][:2]))
    door.channel.connectionLost(Failure(ConnectionDone()))
    for _ in range(10):
        await asyncio.sleep(0)
    assert door.heard[-1] == {"type": "http.disconnect"}


async def test_no_client_says_where_the_pages_are(door: Door) -> None:
    await door.hears(b"GET /a HTTP/1.1\r\nhost: x\r\ndaphne-root-path: /evil\r\n\r\n")
    assert [(scope["path"], scope["root_path"]) for scope in door.scopes] == [("/a", "")]


@pytest.mark.parametrize(
    "raw",
    [
        b"\x16\x03\x01\x02\x00\x01\x00\x01\xfc\x03\x03\r\n\r\n",
        b"GET\r\n\r\n",
        b"GET /\xff HTTP/1.1\r\nhost: x\r\n\r\n",
        b"\xff / HTTP/1.1\r\nhost: x\r\n\r\n",
        b"GET /%ff%00 HTTP/1.1\r\nhost: x\r\n\r\n",
        b"GET / HTTP/9.9\r\n\r\n",
        b"GET / HTTP/1.1\r\nhost x\r\n\r\n",
        b"GET / HTTP/1.1\r\nx: \x00\r\n\r\n",
        b"POST / HTTP/1.1\r\ncontent-length: -1\r\n\r\n",
        b"POST / HTTP/1.1\r\ncontent-length: 1\r\ncontent-length: 2\r\n\r\n",
        b"POST / HTTP/1.1\r\ntransfer-encoding: chunked\r\n\r\nzz\r\n",
        b"POST / HTTP/1.1\r\ncontent-type: multipart/form-data; boundary=\r\ncontent-length: 1\r\n\r\na",
        b"GET /ws/ HTTP/1.1\r\nhost: x\r\nupgrade: websocket\r\n\r\n",
        HANDSHAKE.replace(b"13", b"99"),
        HANDSHAKE.replace(b"host: x", b"host: x\r\ncontent-length: 99999"),
        b"POST /\xff HTTP/1.1\r\ncontent-length: 99999\r\n\r\nabc",
        b"POST / HTTP/1.1\r\na.b: c\r\ncontent-length: 99999\r\n\r\nabc",
        HANDSHAKE + b"\xff\xff\xff\xff\xff\xff\xff\xff",
    ],
    ids=lambda raw: repr(raw[:30]),
)
async def test_nonsense_is_no_error_of_ours(door: Door, raw: bytes, caplog: pytest.LogCaptureFixture) -> None:
    await door.hears(raw)
    assert [record for record in caplog.records if is_ours(record)] == []
    assert b" 500 " not in door.answer.split(b"\r\n")[0]


async def test_browser_that_does_not_read_is_waited_for_and_not_buffered_for(door: Door) -> None:
    accepted = door.line.registerProducer

    def register(producer: Any, streaming: bool) -> None:
        accepted(producer, streaming)
        producer.pauseProducing()  # nothing more fits into its window

    door.line.registerProducer = register  # type: ignore[method-assign]
    await door.hears(HANDSHAKE)
    assert b"first" in door.answer
    assert b"second" not in door.answer
    door.line.producer.resumeProducing()
    await asyncio.sleep(0)
    await asyncio.sleep(0)
    assert b"second" in door.answer


def frame(text: bytes) -> bytes:
    """A browser's message, masked with zeros (RFC 6455, 5.2)."""
    return b"\x81\xff" + len(text).to_bytes(8) + bytes(4) + text


@pytest.mark.parametrize("over", [0, 1])
async def test_only_what_a_browser_says_is_bounded(door: Door, over: int) -> None:
    await door.hears(HANDSHAKE)
    assert b"athird" in door.answer
    await door.hears(frame(b"b" * (WEBSOCKET_MESSAGE_MAX + over)))
    assert len(door.heard) == 1 - over
    assert (b"limit of %d" % WEBSOCKET_MESSAGE_MAX in door.answer[-200:]) == bool(over)


async def test_application_can_raise_the_message_limit_of_its_socket(door: Door) -> None:
    door.dashboard.application = with_message_limit(len(LONG), door.application)
    await door.hears(HANDSHAKE)
    await door.hears(frame(LONG.encode()))
    assert [message["text"] for message in door.heard] == [LONG]
    await door.hears(frame(LONG.encode() + b"a"))
    assert b"limit of %d" % len(LONG) in door.answer[-200:]


async def test_refused_handshake_gives_the_reason(door: Door) -> None:
    async def refuse(scope: Any, receive: Any, send: Any) -> None:
        await send({"type": "websocket.close", "reason": "not from here"})

    door.dashboard.application = refuse
    await door.hears(HANDSHAKE)
    assert door.answer.startswith(b"HTTP/1.1 403 ")
    assert door.answer.endswith(b"\r\n\r\nnot from here")


IMMUTABLE = {b"Cache-Control": b"public, max-age=9, immutable", b"Vary": b"Accept-Encoding", b"Content-Length": b"2"}
REQUEST = b"GET /a HTTP/1.1\r\nhost: x\r\ncookie: a=1\r\naccept-encoding: gzip\r\n\r\n"


@pytest.mark.parametrize(
    ("headers", "second", "calls"),
    [
        ({}, REQUEST.replace(b"a=1", b"a=2"), 1),
        ({}, REQUEST.replace(b"gzip", b"br"), 2),
        ({}, REQUEST.replace(b"/a", b"/a?1"), 2),
        ({}, REQUEST.replace(b"GET", b"POST"), 2),
        ({}, REQUEST.replace(b"cookie", b"via"), 2),
        ({b"Cache-Control": b"no-cache"}, REQUEST, 2),
        ({b"Vary": b"Cookie"}, REQUEST, 2),
        ({b"Set-Cookie": b"a=3"}, REQUEST, 2),
    ],
    ids=["equal", "encoding", "query", "method", "proxy", "mutable", "personal", "cookie"],
)
async def test_only_an_immutable_response_to_an_equal_request_is_reused(door, monkeypatch, headers, second, calls):
    monkeypatch.setitem(OK, "headers", list((IMMUTABLE | headers).items()))
    await door.hears(REQUEST)
    first = door.answer
    await door.hears(second)
    assert (door.answer, len(door.scopes)) == (first * 2, calls)


@pytest.fixture
async def warm(door: Door, monkeypatch: pytest.MonkeyPatch) -> Door:
    """A connection whose cache has the response to `REQUEST`."""
    monkeypatch.setitem(OK, "headers", list(IMMUTABLE.items()))
    await door.hears(REQUEST)
    return door


async def test_cached_response_needs_no_request_object(warm):
    first, warm.channel.requestFactory = warm.answer, None
    await warm.hears(REQUEST)
    assert warm.answer == first * 2


@pytest.mark.parametrize(
    ("before", "method"),
    [(b"FOR", "FORGET"), (b"POST / HTTP/1.1\r\ncontent-length: %d\r\n\r\n" % len(REQUEST), "POST")],
    ids=["line", "body"],
)
async def test_cache_does_not_answer_part_of_another_request(warm, before, method):
    await warm.hears(before)
    await warm.hears(REQUEST)
    assert [scope["method"] for scope in warm.scopes] == ["GET", method]


async def test_cached_response_does_not_overtake_an_earlier_one(warm):
    first = warm.answer
    warm.may_read.clear()
    await warm.hears(REQUEST.replace(b"/a", b"/b"))
    await warm.hears(REQUEST)
    assert warm.answer == first


async def test_request_with_a_body_is_not_cached(warm):
    for _ in range(2):
        await warm.hears(REQUEST.replace(b"cookie: a=1", b"content-length: 0"))
    assert len(warm.scopes) == 3


@pytest.mark.parametrize(
    ("sent", "is_closed"),
    [
        (REQUEST, False),
        (REQUEST.replace(b"1.1", b"1.0"), True),
        (REQUEST.replace(b"cookie: a=1", b"connection: close"), True),
    ],
    ids=["keep-alive", "http-1.0", "close"],
)
async def test_cached_response_ends_the_connection_only_if_the_first_did(warm, sent, is_closed):
    warm.line.clear()
    await warm.hears(sent)
    channel, line = warm.channel.factory.buildProtocol(None), Line()
    channel.makeConnection(line)
    channel.dataReceived(sent)
    warm.clock.advance(HEAD_SECONDS)
    assert (line.value(), line.is_closed) == (warm.answer, is_closed)
