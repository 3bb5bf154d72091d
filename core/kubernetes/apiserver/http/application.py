"""The ASGI application of the Kubernetes API, which bypasses Django's middleware.

It reads a request, calls `Router.answer` in a thread, where database access is allowed, and sends the response. Watches
continue as streams in the event loop. Reads and writes use separate thread pools, so that writes that wait for an etcd
leader never block reads.
"""

import asyncio
import logging
from collections.abc import Awaitable, Callable, Iterator, MutableMapping
from concurrent.futures import Executor
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any

from core import background
from core.kubernetes.apiserver.http import podlogs, websocket
from core.kubernetes.apiserver.http.incoming import BODY_MAX, Incoming, too_large
from core.kubernetes.apiserver.http.paths import meant_by
from core.kubernetes.apiserver.http.responses import Answer, Deferred, Response, Stream, Upgrade, head_of, of_error
from core.kubernetes.apiserver.http.router import Continuation, Lookup, Router, too_many_requests
from core.kubernetes.apiserver.http.streams.socket import Receive, Send, Socket, race
from core.kubernetes.apiserver.http.write_queues import WriteQueues
from core.lib.instance.usage import SharedCounts
from core.lib.kube.errors import ApiError, MethodNotAllowed, TooManyRequests, Unavailable
from core.lib.kube.streams import Connection, Opener, Target

Scope = MutableMapping[str, Any]

READERS, WRITERS = 4, 16  # threads; each has a database connection of its own
PATIENT = 48  # threads, created on demand, for requests that may wait for a quorum, such as those of a whole class
BULKY = 256 * 1024  # bytes; JSON takes up to fifty times its size once it is read, so larger bodies are
BULKY_WRITERS = 2  # dealt with by these threads only
BODIES_MAX = 64 * 1024 * 1024  # bytes of bodies that arrive or wait at once, twenty of the largest
INFLIGHT_MAX = 400  # requests at once, as --max-requests-inflight of the real server
TOO_MANY = "too many requests, please try again later"
NO_WEBSOCKETS = "the server does not support watches over WebSocket"
EXAM_CHECK_SECONDS = 5.0  # between two checks of whether an exam closes the cluster of an open stream
READING = ("GET", "HEAD")

log = logging.getLogger(__name__)


def certificate_of(scope: Scope) -> str:
    """Return the client certificate from ASGI's TLS extension as PEM, or '' if the client presented none."""
    chain = scope.get("extensions", {}).get("tls", {}).get("client_cert_chain") or ("",)
    return str(chain[0])


class Gone(Exception):
    """The client went away before its request was complete."""


class Body:
    """The body of one request, while it arrives and until it is answered."""

    def __init__(self, application: KubernetesApplication) -> None:
        self.application = application
        self.chunks: list[bytes] = []
        self.size = 0

    def add(self, chunk: bytes) -> None:
        """Append a chunk of the body. Raises TooLarge, or TooManyRequests if large bodies take too much memory in total."""
        self.chunks.append(chunk)
        self.size += len(chunk)
        self.application.bodies += len(chunk)
        if self.size > BODY_MAX:
            raise too_large()
        if self.size > BULKY and self.application.bodies > BODIES_MAX:
            raise TooManyRequests(TOO_MANY, retry_after=1)

    def whole(self) -> bytes:
        """Return the complete body and release its chunks. Call this only once."""
        chunks, self.chunks = self.chunks, []
        return chunks[0] if len(chunks) == 1 else b"".join(chunks)


async def no_streams(cluster_id: int, target: Target) -> Connection:
    """Refuse every stream, for an API server without nodes."""
    raise Unavailable(podlogs.NO_LINE)


