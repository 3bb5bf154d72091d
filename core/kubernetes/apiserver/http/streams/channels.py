"""The `channel.k8s.io` protocols: the first byte of each WebSocket message is the number of its channel.

Reference: apimachinery `pkg/util/httpstream/wsstream/conn.go` and `pkg/util/remotecommand/constants.go`.
"""

import asyncio
import binascii
from base64 import b64decode, b64encode
from collections.abc import Collection
from contextlib import closing

import orjson

from core.kubernetes.apiserver.http.streams.socket import Socket, race
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj
from core.lib.kube.streams import STDIN, Attach, Connection, End, Exec, Open, Output

ERROR, CLOSE = 3, 255
V5, V4, V4_BASE64 = "v5.channel.k8s.io", "v4.channel.k8s.io", "v4.base64.channel.k8s.io"
PROTOCOLS = (V5, V4, V4_BASE64, "channel.k8s.io", "base64.channel.k8s.io")
MESSAGE_MAX = 32 << 10
FIRST_MESSAGE_DELAY = 0.06
"""Wall seconds after the handshake. kubectl reads before it has created its streams, and discards what comes earlier."""
NON_ZERO = "command terminated with non-zero exit code: error executing command [{command}], exit code {code}"


class Channels:
    """The channels of an accepted socket."""

    def __init__(self, socket: Socket, protocol: str) -> None:
        self.socket = socket
        self._is_base64 = "base64" in protocol

    async def send(self, channel: int, data: bytes = b"") -> None:
        """Send data on a channel."""
        for start in range(0, max(len(data), 1), MESSAGE_MAX):
            piece = data[start : start + MESSAGE_MAX]
            is_text = self._is_base64
            await self.socket.send(
                chr(ord("0") + channel) + b64encode(piece).decode() if is_text else bytes([channel]) + piece
            )

    async def receive(self) -> tuple[int, bytes] | None:
        """Return the next channel and its data, or None when the client has left or broken the protocol."""
        while (message := await self.socket.receive()) is not None:
            if message:
                try:
                    if self._is_base64:
                        return message[0] - ord("0"), b64decode(message[1:])
                    return message[0], message[1:]
                except binascii.Error:
                    break
        return None


async def serve_command(target: Attach | Exec, wanted: Collection[int], open_stream: Open, socket: Socket) -> None:
    """Serve exec or attach, with the output channels that are `wanted`.

    As in Kubernetes, the kubelet's refusal arrives after the handshake with version 5. Otherwise it raises ApiError.
    """
    protocol = socket.choose(PROTOCOLS)
    channels, first = Channels(socket, protocol), min(wanted, default=ERROR)

    clock = asyncio.get_running_loop().time
    if protocol == V5:
        await socket.accept(protocol)
    ready_at = clock() + FIRST_MESSAGE_DELAY

    async def accept() -> None:
        if protocol == V5:
            await asyncio.sleep(max(ready_at - clock(), 0))
        else:
            await socket.accept(protocol)
        await channels.send(first)  # tells the client that the connection is established

    async def finish(end: End) -> None:
        status = status_of(end, target)
        if protocol in (V5, V4, V4_BASE64):
            await channels.send(ERROR, orjson.dumps(status))
        elif "message" in status:
            await channels.send(ERROR, status["message"].encode())
        await socket.close()

    async def send_output(stream: Connection) -> None:
        while isinstance(item := await stream.read(), Output):
            if item.channel in wanted:
                await channels.send(*item)
        await finish(item)

    try:
        opened = await open_stream(target)
    except ApiError as error:
        if protocol != V5:
            raise
        await accept()
        await finish(End(error=error.message))
        return
    with closing(opened):
        await accept()
        await race(
            send_output(opened),
            _take_input(channels, opened, stdin=target.stdin, can_close=protocol == V5),
            socket.probe(lambda: channels.send(first)),
        )


async def _take_input(channels: Channels, stream: Connection, *, stdin: bool, can_close: bool) -> None:
    while (message := await channels.receive()) is not None:
        if message[0] == STDIN and stdin:
            await stream.write(message[1])
        elif message == (CLOSE, bytes([STDIN])) and can_close:
            stream.close_input()


def status_of(end: End, target: Attach | Exec) -> Obj:
    """Return the Status that ends a command's streams."""
    if end.error:
        failure = {"message": f"Internal error occurred: {end.error}", "reason": "InternalError"}
        return {
            "metadata": {},
            "status": "Failure",
            **failure,
            "details": {"causes": [{"message": end.error}]},
            "code": 500,
        }
    if not end.code or isinstance(target, Attach):
        return {"metadata": {}, "status": "Success"}
    return {
        "metadata": {},
        "status": "Failure",
        "message": NON_ZERO.format(command=" ".join(target.command), code=end.code),
        "reason": "NonZeroExitCode",
        "details": {"causes": [{"reason": "ExitCode", "message": str(end.code)}]},
    }
