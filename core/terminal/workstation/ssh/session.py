"""A session on a node or in a container: passes input and output, and runs the programs that it forwards."""

import asyncio
from collections.abc import Coroutine
from contextlib import closing, suppress
from dataclasses import replace
from functools import partial
from typing import Any

import orjson

from core.lib.kube.errors import ApiError
from core.lib.kube.streams import (
    COMPLETED,
    CONTROL,
    FORWARDED,
    READING,
    STDERR,
    TYPED,
    WAITING,
    Attach,
    Channel,
    Connection,
    End,
    Exec,
    Login,
    Open,
    Output,
)
from core.terminal.workstation.events import Mode
from core.terminal.workstation.process import Program
from core.terminal.workstation.ssh.node_process import Keyboard, NodeProcess

FOR_CONTAINERS = ("vi", "vim", "nano", "less", "more", "history")


class SshError(Exception):
    """ssh or scp ends with this message."""


async def connect(process: Program, login: Login) -> Connection:
    """Open a session. Raises SshError."""
    try:
        return await process.host.open_stream(login)
    except ApiError as error:
        raise SshError(f"ssh: {error.message}") from None


async def open_session(process: Program, target: Exec | Attach, open_stream: Open) -> Connection:
    """Connect the page's terminal to one in a container. Raises ApiError."""
    connection = await open_stream(replace(target, from_page=True))
    return ContainerSession(process, f"{target.namespace}/{target.pod}", connection, tty=True)


class RemoteSession:
    """A `Connection` that acts on the messages of the CONTROL channel, and passes everything else on."""

    def __init__(self, process: Program, place: str, connection: Connection, *, tty: bool) -> None:
        self.process, self.place, self.connection = process, place, connection
        self.keyboard = Keyboard(is_raw=tty)
        self._tasks: set[asyncio.Task[None]] = set()
        self._control = b""

    async def read(self) -> Output | End:
        """Wait for the next output, or for the end."""
        while not isinstance(item := await self.connection.read(), End) and item.channel == CONTROL:
            *lines, self._control = (self._control + item.data).split(b"\n")
            for line in lines:
                await self._handle(*orjson.loads(line))
        return item

    async def write(self, data: bytes) -> None:
        """Send input to the remote terminal, or to the forwarded program that has taken it over."""
        await (self.keyboard.diverted.put if self.keyboard.diverted else self.connection.write)(data)

    def close_input(self) -> None:
        """Send the end of file."""
        self.connection.close_input()

    def close(self) -> None:
        """Disconnect, and end the forwarded programs."""
        self.connection.close()
        for task in self._tasks:
            task.cancel()

    async def _handle(self, kind: str, value: Any) -> None:
        attachment = self.process.attachment
        if kind == FORWARDED:
            self._start(self._run_forwarded(value))
        elif kind == WAITING and attachment is not None:
            mode, shell, status = value
            update = partial(attachment.tty.set_remote, self.place, Mode(mode), shell, status)
            await self.process.host.runner.call(update)
        elif kind == COMPLETED:
            line, words = value
            if (waiter := attachment.completions.get(line)) is not None and not waiter.done():
                waiter.set_result(words)

    async def _run_forwarded(self, key: str) -> None:
        """Run a program for a remote process. The end of that process, as by Ctrl-C, cancels it."""
        with suppress(ApiError), closing(await self._open_channel(key)) as channel:
            remote = NodeProcess(self.process, self.place, channel, self.keyboard)
            if await remote.start() and self._may_run(remote.name):
                running = self._start(self.process.host.run_for_node(remote))
                try:
                    await remote.receive()
                finally:
                    if not running.cancelling():
                        running.cancel()

    async def _open_channel(self, key: str) -> Connection:
        return await self.process.host.open_stream(Channel(key))

    def _may_run(self, name: str) -> bool:
        return True

    def _start(self, coroutine: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        self._tasks.add(task := asyncio.create_task(coroutine))
        task.add_done_callback(self._tasks.discard)
        return task


class ContainerSession(RemoteSession):
    """A container must not get the learner's access to the nodes or the API, so it can forward only some programs."""

    def _may_run(self, name: str) -> bool:
        return name in FOR_CONTAINERS


class Session(RemoteSession):
    """Connects the standard streams of `process` to a command on a node."""

    def __init__(self, process: Program, login: Login, connection: Connection) -> None:
        super().__init__(process, login.node, connection, tty=login.tty)
        self.login = login

    async def run(self) -> int:
        """Return the exit status of the command. Raises SshError.

        Without a remote terminal, lines are taken from the local one only after the command has asked for input.
        """
        process, login = self.process, self.login
        try:
            if login.tty:
                await process.set_raw(True)
            if login.stdin and (login.tty or not process.is_stdin_terminal):
                self._start(self._send_input())
            while not isinstance(item := await self.read(), End):
                await (process.write_error if item.channel == STDERR else process.write)(item.data)
        finally:
            self.close()
            await asyncio.gather(*self._tasks, return_exceptions=True)
            if login.tty:
                await process.set_raw(False)
        if item.code is None:
            raise SshError(f"Connection to {login.node} closed by remote host.")
        return item.code

    async def _handle(self, kind: str, value: Any) -> None:
        if kind == READING and self.login.stdin and self.process.is_stdin_terminal:
            self._start(self._send_input())
        elif kind == TYPED and (attachment := self.process.attachment) is not None:
            line = f"{self.login.node}# {value}" if value.strip() else ""
            await self.process.host.runner.call(partial(attachment.tty.on_line, line, False))
        else:
            await super()._handle(kind, value)

    async def _send_input(self) -> None:
        with suppress(OSError):
            while data := await self.process.read():
                await self.write(data)
        self.close_input()
