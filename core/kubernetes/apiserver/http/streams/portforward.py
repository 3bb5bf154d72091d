"""Port forwarding in its two protocols.

kubectl tunnels SPDY through the WebSocket, and opens an error stream and a data stream for each local connection. Other
clients name their ports in the URL, and get one connection with a data channel and an error channel for each.
Reference: kubelet `pkg/cri/streaming/portforward`.
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import closing, suppress
from dataclasses import dataclass, replace
from functools import partial

from core.kubernetes.apiserver.http.streams import spdy
from core.kubernetes.apiserver.http.streams.channels import V4, V4_BASE64, Channels
from core.kubernetes.apiserver.http.streams.cookies import CookieFilter
from core.kubernetes.apiserver.http.streams.socket import Socket, race
from core.lib.kube.errors import ApiError, BadRequest
from core.lib.kube.streams import CLUSTER_STREAMS_MAX, Connection, Open, Output, PortForward

TUNNEL = "SPDY/3.1+portforward.k8s.io"
PORTS = range(1, 65536)
LINGER = 5.0  # wall seconds for which a server may go on sending after the client has closed its side
CONNECTIONS_MAX = 2 * CLUSTER_STREAMS_MAX
NO_PORT = 'query parameter "port" is required'


class Forwarded:
    """One connection to a port. `send` passes its output to the client, and `finish` its error or an empty string."""

    def __init__(
        self,
        opening: Awaitable[Connection],
        send: Callable[[bytes], Awaitable[None]],
        finish: Callable[[str], Awaitable[None]],
    ) -> None:
        self._send, self._finish = send, finish
        self._input: asyncio.Queue[bytes | None] = asyncio.Queue(1)
        self._is_reset = asyncio.Event()
        self._error = ""
        self._cookies = CookieFilter()
        self.task = asyncio.ensure_future(self._run(opening))

    async def write(self, data: bytes | None) -> None:
        """Pass on input, or the end of it for None. Wait while the server does not read."""
        if not self.task.done():
            await self._input.put(data)

    def reset(self) -> None:
        """Stop forwarding output, because the client has reset the stream."""
        self._is_reset.set()

    async def _run(self, opening: Awaitable[Connection]) -> None:
        with suppress(OSError):  # the client has left, which its reader notices too
            try:
                with closing(await opening) as stream:
                    await race(self._copy_output(stream), self._copy_input(stream), self._is_reset.wait())
            except ApiError as error:
                self._error = error.message
            await self._finish(self._error)
        while not self._input.empty():
            self._input.get_nowait()
            await asyncio.sleep(0)  # lets a waiting writer finish

    async def _copy_output(self, stream: Connection) -> None:
        while isinstance(item := await stream.read(), Output):
            if data := self._cookies.to_client(item.data):
                await self._send(data)
        if rest := self._cookies.rest_to_client():
            await self._send(rest)
        self._error = item.error

    async def _copy_input(self, stream: Connection) -> None:
        while (data := await self._input.get()) is not None:
            if passed := self._cookies.to_pod(data):
                await stream.write(passed)
        stream.close_input()
        await asyncio.sleep(LINGER)


@dataclass(slots=True)
class Tunnel:
    """Serves kubectl's port forwarding, which multiplexes its connections as SPDY streams in one WebSocket."""

    target: PortForward
    open_stream: Open
    socket: Socket
    connections: dict[int, Forwarded]

    async def serve(self) -> None:
        """Read frames until the client leaves."""
        codec = spdy.Codec()
        waiting: dict[str, spdy.Frame] = {}
        with suppress(spdy.ProtocolError):
            while (message := await self.socket.receive()) is not None:
                for frame in codec.feed(message):
                    if frame.kind == spdy.GOAWAY:
                        return
                    if frame.kind == spdy.SYN_STREAM:
                        await self._open(codec, waiting, frame)
                    else:
                        await self._handle(frame)

    async def _handle(self, frame: spdy.Frame) -> None:
        if frame.kind == spdy.PING:
            if frame.stream % 2:
                await self.socket.send(spdy.ping(frame.stream))
        elif (connection := self.connections.get(frame.stream)) is None:
            return
        elif frame.kind == spdy.RST_STREAM:
            connection.reset()
        else:
            if frame.data:
                await connection.write(frame.data)
            if frame.is_last:
                await connection.write(None)

    async def _open(self, codec: spdy.Codec, waiting: dict[str, spdy.Frame], frame: spdy.Frame) -> None:
        kind, port, request = (frame.headers.get(name, "") for name in ("streamtype", "port", "requestid"))
        other = waiting.get(request)
        is_valid = kind in ("data", "error") and parse_port(port) and frame.stream not in self.connections
        is_repeated = other is not None and other.headers["streamtype"] == kind
        if not is_valid or is_repeated or (other is None and len(waiting) + len(self.connections) >= CONNECTIONS_MAX):
            await self.socket.send(spdy.refusal(frame.stream))
            return
        await self.socket.send(codec.reply(frame.stream))
        if other is None:
            waiting[request] = frame
            return
        del waiting[request]
        data, error = (frame.stream, other.stream) if kind == "data" else (other.stream, frame.stream)
        if data in self.connections:
            raise spdy.ProtocolError
        opening = self.open_stream(replace(self.target, port=int(port)))
        connection = Forwarded(opening, partial(self._send, data), partial(self._finish, data, error))
        self.connections[data] = connection
        connection.task.add_done_callback(lambda _: self.connections.pop(data))

    async def _send(self, stream: int, data: bytes) -> None:
        await self.socket.send(spdy.data_frame(stream, data))

    async def _finish(self, data: int, error: int, message: str) -> None:
        last = partial(spdy.data_frame, is_last=True)
        await self.socket.send(last(error, message.encode()) + last(data, b""))


