"""Keeps each workstation in one web process of a host. The other processes relay their terminals to that owner.

A process owns a workstation while it listens on the workstation's Unix socket, so ownership ends with the process. The
socket is in a directory that only this user can enter, which is why its messages can be pickled.
"""

import asyncio
import fcntl
import logging
import os
import pickle
import socket
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack, ExitStack, closing, suppress
from pathlib import Path
from typing import Any

from core.lib.instance.peers import folder, peers, try_lock
from core.lib.instance.sockets import private_directory

logger = logging.getLogger(__name__)

OWNER_SECONDS = 15.0  # that an owner gets to accept or to end a terminal
RETRY_SECONDS = 0.01
LENGTH_BYTES = 4
DISCONNECT = {"type": "websocket.disconnect", "code": 1006}

Message = dict[str, Any]
Serve = Callable[["Relay", Message], Awaitable[None]]

_claims: dict[Path, Claim] = {}
_tasks: set[asyncio.Task[None]] = set()  # the event loop holds its tasks only weakly


class Relay:
    """One end of a connection that carries the ASGI messages of one WebSocket."""

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._reader, self._writer = reader, writer

    async def send(self, message: Message) -> None:
        """Wait while the other process is behind. If it has left, drop the message."""
        data = pickle.dumps(message)
        if not self._writer.is_closing():
            with suppress(OSError):
                self._writer.write(len(data).to_bytes(LENGTH_BYTES) + data)
                await self._writer.drain()

    async def receive(self) -> Message:
        """Return the next message, or `DISCONNECT` if the other process has left."""
        try:
            length = int.from_bytes(await self._reader.readexactly(LENGTH_BYTES))
            message: Message = pickle.loads(await self._reader.readexactly(length))
        except OSError, EOFError:
            return DISCONNECT
        return message

    async def finish(self) -> None:
        """Let the owner handle the remaining input and end the shell. Discard its output, and close the connection."""
        with closing(self), suppress(OSError):
            async with asyncio.timeout(OWNER_SECONDS):
                await self.send(DISCONNECT)
                while await self._reader.read(1 << 16):
                    pass

    def close(self) -> None:
        """Close the connection at once."""
        self._writer.transport.abort()


class Claim:
    """This process's ownership of a workstation. Each terminal enters it, and it ends when the last one leaves."""

    def __init__(self, path: Path, listener: socket.socket, serve: Serve) -> None:
        self._path, self._listener, self._serve = path, listener, serve
        self._terminals = 0
        asyncio.get_running_loop().add_reader(listener, self._accept)

    def __enter__(self) -> None:
        self._terminals += 1

    def __exit__(self, *exception: object) -> None:
        self._terminals -= 1
        if not self._terminals:
            del _claims[self._path]
            asyncio.get_running_loop().remove_reader(self._listener)
            with self._listener:  # after it closes, the path may belong to the next owner
                self._path.unlink(missing_ok=True)

    def _accept(self) -> None:
        with suppress(OSError):
            connection, _ = self._listener.accept()
            _tasks.add(task := asyncio.create_task(self._run(connection)))
            task.add_done_callback(_tasks.discard)

    async def _run(self, connection: socket.socket) -> None:
        with closing(Relay(*await asyncio.open_unix_connection(sock=connection))) as relay:
            request = await relay.receive()
            if request != DISCONNECT and self._terminals:
                with self:
                    await self._serve(relay, request)


async def claim_or_relay(name: str, request: Message, serve: Serve, stack: AsyncExitStack) -> Relay | None:
    """Return a relay to the owner of the workstation `name`, or None if the terminal is to run in this process.

    The owner passes the request to its own `serve`. The claim or the relay lasts until you close `stack`.
    """
    if not peers.instance:
        return None
    try:
        path = private_directory() / f"{peers.instance}-{name}.sock"
        async with asyncio.timeout(OWNER_SECONDS):
            while not isinstance(found := _claims.get(path) or _connect_or_claim(path, serve), Claim):
                if found is not None and (relay := await _handshake(found, request)):
                    stack.push_async_callback(relay.finish)
                    return relay
                await asyncio.sleep(RETRY_SECONDS)
            stack.enter_context(found)
    except OSError as error:
        logger.warning("a terminal cannot share its jobs with those of other web processes: %r", error)
    return None


def _connect_or_claim(path: Path, serve: Serve) -> socket.socket | Claim | None:
    """Return None while another process is in this function."""
    with ExitStack() as stack:
        lock = os.open(folder(), os.O_RDONLY)
        stack.callback(os.close, lock)
        if not try_lock(lock, fcntl.LOCK_EX):
            return None
        with socket.socket(socket.AF_UNIX) as client, suppress(FileNotFoundError, ConnectionRefusedError):
            client.setblocking(False)
            client.connect(str(path))
            return client.dup()
        path.unlink(missing_ok=True)
        listener = socket.create_server(str(path), family=socket.AF_UNIX)
        listener.setblocking(False)
        _claims[path] = Claim(path, listener, serve)
        return _claims[path]


async def _handshake(connection: socket.socket, request: Message) -> Relay | None:
    """Return None if the owner has just closed its last terminal, or has ended."""
    relay = Relay(*await asyncio.open_unix_connection(sock=connection))
    with ExitStack() as stack:
        stack.callback(relay.close)
        await relay.send(request)
        await relay.send({"type": "websocket.connect"})
        if await relay.receive() == DISCONNECT:
            return None
        stack.pop_all()
    return relay
