"""A `Connection` to a container on the workstation."""

import asyncio
from collections.abc import Callable
from contextlib import suppress

from core.lib.kube.errors import ApiError
from core.lib.kube.streams import STDERR, WINDOW, Connection, End, Output
from core.linux.kernel.calls.replay import Blocked
from core.simulator.engine.streams.kinds import SocketStream, Stream
from core.terminal.workstation.process import ClientProcess
from core.terminal.workstation.runner import Runner, Stopped
from core.terminal.workstation.ssh.session import ContainerSession

_background: set[asyncio.Task[None]] = set()  # the event loop holds its tasks only weakly


class LocalConnection:
    """Moves the data of a stream in the workstation's slices."""

    def __init__(self, runner: Runner, stream: Stream) -> None:
        self._runner, self._stream = runner, stream
        self._pending: list[Output] = []

    async def write(self, data: bytes) -> None:
        """Send input, and wait while the container does not read it."""

        def write() -> None:
            if len(self._stream.input) >= WINDOW:
                raise Blocked
            self._stream.write(data)

        await self._runner.call(write)

    def close_input(self) -> None:
        """Send the end of file."""
        self._call_soon(self._stream.close_input)

    async def read(self) -> Output | End:
        """Wait for the next output, or for the end."""
        return await self._runner.call(self._take)

    def close(self) -> None:
        """Disconnect."""
        self._call_soon(self._stream.close)

    def _take(self) -> Output | End:
        while self._stream.end is None and self._stream.transfer():
            pass
        self._pending = self._pending or self._stream.read()
        if self._pending:
            return self._pending.pop(0)
        if self._stream.end is None:
            raise Blocked
        return self._stream.end

    def _call_soon(self, function: Callable[[], None]) -> None:
        async def call() -> None:
            with suppress(Stopped):
                await self._runner.call(function)

        _background.add(task := asyncio.create_task(call()))
        task.add_done_callback(_background.discard)


class LocalSession(ContainerSession):
    """A session whose channels are in the workstation's kernel."""

    async def _open_channel(self, key: str) -> Connection:
        host = self.process.host

        def accept() -> Stream:
            for session in host.kernel.container_sessions:
                if key in session.channels:
                    return SocketStream("", session.channels.pop(key))
            raise ApiError("the session has ended")

        return LocalConnection(host.runner, await host.runner.call(accept))


async def relay(process: ClientProcess, connection: Connection, *, stdin: bool, tty: bool) -> End:
    """Connect the standard streams of `process` to a container until the connection ends."""
    if tty:
        connection = LocalSession(process, "docker", connection, tty=True)

    async def send_input() -> None:
        with suppress(OSError, Stopped):
            while stdin and (data := await process.read()):
                await connection.write(data)
            connection.close_input()

    await process.set_raw(stdin and tty)
    sending = asyncio.create_task(send_input())
    try:
        while not isinstance(item := await connection.read(), End):
            await (process.write_error if item.channel == STDERR else process.write)(item.data)
    finally:
        sending.cancel()
        connection.close()
        await process.set_raw(False)
    return item