def parse_port(text: str) -> int:
    """Return the port that `text` names, or 0."""
    return int(text) if text.isascii() and text.isdecimal() and len(text) <= 5 and int(text) in PORTS else 0


async def serve(target: PortForward, ports: Sequence[int], open_stream: Open, socket: Socket) -> None:
    """Forward connections until the client leaves or the kubelet is lost. Raises ApiError before the handshake."""
    protocol = socket.choose((TUNNEL, V4, V4_BASE64))
    if protocol != TUNNEL and not ports:
        raise BadRequest(NO_PORT)
    connections: dict[int, Forwarded] = {}
    with closing(await open_stream(target)) as kubelet:
        await socket.accept(protocol)
        try:
            if protocol == TUNNEL:
                serving = Tunnel(target, open_stream, socket, connections).serve()
                await race(serving, kubelet.read(), socket.probe(lambda: socket.send(spdy.ping(2))))
            else:
                channels = Channels(socket, protocol)
                serving = _serve_channels(
                    [replace(target, port=port) for port in ports], open_stream, channels, connections
                )
                await race(serving, kubelet.read(), socket.probe(lambda: channels.send(0)))
        finally:
            tasks = [connection.task for connection in connections.values()]
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)
    await socket.close()


async def _serve_channels(
    targets: Sequence[PortForward], open_stream: Open, channels: Channels, connections: dict[int, Forwarded]
) -> None:
    async def finish(channel: int, error: str) -> None:
        if error:
            await channels.send(channel, error.encode())

    async def take_input() -> None:
        while (message := await channels.receive()) is not None:
            if (connection := connections.get(message[0])) is not None:
                await connection.write(message[1])

    for index, target in enumerate(targets):
        data, error = 2 * index, 2 * index + 1
        for channel in (data, error):
            await channels.send(channel, (target.port or 0).to_bytes(2, "little"))
        connections[data] = Forwarded(open_stream(target), partial(channels.send, data), partial(finish, error))
    await race(take_input(), asyncio.wait([connection.task for connection in connections.values()]))