class KubernetesApplication:
    """The ASGI application that serves the Kubernetes API of all clusters.

    `lookup` finds the API server of a cluster by name, `wall` is the wall clock in seconds since the Unix epoch, and
    `streams` opens streams to the nodes.
    """

    def __init__(
        self,
        lookup: Lookup,
        wall: Callable[[], float],
        *,
        streams: Opener = no_streams,
        readers: Executor | None = None,
        writers: Executor | None = None,
    ) -> None:
        self.streams, self.wall = streams, wall
        self.bulky = writers or background.Pool(BULKY_WRITERS, "api-bulky")
        self.readers = readers or background.Pool(READERS, "api-read")
        self.writers = writers or background.Pool(WRITERS, "api-write")
        self.patient = writers or background.Pool(PATIENT, "api-patient")
        self.patient_writers = writers or background.Pool(PATIENT, "api-patient-write")
        self.router = Router(lookup, wall, self.readers)
        self.write_queues = WriteQueues(self.router)
        self.inflight = SharedCounts("api-inflight")  # cluster → requests
        self.bodies = 0  # bytes of them in memory

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Serve one HTTP or WebSocket request. A client's error becomes a response, and is not raised."""
        if scope["type"] == "websocket":
            await self.handshake(scope, receive, send)
            return
        try:
            with self.holding() as body:
                incoming = await self.read(scope, receive, body)
                answer = await self.answer(incoming)
        except Gone:
            return
        except ApiError as error:
            await self.reply(scope, of_error(error), "", receive, send)  # what is left of the body, the server discards
            return
        receive = partial(self.disconnect, incoming, receive)
        if incoming.delay:  # here, the request holds no thread and does not count as in flight
            try:
                await race(asyncio.sleep(incoming.delay), self.left(receive))
            except asyncio.CancelledError:  # at shutdown, uvicorn would report a stored write as status 500
                if not isinstance(answer, Response):
                    raise
        if isinstance(answer, Response) and answer.held:
            await asyncio.sleep(answer.held)
        assert not isinstance(answer, Upgrade)
        if isinstance(answer, Deferred):
            try:
                await race(answer.serve(partial(self.streams, answer.cluster_id), send), self.left(receive))
                return
            except ApiError as error:
                answer = of_error(error)
        await self.reply(scope, answer, incoming.audit_id, receive, send)

    async def handshake(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Upgrade a request for a stream or a log. Any other handshake gets the response to the same HTTP request."""
        await receive()  # websocket.connect
        if "websocket.http.response" not in scope.get("extensions", {}):
            await send({"type": "websocket.close", "code": 1008})
            return
        path = scope.get("raw_path") or scope["path"].encode()
        path = path.partition(b"?")[0]
        incoming = Incoming("GET", path, scope["query_string"], scope["headers"], b"", certificate_of(scope), True)
        answer = await self.answer(incoming)
        assert not isinstance(answer, Deferred)
        if isinstance(answer, Upgrade):
            socket = Socket(scope.get("subprotocols") or (), receive, send)
            try:
                with suppress(OSError):  # the client has left
                    await self.until_exam(incoming, answer.serve(partial(self.streams, answer.cluster_id), socket))
                return
            except ApiError as error:
                answer = of_error(error)
        elif isinstance(answer, Response) and answer.held:
            await asyncio.sleep(answer.held)
        elif answer.content_type == podlogs.TEXT and path.rstrip(b"/").endswith(b"/log"):
            try:
                messages = websocket.as_messages(send, websocket.choose_protocol(scope.get("subprotocols") or ()))
            except ApiError as error:
                answer = of_error(error)
            else:
                receive = partial(self.disconnect, incoming, receive)
                await self.reply({"method": "GET"}, answer, incoming.audit_id, receive, messages)
                return
        if isinstance(answer, Stream):
            answer = of_error(MethodNotAllowed(NO_WEBSOCKETS))
        head = {"status": answer.code, "headers": head_of(answer, incoming.audit_id, self.wall())}
        await send({"type": "websocket.http.response.start", **head})
        await send({"type": "websocket.http.response.body", "body": answer.body})

    @contextmanager
    def holding(self) -> Iterator[Body]:
        """Yield a request body whose size counts toward the server's memory limit until the block ends."""
        body = Body(self)
        try:
            yield body
        finally:
            self.bodies -= body.size

    async def read(self, scope: Scope, receive: Receive, body: Body) -> Incoming:
        """Receive a request and its whole body. Raises TooLarge as early as possible, TooManyRequests, or Gone."""
        headers = scope["headers"]
        declared = next((value for name, value in headers if name == b"content-length"), b"0")
        if declared.isdigit() and (len(declared) > 12 or int(declared) > BODY_MAX):
            raise too_large()
        more = True
        while more:
            message = await receive()
            if message["type"] == "http.disconnect":
                raise Gone
            if chunk := message.get("body"):
                body.add(chunk)
            more = message.get("more_body", False)
        path = scope.get("raw_path") or scope["path"].encode()
        return Incoming(
            scope["method"],
            path.partition(b"?")[0],
            scope["query_string"],
            headers,
            body.whole(),
            certificate_of(scope),
            accepts_chunks=scope["method"] == "GET",
        )

    async def answer(self, incoming: Incoming) -> Answer:
        """Handle a request in a thread pool, or return status 429 if too many are in flight overall or for its cluster.

        Large bodies and requests to broken clusters have their own pools, so that they delay only each other.
        """
        if self.inflight.total() >= INFLIGHT_MAX:
            return of_error(TooManyRequests(TOO_MANY, retry_after=1))
        name = meant_by(incoming.raw_path)
        if self.inflight[name] >= self.router.directory.places(name):
            return too_many_requests()
        threads = self.readers if incoming.method in READING else self.writers
        directory = self.router.directory
        if not directory.is_prompt(name) or directory.has_webhooks(name, for_read=incoming.method in READING):
            threads = self.patient if incoming.method in READING else self.patient_writers
        if len(incoming.body) > BULKY:
            threads = self.bulky
        self.inflight.add(name, 1)
        try:
            loop = asyncio.get_running_loop()
            if threads is not self.writers or incoming.method in READING:
                return await loop.run_in_executor(threads, self.router.answer, incoming)
            found = await self.write_queues.answer(name, incoming, threads)
            if isinstance(found, Continuation):
                return await loop.run_in_executor(self.patient_writers, found.finish)
            return found
        except Exception:
            log.exception("%s %s failed", incoming.method, incoming.raw_path)
            return of_error(ApiError("an unexpected error occurred; see the server log for details"))
        finally:
            self.inflight.add(name, -1)

    async def reply(self, scope: Scope, answer: Response | Stream, audit_id: str, receive: Receive, send: Send) -> None:
        """Send the response headers, and then the whole body or a stream."""
        code = answer.code if isinstance(answer, Response) else 200
        await send({"type": "http.response.start", "status": code, "headers": head_of(answer, audit_id, self.wall())})
        if isinstance(answer, Response):
            body = b"" if scope["method"] == "HEAD" else answer.body
            await send({"type": "http.response.body", "body": body})
        else:
            await self.stream(answer, receive, send)

    async def stream(self, answer: Stream, receive: Receive, send: Send) -> None:
        """Send chunk after chunk until the stream ends or the client leaves."""
        await send({"type": "http.response.body", "body": b"", "more_body": True})

        async def sending() -> None:
            async for chunk in answer.chunks():
                await send({"type": "http.response.body", "body": chunk, "more_body": True})

        await race(sending(), self.left(receive))
        await send({"type": "http.response.body", "body": b"", "more_body": False})

    async def disconnect(self, incoming: Incoming, receive: Receive) -> MutableMapping[str, Any]:
        """Return a disconnect message when the client has gone, or when an exam closes the request's cluster."""
        await self.until_exam(incoming, self.left(receive))
        return {"type": "http.disconnect"}

    async def until_exam(self, incoming: Incoming, work: Awaitable[None]) -> None:
        """Await `work`, and cancel it if an exam closes the request's cluster."""

        async def wait_for_exam() -> None:
            while True:
                await asyncio.sleep(EXAM_CHECK_SECONDS)
                if await asyncio.get_running_loop().run_in_executor(self.readers, self.router.must_end, incoming):
                    return

        await (work if incoming.student_cluster is None else race(work, wait_for_exam()))

    async def left(self, receive: Receive) -> None:
        """Return when the client has gone."""
        while (await receive())["type"] not in ("http.disconnect", "websocket.disconnect"):
            pass
