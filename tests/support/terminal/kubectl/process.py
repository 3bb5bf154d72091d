"""A `Process` in memory, for testing client programs without a workstation."""

import asyncio
import errno
import os
import posixpath
from collections.abc import Mapping, Sequence

from core.models import Cluster
from core.terminal.kubectl.downloads import Downloads
from core.terminal.kubectl.process import Connect

HOME = "/home/learner"
FIRST_FREE_PORT = 40000


class FakeProcess:
    """Records what a program writes, opens and listens on.

    `files` maps absolute paths to contents; pass the same dictionary to the next process to keep them. With `stdin=None`,
    standard input is a terminal and stays open: put keys into `input`, and b"" to end it.
    """

    def __init__(
        self,
        cluster: Cluster,
        args: Sequence[str] = (),
        *,
        stdin: bytes | None = b"",
        files: dict[str, bytes] | None = None,
        env: Mapping[str, str] | None = None,
        login: str = "",
        cwd: str = HOME,
    ) -> None:
        self.cluster, self.login, self.args, self.cwd = cluster, login, args, cwd
        self.env: Mapping[str, str] = {"HOME": HOME, **(env or {})}
        self.files = {} if files is None else files
        self.is_stdin_terminal = self.is_stdout_terminal = stdin is None
        self.directories = {cwd}  # those that exist even if they are empty
        self.is_raw = False
        self.downloads = Downloads()
        self.stdout = self.stderr = b""
        self.listeners: dict[int, Connect] = {}
        self.changed = asyncio.Event()
        self.input: asyncio.Queue[bytes] = asyncio.Queue()
        for data in () if stdin is None else (stdin, b""):
            self.input.put_nowait(data)

    async def read(self) -> bytes:
        if not (data := await self.input.get()):
            self.input.put_nowait(b"")
        return data

    async def write(self, data: bytes) -> None:
        self.stdout += data
        self.changed.set()

    async def write_error(self, data: bytes) -> None:
        self.stderr += data
        self.changed.set()

    async def wait_for(self, text: bytes) -> None:
        """Wait until either stream contains a text."""
        while text not in self.stdout and text not in self.stderr:
            self.changed.clear()
            await self.changed.wait()

    async def set_raw(self, is_raw: bool) -> None:
        self.is_raw = is_raw

    async def read_file(self, path: str) -> bytes:
        if self.absolute(path) not in self.files:
            raise os_error(errno.EISDIR if self.names_in(path) else errno.ENOENT)
        return self.files[self.absolute(path)]

    async def write_file(self, path: str, content: bytes) -> None:
        if self.names_in(path):
            raise os_error(errno.EISDIR)
        self.files[self.absolute(path)] = content

    async def make_directory(self, path: str) -> None:
        self.directories.add(self.absolute(path))

    async def list_directory(self, path: str) -> list[str]:
        if self.absolute(path) in self.files:
            raise os_error(errno.ENOTDIR)
        if not self.names_in(path) and self.absolute(path) not in self.directories:
            raise os_error(errno.ENOENT)
        return self.names_in(path)

    async def remove_file(self, path: str) -> None:
        del self.files[path]

    async def edit(self, editor: str, path: str, subject: str = "") -> int | None:
        """Close the editor without a change."""
        return 0

    async def open_session(self, target, open_stream):
        return await open_stream(target)

    async def listen(self, port: int, connect: Connect, *, is_proxy: bool = False) -> int:
        port = port or FIRST_FREE_PORT + len(self.listeners)
        if port in self.listeners:
            raise os_error(errno.EADDRINUSE)
        self.listeners[port] = connect
        return port

    def absolute(self, path: str) -> str:
        return posixpath.normpath(posixpath.join(self.cwd, path))

    def names_in(self, path: str) -> list[str]:
        prefix = self.absolute(path).rstrip("/") + "/"
        return sorted({name.removeprefix(prefix).partition("/")[0] for name in self.files if name.startswith(prefix)})


def os_error(number: int) -> OSError:
    return OSError(number, os.strerror(number))
