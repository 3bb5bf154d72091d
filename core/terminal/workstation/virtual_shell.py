"""Runs the shell commands of a script inline with a cluster, in its virtual time."""

import asyncio
import weakref
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import replace
from functools import partial
from typing import TypeVar

from core.kubernetes.apiserver.availability import outage_error, verify_certificate
from core.kubernetes.apiserver.http.directory import Entry
from core.kubernetes.apiserver.processing.batcher import Batcher
from core.lib.kube.requests import ADMIN
from core.lib.kube.streams import Connection, End, Login, Output, Target
from core.linux.kernel.calls.replay import Blocked
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.streams.kinds import Stream
from core.terminal.kubectl.cli import builtin
from core.terminal.kubectl.client import Client
from core.terminal.workstation.process import Program
from core.terminal.workstation.script_programs import run_client
from core.terminal.workstation.script_shell import ScriptShell
from core.terminal.workstation.virtual_loop import VirtualLoop

T = TypeVar("T")

STEP_MIN, STEP_MAX = 0.001, 1.0  # virtual seconds that pass at once while a command waits


class VirtualShell(ScriptShell):
    """A workstation for the cluster that `driver` drives with `clock`. `login` is the user of its SSH sessions."""

    login = ""

    def __init__(self, driver: Driver, clock: ManualClock) -> None:
        self.driver, self.clock, host = driver, clock, driver.host
        batcher = Batcher(host.server, clock.wall, timeout=0.0, run_until=lambda time: driver.drive(until=time))
        trusted_locate = host.tasks.kernel.trusted_locate  # only a grader sets it
        self.client = Client(
            Entry(host.server, batcher, host.cluster, 0.0, True), ADMIN, owned_pods_only=bool(trusted_locate)
        )
        super().__init__(host.cluster, sorted(host.disks), VirtualLoop(lambda: clock.time))
        self._kernel.trusted_locate = trusted_locate  # for `docker run`
        weakref.finalize(self, self._loop.close)  # frees the loop's sockets even without `close`

    def close(self) -> None:
        """End the programs that still run in the background."""
        super().close()
        self.client.entry.batcher.close()

    async def open_stream(self, target: Target) -> Connection:
        """Open a stream into the cluster. Raises ApiError."""
        if isinstance(target, Login):
            target = replace(target, user=self.login)

        def open_stream() -> Stream:
            self.driver.drive(until=self.clock.time)
            return self.driver.host.streams.open(target)

        return VirtualConnection(self, await self.runner.call(open_stream))

    def _let_time_pass(self) -> None:
        now = self.clock.time
        due = min(filter(None, (self._kernel.next_due(), self.driver.next_due(), now + STEP_MAX)))
        self.driver.drive(until=max(due, now + STEP_MIN))

    def _now(self) -> float:
        return self.clock.time

    async def _run_client(self, process: Program) -> None:
        await run_client(process, VirtualBackend(process, self), self.kubectl_commands)


class VirtualBackend(builtin.Backend):
    """Connects the built-in kubectl to the shell's cluster."""

    def __init__(self, process: Program, shell: VirtualShell) -> None:
        super().__init__(process)
        self._shell = shell

    def client(self) -> Client:
        """Return the administrator's client. Raises ApiError while the API is down."""
        host = self._shell.driver.host
        if not host.transport.reachable:
            raise outage_error(host.cluster, host.server.now)
        if not self.is_insecure:
            verify_certificate(host.cluster, host.server.now)
        client = self._shell.client
        return replace(client, entry=client.entry._replace(queue_wait=host.network.api_wait(host.now())))

    async def sleep(self, client: Client, seconds: float) -> None:
        """Wait for virtual seconds."""
        await asyncio.sleep(seconds)

    async def call(self, function: Callable[[], T]) -> T:
        """Run a function that uses the database."""
        return await self._shell.runner.call(function)

    async def open(self, target: Target) -> Connection:
        """Open a stream to a container. Raises ApiError."""
        return await self._shell.open_stream(target)

    @asynccontextmanager
    async def changes(self, client: Client) -> AsyncIterator[Callable[[], Awaitable[None]]]:
        """Provide a function that waits for a virtual second."""
        yield partial(asyncio.sleep, STEP_MAX)


class VirtualConnection:
    """A `Connection` to a stream of the same process."""

    def __init__(self, shell: VirtualShell, stream: Stream) -> None:
        self._shell, self._stream = shell, stream
        self._pending: list[Output] = []

    async def write(self, data: bytes) -> None:
        """Send input."""
        self._stream.write(data)

    def close_input(self) -> None:
        """Send the end of file."""
        self._stream.close_input()

    def close(self) -> None:
        """Disconnect."""
        self._stream.close()

    async def read(self) -> Output | End:
        """Wait for the next output, or for the end."""
        return await self._shell.runner.call(self._take)

    def _take(self) -> Output | End:
        if not self._pending:
            self._shell.driver.host.streams.exchange()
            self._pending = self._stream.read()
        if self._pending:
            return self._pending.pop(0)
        if self._stream.end is None:
            raise Blocked
        return self._stream.end
