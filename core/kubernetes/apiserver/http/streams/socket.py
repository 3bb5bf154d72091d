"""A client's WebSocket, as the streaming protocols use it."""

import asyncio
from collections.abc import Awaitable, Callable, MutableMapping, Sequence
from typing import Any

from core.lib.kube.errors import BadRequest

Send = Callable[[MutableMapping[str, Any]], Awaitable[None]]
Receive = Callable[[], Awaitable[MutableMapping[str, Any]]]

PROBE_EVERY = 5.0  # wall seconds
UNSUPPORTED = "none of the requested WebSocket protocols is supported; use one of: {names}"


class Socket:
    """A client's WebSocket. `offered` lists its subprotocols. Sending to a client that has left raises OSError."""

    def __init__(self, offered: Sequence[str], receive: Receive, send: Send) -> None:
        self.offered = offered
        self._receive, self._send = receive, send
        self._is_receiving = False
        self._is_closed = False

    def choose(self, supported: Sequence[str]) -> str:
        """Return the first offered subprotocol that is supported, or nothing if none is offered. Raises BadRequest."""
        chosen = next((protocol for protocol in self.offered if protocol in supported), "")
        if self.offered and not chosen:
            raise BadRequest(UNSUPPORTED.format(names=", ".join(supported)))
        return chosen

    async def accept(self, protocol: str) -> None:
        """Complete the handshake."""
        await self._send({"type": "websocket.accept", "subprotocol": protocol or None})

    async def send(self, data: bytes | str) -> None:
        """Send a message, and wait while the client does not read."""
        await self._send({"type": "websocket.send", "text" if isinstance(data, str) else "bytes": data})

    async def receive(self) -> bytes | None:
        """Return the next message, or None when the client has left."""
        self._is_receiving = True
        message = await self._receive()
        self._is_receiving = False
        if message["type"] != "websocket.receive":
            return None
        data: bytes = message.get("bytes") or (message.get("text") or "").encode()
        return data

    async def probe(self, send_nothing: Callable[[], Awaitable[None]]) -> None:
        """Raise OSError if the client leaves while its input is held up. Only a write can notice that."""
        while True:
            await asyncio.sleep(PROBE_EVERY)
            if not self._is_receiving and not self._is_closed:
                await send_nothing()

    async def close(self) -> None:
        """End the connection in order."""
        self._is_closed = True
        await self._send({"type": "websocket.close", "code": 1000})


async def race(*coroutines: Awaitable[object]) -> None:
    """Run the coroutines until the first one ends, and cancel the others. Raises what that one raised."""
    tasks = [asyncio.ensure_future(each) for each in coroutines]
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in done:
            task.result()
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
