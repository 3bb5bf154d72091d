"""Starts a program without copying the web process.

uvloop implements `asyncio.create_subprocess_exec` with `fork`, which stops all threads while the kernel copies the page
tables. That takes longer with each student. On Linux, `subprocess` uses `vfork`, which copies nothing.
"""

import asyncio
import socket
import subprocess
from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from pathlib import Path

POLL_SECONDS = 0.005


class ChildProcess:
    """A program without input, in a new session. Call `close` at the end."""

    def __init__(self, arguments: Sequence[str], directory: Path, environment: Mapping[str, str]) -> None:
        # With pipes, uvloop would close each descriptor twice, and another thread can reuse it in between.
        with ExitStack() as on_error:
            stdout, child_stdout = map(on_error.enter_context, socket.socketpair())
            stderr, child_stderr = map(on_error.enter_context, socket.socketpair())
            self._process = subprocess.Popen(
                arguments,
                stdin=subprocess.DEVNULL,
                stdout=child_stdout.fileno(),
                stderr=child_stderr.fileno(),
                cwd=directory,
                env=environment,
                start_new_session=True,
            )
            on_error.pop_all()
        child_stdout.close()
        child_stderr.close()
        self.pid = self._process.pid
        self.stdout = asyncio.StreamReader()
        self.stderr = asyncio.StreamReader()
        self._connecting = asyncio.gather(_connect(stdout, self.stdout), _connect(stderr, self.stderr))

    async def wait(self) -> int:
        """Return the exit status, or the negative number of a signal. This polls, so read the output first."""
        while (status := self._process.poll()) is None:
            await asyncio.sleep(POLL_SECONDS)
        return status

    async def close(self) -> None:
        """Stop reading the output."""
        for transport in await self._connecting:
            transport.close()


async def _connect(source: socket.socket, reader: asyncio.StreamReader) -> asyncio.ReadTransport:
    loop = asyncio.get_running_loop()
    transport, _ = await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), source)
    return transport
