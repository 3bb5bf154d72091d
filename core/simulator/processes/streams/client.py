"""The web process's end of the streams. `open_stream` does no authorization: its callers do."""

import asyncio
import os
from abc import ABC, abstractmethod
from collections import deque
from itertools import count
from weakref import WeakKeyDictionary

import orjson
from django.conf import settings
from django.utils.module_loading import import_string

from core.lib.kube.errors import TooManyRequests, Unavailable
from core.lib.kube.streams import (
    BUSY_STREAMS_MAX,
    CLUSTER_STREAMS_MAX,
    INSTANCE_STREAMS_MAX,
    STDIN,
    WINDOW,
    End,
    Output,
    Target,
)
from core.simulator.processes.streams.frames import (
    SILENCE_MAX,
    WORKER_LOST,
    Frame,
    Kind,
    decode_error,
    encode_target,
)

TOO_MANY = "cluster-viz: {who} can have {count} open streams"
NO_WORKER = (
    "cluster-viz: the server is busy, or the worker that runs the nodes has stopped; the cluster is not at fault"
)


class RemoteStream:
    """A `core.lib.kube.streams.Connection` to a worker."""

    def __init__(self, bridge: Bridge, cluster_id: int, number: int) -> None:
        self.bridge, self.cluster_id, self.number = bridge, cluster_id, number
        self.heard = bridge.loop.time()
        self._is_open = False
        self._refusal = b""
        self._end: End | None = None
        self._output: deque[Output] = deque()
        self._sent = self._received = self._consumed = 0
        self._room = WINDOW
        self._changed = asyncio.Event()

    async def open(self, target: Target) -> None:
        """Wait until the worker has opened the stream. Raises ApiError."""
        self.send(Kind.OPEN, 0, encode_target(target))
        while not self._is_open:
            if self._end is not None:
                raise decode_error(self._refusal) if self._refusal else Unavailable(self._end.error)
            await self._changed.wait()

    async def write(self, data: bytes) -> None:
        """Send input, and wait while the container does not read it. It is dropped after the end."""
        while data and self._end is None:
            if not self._room:
                await self._changed.wait()
                continue
            piece, data = data[: self._room], data[self._room :]
            self._room -= len(piece)
            self.send(Kind.DATA, STDIN, piece)

    def close_input(self) -> None:
        """Send the end of file."""
        self.send(Kind.CLOSE_INPUT)

    async def read(self) -> Output | End:
        """Wait for the next output. After the last, return the End each time."""
        while not self._output:
            if self._end is not None:
                return self._end
            await self._changed.wait()
        output = self._output.popleft()
        self._consumed += len(output.data)
        if self._consumed >= WINDOW // 4:
            self.send(Kind.ACK, self._consumed)
            self._consumed = 0
        return output

    def close(self) -> None:
        """Disconnect. Call this also after the End."""
        self.abort("")
        self.bridge.streams.pop(self.number, None)

    def abort(self, error: str) -> None:
        """End the stream from this side."""
        self.send(Kind.END)
        self._finish(End(error=error))

    def send(self, kind: Kind, value: int = 0, payload: bytes = b"") -> None:
        """Send a frame, unless the stream has ended."""
        if self._end is None:
            self.bridge.send(self.cluster_id, Frame(self.bridge.id, self.number, self._sent, kind, value, payload))
            self._sent += 1

    def receive(self, frame: Frame) -> None:
        """Take in a frame from the worker."""
        is_next, self.heard = frame.number == self._received, self.bridge.loop.time()
        self._received += 1
        if not is_next or self._end is not None:
            self.abort(WORKER_LOST)
        elif frame.kind == Kind.END:
            self._finish(End(*orjson.loads(frame.payload)))
        elif frame.kind == Kind.DATA:
            self._output.append(Output(frame.value, frame.payload))
        elif frame.kind == Kind.ACK:
            self._room += frame.value
        elif frame.payload:
            self._refusal = frame.payload
            self._finish(End())
        else:
            self._is_open = True
        self._notify()

    def _finish(self, end: End) -> None:
        self._end = self._end or end
        self._notify()

    def _notify(self) -> None:
        self._changed.set()
        self._changed.clear()


class Bridge(ABC):
    """The streams of one event loop."""

    def __init__(self) -> None:
        self.id = os.urandom(8)
        self.loop = asyncio.get_running_loop()
        self.streams: dict[int, RemoteStream] = {}
        self._numbers = count()
        self._outbox: dict[int, list[Frame]] = {}
        self._sender: asyncio.Task[None] | None = None
        self._listener: asyncio.Task[None] | None = None

    async def open(self, cluster_id: int, target: Target) -> RemoteStream:
        """Open a stream. Raises ApiError."""
        if len(self.streams) >= INSTANCE_STREAMS_MAX:
            raise TooManyRequests(TOO_MANY.format(who="an instance", count=INSTANCE_STREAMS_MAX))
        is_busy = len(self.streams) >= INSTANCE_STREAMS_MAX // 2
        most = BUSY_STREAMS_MAX if is_busy else CLUSTER_STREAMS_MAX
        if sum(each.cluster_id == cluster_id for each in self.streams.values()) >= most:
            raise TooManyRequests(TOO_MANY.format(who="a cluster", count=most))
        stream = RemoteStream(self, cluster_id, next(self._numbers) % (1 << 32))
        self.streams[stream.number] = stream
        if self._listener is None:
            self._listener = self.loop.create_task(self._listen())
        try:
            await stream.open(target)
        except BaseException:
            stream.close()
            raise
        return stream

    def send(self, cluster_id: int, frame: Frame) -> None:
        """Send a frame soon, together with the others that wait."""
        self._outbox.setdefault(cluster_id, []).append(frame)
        if self._sender is None or self._sender.done():
            self._sender = self.loop.create_task(self._send_waiting())

    def deliver(self, frame: Frame) -> None:
        """Pass a worker's frame to its stream."""
        if (stream := self.streams.get(frame.stream)) is not None:
            stream.receive(frame)

    def ping(self) -> None:
        """Show the workers that the clients are still there, and end the streams whose worker is silent."""
        for stream in self.streams.values():
            if self.loop.time() - stream.heard > SILENCE_MAX:
                stream.abort(NO_WORKER)
            stream.send(Kind.ACK)

    @abstractmethod
    async def _send_waiting(self) -> None:
        """Pass the frames in the outbox to the workers."""

    @abstractmethod
    async def _listen(self) -> None:
        """Deliver frames and send pings while there are streams, and then reset `_listener`."""


_bridges: WeakKeyDictionary[asyncio.AbstractEventLoop, Bridge] = WeakKeyDictionary()


async def open_stream(cluster_id: int, target: Target) -> RemoteStream:
    """Open a stream in a cluster, and wake the cluster if it is suspended. Raises ApiError."""
    loop = asyncio.get_running_loop()
    if loop not in _bridges:
        _bridges[loop] = import_string(settings.WAKEUPS["streams"])()
    return await _bridges[loop].open(cluster_id, target)


def forget_loop(loop: asyncio.AbstractEventLoop) -> None:
    """Drop the bridge of an event loop that is about to close."""
    _bridges.pop(loop, None)
