"""Lets a coroutine act as a simulated process: the workstation's implementation of
`core.terminal.kubectl.process.Process`."""

import asyncio
import errno
import os
from collections.abc import Awaitable, Callable, Coroutine, Mapping, Sequence
from contextlib import suppress
from contextvars import Context
from dataclasses import dataclass, field
from functools import partial
from itertools import count
from typing import Any, NamedTuple, Protocol, TypeVar

from core.lib.kube.streams import Attach, Connection, Exec, Open
from core.linux.kernel import processes, sockets, streams
from core.linux.kernel.calls.descriptors import STDERR, STDIN, STDOUT
from core.linux.kernel.calls.network import FIRST_PORT
from core.linux.kernel.calls.replay import Blocked
from core.linux.kernel.encoding import from_bytes, from_text, to_bytes, to_text
from core.linux.kernel.errors import Errno, Signal, SystemCallError
from core.linux.kernel.filesystem import FileSystem
from core.linux.kernel.interfaces import TCP
from core.linux.kernel.limits import PIPE_CAPACITY, STRING_MAX
from core.linux.kernel.state import IGNORE, Process
from core.linux.programs.node.forwarding import OPERATIONS
from core.models import Cluster
from core.terminal.kubectl.downloads import Downloads
from core.terminal.kubectl.process import Connect
from core.terminal.kubectl.process import Process as Client
from core.terminal.workstation.buckets import TokenBucket
from core.terminal.workstation.editor import run_editor
from core.terminal.workstation.events import Event
from core.terminal.workstation.image import CLIENT
from core.terminal.workstation.kernel import DirectSystem, WorkstationKernel
from core.terminal.workstation.runner import Runner, Stopped
from core.terminal.workstation.tty import Tty
from core.terminal.workstation.viewer import Viewer

T = TypeVar("T")


class Host(NamedTuple):
    """What the client programs of one workstation share. `slots` and `starts` limit kubectl and Helm.

    `run_for_node` runs a program that a node has forwarded, and ends its process.
    """

    cluster: Cluster
    login: str
    kernel: WorkstationKernel
    runner: Runner
    slots: asyncio.Semaphore
    starts: TokenBucket
    open_stream: Open
    run_for_node: Callable[[Program], Coroutine[Any, Any, None]]
    downloads: Downloads = Downloads()


@dataclass(slots=True, eq=False)
class Attachment:
    """A terminal as its programs see it.

    context        holds the reader's language
    open_session   implements `Process.open_session`
    viewer         the program whose editor or pager the page shows
    completions    the lines that a remote shell is to complete
    """

    tty: Tty
    context: Context
    open_session: Callable[[Program, Exec | Attach, Open], Awaitable[Connection]]
    viewer: Viewer | None = None
    completions: dict[str, asyncio.Future[list[str] | str]] = field(default_factory=dict)


class Program(Client, Protocol):
    """A client program's process, on the workstation or on a `node`, which can also be `NAMESPACE/POD`.

    A script's has no `attachment`.
    """

    name: str
    node: str
    host: Host
    attachment: Attachment
    is_background: bool

    async def perform(self, operation: str, *arguments: Any) -> Any:
        """Run one of `core.linux.programs.node.forwarding.OPERATIONS`, and return its result. Raises OSError."""

    async def report(self, event: Event) -> None:
        """Send an event to the page."""

    async def exit(self, status: int) -> None:
        """End the process."""


