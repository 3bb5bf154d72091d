"""Lets a coroutine act as a process on a node. `core.linux.programs.node.forwarding` is the other end, and has the
protocol."""

import asyncio
import errno
import os
from collections.abc import AsyncIterator, Mapping, Sequence
from itertools import count
from typing import Any

import orjson

from core.lib.kube.streams import Attach, Connection, End, Exec, Open
from core.lib.language import marked, tr
from core.linux.kernel.calls.descriptors import STDERR, STDOUT
from core.linux.kernel.encoding import from_bytes, from_text, to_bytes, to_text
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.limits import PIPE_CAPACITY, STRING_MAX
from core.linux.programs.node.forwarding import NEW_FILE
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.process import Connect
from core.terminal.workstation.editor import run_editor
from core.terminal.workstation.events import Event
from core.terminal.workstation.process import Program

NO_PORTS = marked("port-forward and proxy are not simulated on a node; run them on the workstation")


class Keyboard:
    """The keys of an SSH session. While a forwarded program is in raw mode, they bypass the node's terminal."""

    def __init__(self, *, is_raw: bool) -> None:
        self.is_raw = is_raw
        self.diverted: asyncio.Queue[bytes] | None = None


class NodeProcess:
    """A process on `node`, in a session of the ssh process `parent`. Methods raise OSError.

    Call `start`, and then keep `receive` running.
    """

    is_background = False

    def __init__(self, parent: Program, node: str, connection: Connection, keyboard: Keyboard | None = None) -> None:
        keyboard = keyboard or Keyboard(is_raw=False)
        self.parent, self.node = parent, node
        self.host, self.attachment = parent.host, parent.attachment
        self.cluster, self.login = parent.cluster, parent.login
        self.downloads = parent.downloads
        self.name = self.cwd = ""
        self.args: Sequence[str] = ()
        self.env: Mapping[str, str] = {}
        self.is_stdin_terminal = self.is_stdout_terminal = False
        self._connection, self._keyboard, self._messages = connection, keyboard, _messages(connection)
        self._keys: asyncio.Queue[bytes] | None = None
        self._numbers, self._sending = count(1), asyncio.Lock()
        self._waiting: dict[int, asyncio.Future[Any]] = {}
        self._has_ended = False

    async def start(self) -> bool:
        """Wait for the command line. Return False if the process has ended."""
        if (first := await anext(self._messages, None)) is None:
            return False
        argv, env, cwd, has_terminal, self.is_stdout_terminal = first
        self.name, self.args = to_text(argv[0]).rpartition("/")[2], [to_text(word) for word in argv[1:]]
        self.env, self.cwd = {to_text(name): to_text(value) for name, value in env.items()}, to_text(cwd)
        self.is_stdin_terminal = has_terminal and self._keyboard.is_raw
        return True

    async def receive(self) -> None:
        """Pass responses to those who wait for them, until the process ends."""
        try:
            async for number, error, result in self._messages:
                if (waiter := self._waiting.pop(number, None)) is not None and not waiter.done():
                    waiter.set_result((error, result))
        finally:
            self._has_ended = True
            await self.set_raw(False)
            for waiter in self._waiting.values():
                if not waiter.done():
                    waiter.set_result((Errno.EPIPE, None))

    async def perform(self, operation: str, *arguments: Any) -> Any:
        """Run one of `forwarding.OPERATIONS`, and return its result."""
        number = next(self._numbers)
        waiter = self._waiting[number] = asyncio.get_running_loop().create_future()
        await self._send(number, operation, *arguments)
        error, result = await waiter
        if error:
            raise OSError(getattr(errno, Errno(error).name), str(SystemCallError(error)))
        return result

    async def read(self) -> bytes:
        """Wait for standard input. Return b"" at its end."""
        return await self._keys.get() if self._keys else to_bytes(await self.perform("read"))

    async def write(self, data: bytes, fd: int = STDOUT) -> None:
        """Write to standard output, and wait while the channel is full."""
        if self._keys is not None and self.is_stdout_terminal:  # so that a prompt precedes the report of its mode
            await self.parent.write(data)
            return
        for start in range(0, len(data), PIPE_CAPACITY):
            await self._send(0, "write", from_bytes(data[start : start + PIPE_CAPACITY]), fd)

    async def write_error(self, data: bytes) -> None:
        """Write to standard error, unless the process has ended."""
        if not self._has_ended:
            await self.write(data, STDERR)

    async def set_raw(self, is_raw: bool) -> None:
        """Pass every key to `read`, if standard input is the terminal."""
        if is_raw and self.is_stdin_terminal:
            self._keys = self._keyboard.diverted = asyncio.Queue(1)
        elif self._keys is not None:
            if not self._keys.empty():
                self._keys.get_nowait()  # lets a sender go on that waits for room
            self._keys = self._keyboard.diverted = None

    async def read_file(self, path: str) -> bytes:
        """Return the content of a file."""
        return to_bytes(await self.perform("read_file", from_text(path)))

    async def write_file(self, path: str, content: bytes) -> None:
        """Create or replace a file, and create its missing directories."""
        if len(content) > STRING_MAX:
            raise OSError(errno.EFBIG, os.strerror(errno.EFBIG))
        await self.make_directory(path.rpartition("/")[0])
        await self.perform("replace", from_text(path), from_bytes(content), NEW_FILE)

    async def remove_file(self, path: str) -> None:
        """Delete a file."""
        await self.perform("remove", from_text(path))

    async def make_directory(self, path: str) -> None:
        """Create a directory and its parents, unless it exists."""
        await self.perform("make_directories", from_text(path))

    async def list_directory(self, path: str) -> list[str]:
        """Return the sorted names in a directory."""
        return [to_text(name) for name in await self.perform("list", from_text(path))]

    async def edit(self, editor: str, path: str, subject: str = "") -> int | None:
        """Run an editor on a file, and return its exit status."""
        return await run_editor(self, editor, path, subject)

    async def open_session(self, target: Exec | Attach, open_stream: Open) -> Connection:
        """Connect the terminal to one in a container."""
        return await self.attachment.open_session(self, target, open_stream)

    async def report(self, event: Event) -> None:
        """Send an event to the page."""
        await self.parent.report(event)

    async def listen(self, port: int, connect: Connect, *, is_proxy: bool = False) -> int:
        """Refuse."""
        raise Refused(tr(NO_PORTS))

    async def exit(self, status: int) -> None:
        """End the process."""
        if not self._has_ended:
            await self._send(0, "exit", status)

    async def _send(self, *request: Any) -> None:
        async with self._sending:
            if self._has_ended:
                raise BrokenPipeError(errno.EPIPE, os.strerror(errno.EPIPE))
            await self._connection.write(orjson.dumps(request) + b"\n")


async def _messages(connection: Connection) -> AsyncIterator[Any]:
    """Yield the lines of JSON on standard output."""
    pending = bytearray()
    while not isinstance(item := await connection.read(), End):
        pending += item.data if item.channel == STDOUT else b""
        if b"\n" in item.data:
            *lines, pending = pending.split(b"\n")
            for line in lines:
                yield orjson.loads(line)