class ClientProcess:
    """Create it between two slices. After the process has ended, its methods raise BrokenPipeError."""

    node = ""

    def __init__(self, host: Host, process: Process, attachment: Attachment) -> None:
        self.host, self.attachment, self._process = host, attachment, process
        self.cluster, self.login = host.cluster, host.login
        self.downloads = host.downloads
        system = self._system()
        self.name = process.program.removeprefix(CLIENT)
        self.args: Sequence[str] = [to_text(word) for word in process.argv[1:]]
        self.env: Mapping[str, str] = {to_text(name): to_text(value) for name, value in system.env.items()}
        self.cwd = to_text(process.cwd)
        self.is_background = process.handlers.get(str(int(Signal.INT))) == IGNORE
        self.is_stdin_terminal = system.isatty(STDIN) and not self.is_background
        self.is_stdout_terminal = system.isatty(STDOUT)
        self._ports: list[int] = []

    @property
    def has_ended(self) -> bool:
        """Whether the process has exited, or a signal has ended it."""
        return self._process.status is not None

    async def call(self, function: Callable[[DirectSystem], T]) -> T:
        """Make system calls. Only the first may block, because `function` is then called again. Raises OSError."""

        def run() -> T:
            if self.has_ended:
                raise SystemCallError(Errno.EPIPE)
            if self._process.stopped:
                raise Blocked
            return function(self._system())

        try:
            return await self.host.runner.call(run)
        except SystemCallError as error:
            raise OSError(getattr(errno, error.errno.name), str(error)) from None
        except Stopped:
            raise BrokenPipeError(errno.EPIPE, os.strerror(errno.EPIPE)) from None

    async def perform(self, operation: str, *arguments: Any) -> Any:
        """Run one of `core.linux.programs.node.forwarding.OPERATIONS`, and return its result."""
        return await self.call(lambda system: OPERATIONS[operation](system, *arguments))

    async def with_files(self, function: Callable[[FileSystem], T]) -> T:
        """Call a function with the files as the process sees them. Raises OSError."""
        return await self.call(
            lambda system: system.once(lambda: function(system.task.files_of(system.process, system.kernel.now)))
        )

    async def read(self) -> bytes:
        """Wait for standard input. Return b"" at its end, or if it is closed."""

        def read(system: DirectSystem) -> str:
            if self.attachment.tty.raw_reader is not self._process:
                return system.read() if system.describe(STDIN) else ""
            file = system.task.state.open_files[self._process.fds[str(STDIN)]]
            if not (file.buffer or file.eof):
                raise Blocked
            return streams.take(system.kernel, file, PIPE_CAPACITY)

        return to_bytes(await self.call(read))

    async def write(self, data: bytes, fd: int = STDOUT) -> None:
        """Write to standard output, and wait while it is full."""
        for start in range(0, len(data), PIPE_CAPACITY):
            piece = from_bytes(data[start : start + PIPE_CAPACITY])
            await self.call(partial(DirectSystem.write, data=piece, fd=fd))

    async def write_error(self, data: bytes) -> None:
        """Write to standard error, if it is open."""
        with suppress(OSError):
            await self.write(data, STDERR)

    async def set_raw(self, is_raw: bool) -> None:
        """Pass every key to `read`, if standard input is the terminal."""
        if self.is_stdin_terminal:
            with suppress(BrokenPipeError):
                await self.call(lambda system: self.attachment.tty.set_raw(self._process, is_raw=is_raw))

    async def read_file(self, path: str) -> bytes:
        """Return the content of a file, or of a pipe such as `<(…)`."""
        fd = await self.call(lambda system: system.open(from_text(path)))
        content = ""
        try:
            while piece := await self.call(lambda system: system.read(fd, STRING_MAX + 1)):
                if len(content := content + piece) > STRING_MAX:
                    raise OSError(errno.EFBIG, os.strerror(errno.EFBIG))
        finally:
            if not self.has_ended:
                await self.call(lambda system: system.close(fd))
        return to_bytes(content)

    async def write_file(self, path: str, content: bytes) -> None:
        """Create or replace a file, and create its missing directories."""
        await self.make_directory(path.rpartition("/")[0])
        fd = await self.call(lambda system: system.open(from_text(path), "w"))
        try:
            await self.write(content, fd)
        finally:
            if not self.has_ended:
                await self.call(lambda system: system.close(fd))

    async def remove_file(self, path: str) -> None:
        """Delete a file."""
        await self.perform("remove", from_text(path))

    async def make_directory(self, path: str) -> None:
        """Create a directory and its parents, unless it exists."""
        await self.perform("make_directories", from_text(path))

    async def list_directory(self, path: str) -> list[str]:
        """Return the sorted names in a directory."""
        return [to_text(name) for name in await self.call(lambda system: system.listdir(from_text(path)))]

    async def edit(self, editor: str, path: str, subject: str = "") -> int | None:
        """Run an editor on a file, and return its exit status."""
        return await run_editor(self, editor, path, subject)

    async def open_session(self, target: Exec | Attach, open_stream: Open) -> Connection:
        """Connect the terminal to one in a container."""
        return await self.attachment.open_session(self, target, open_stream)

    async def report(self, event: Event) -> None:
        """Send an event to the page, also after the process has ended."""
        await self.host.runner.call(lambda: self.attachment.tty.events.append(event))

    async def listen(self, port: int, connect: Connect, *, is_proxy: bool = False) -> int:
        """Accept connections on the workstation's loopback interface until the process ends."""

        def bind(system: DirectSystem) -> int:
            def is_free(number: int) -> bool:
                listener = sockets.find_listener(system.kernel, system.task.pod, TCP, "127.0.0.1", number)
                return listener is None and number not in system.kernel.forwarded

            chosen = port or next(filter(is_free, count(FIRST_PORT)))
            if not is_free(chosen):
                raise SystemCallError(Errno.EADDRINUSE)
            system.kernel.forwarded[chosen] = connect
            if is_proxy:
                system.kernel.proxy_ports.add(chosen)
            self._ports.append(chosen)
            system.kernel.exit_handlers[system.task.id, self._process.pid] = self._stop_listening
            return chosen

        return await self.call(bind)

    async def exit(self, status: int) -> None:
        """End the process."""
        with suppress(BrokenPipeError):
            await self.call(lambda system: processes.end(system.kernel, system.task, self._process, status & 0xFF))

    def _stop_listening(self, status: int) -> None:
        for port in self._ports:
            del self.host.kernel.forwarded[port]
            self.host.kernel.proxy_ports.discard(port)

    def _system(self) -> DirectSystem:
        return DirectSystem(self.host.kernel, self.host.kernel.task, self._process)
