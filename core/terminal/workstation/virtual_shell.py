"""Runs shell commands on a workstation without a terminal, inline with a cluster and in its virtual time.

Scripts use it. It has the workstation's tools, ssh, scp and the built-in kubectl, and a home directory that is not stored.
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine
from contextlib import asynccontextmanager, suppress
from dataclasses import replace
from functools import partial
from typing import Any, TypeVar, cast

from core.kubernetes.apiserver.availability import outage_error, verify_certificate
from core.kubernetes.apiserver.http.directory import Entry
from core.kubernetes.apiserver.processing.batcher import Batcher
from core.lib.kube.requests import ADMIN
from core.lib.kube.streams import Connection, End, Login, Output, Target
from core.linux.kernel import outside
from core.linux.kernel.calls.descriptors import STDIN
from core.linux.kernel.calls.replay import Blocked
from core.linux.kernel.encoding import from_text, to_bytes, to_text
from core.linux.kernel.errors import Signal
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.streams.kinds import Stream
from core.terminal.kubectl.cli import builtin, main
from core.terminal.kubectl.cli.grammar import parse_command
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.running import TIMED_OUT, report_failure
from core.terminal.kubectl.client import Client
from core.terminal.workstation import network
from core.terminal.workstation.buckets import TokenBucket
from core.terminal.workstation.docker.main import docker
from core.terminal.workstation.editor import NO_EDITOR
from core.terminal.workstation.home import HomeDirectory
from core.terminal.workstation.image import spec_of
from core.terminal.workstation.kernel import WorkstationKernel
from core.terminal.workstation.limits import CLIENTS_BURST, CLIENTS_MAX
from core.terminal.workstation.process import Attachment, ClientProcess, Host, Program
from core.terminal.workstation.shell_result import ShellResult
from core.terminal.workstation.ssh.client import ssh
from core.terminal.workstation.ssh.kubectl import node_kubectl
from core.terminal.workstation.ssh.scp import scp
from core.terminal.workstation.virtual_loop import VirtualLoop, VirtualRunner

T = TypeVar("T")

SECONDS_MAX = 600.0  # virtual seconds that a command may take
STEP_MIN, STEP_MAX = 0.001, 1.0  # virtual seconds that pass at once while a command waits
OUTPUT_MAX = 1 << 20  # characters
CLIENTS = ("kubectl", "k", "ssh", "scp", "docker", "podman")


class VirtualShell:
    """A workstation for the cluster that `driver` drives with `clock`. `login` is the user of its SSH sessions."""

    login = ""

    def __init__(self, driver: Driver, clock: ManualClock) -> None:
        self.driver, self.clock, host = driver, clock, driver.host
        batcher = Batcher(host.server, clock.wall, timeout=0.0, run_until=lambda time: driver.drive(until=time))
        trusted_locate = host.tasks.kernel.trusted_locate  # only a grader sets it
        self.client = Client(
            Entry(host.server, batcher, host.cluster, 0.0, True), ADMIN, owned_pods_only=bool(trusted_locate)
        )
        self.home = HomeDirectory(0)
        self._kernel = WorkstationKernel(spec_of(self.home.mount(), CLIENTS, sorted(host.disks)))
        self._kernel.trusted_locate = trusted_locate  # for `docker run`
        self._loop = VirtualLoop(clock)
        self.runner = VirtualRunner(self._loop)
        limits = asyncio.Semaphore(CLIENTS_MAX), TokenBucket(CLIENTS_BURST)
        self._host = Host(host.cluster, "", self._kernel, self.runner, *limits, self.open_stream, self._run_client)
        self._clients: dict[ClientProcess, asyncio.Task[None]] = {}
        self._tasks: set[asyncio.Task[None]] = set()

    def run(self, line: str, stdin: str = "") -> ShellResult:
        """Run a line of bash to its end. The cluster's time passes while it waits."""
        kernel, output, deadline = self._kernel, "", self.clock.time + SECONDS_MAX
        kernel.run(self.clock.time)
        command = outside.Command(kernel, kernel.task, ["bash", "-c", from_text(f"exec 2>&1\n{line}")], stdin=True)
        command.stdin.write(from_text(stdin))
        command.stdin.shut_down()
        while command.status is None and self.clock.time < deadline and len(output) < OUTPUT_MAX:
            kernel.run(self.clock.time)
            self._dispatch()
            has_worked, printed = self._loop.work(), command.stdout.read()
            output += printed
            if not (has_worked or printed or command.status is not None):
                self._let_time_pass()
        if command.status is None:
            outside.signal_session(kernel, kernel.task, command.process.pid, Signal.KILL)
        result = ShellResult(to_text(output), TIMED_OUT if command.status is None else command.status)
        command.close()
        return result

    def run_program(self, process: Program, seconds: float = SECONDS_MAX) -> None:
        """Run one client program without bash, until it exits or has waited for `seconds`."""
        task, deadline = self._start(self._run_client(process)), self.clock.time + seconds
        while not task.done():
            if not (self._loop.work() or task.done()):
                if self.clock.time >= deadline:
                    return
                self._let_time_pass()
        task.result()

    def close(self) -> None:
        """End the programs that still run in the background."""
        for task in self._tasks:
            task.cancel()
        while self._loop.work():
            pass
        self._loop.close()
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

    def _dispatch(self) -> None:
        kernel = self._kernel
        for client in [each for each in self._clients if each.has_ended]:
            self._clients.pop(client).cancel()
        while kernel.new_clients:
            client = ScriptProcess(self._host, kernel.new_clients.pop(0), cast("Attachment", None))
            self._clients[client] = self._start(self._run_client(client))
        while kernel.new_connections:
            self._start(network.relay(self.open_stream, kernel, self.runner, kernel.new_connections.pop(0)))

    def _start(self, coroutine: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        self._tasks.add(task := self._loop.create_task(coroutine))
        task.add_done_callback(self._tasks.discard)
        return task

    async def _run_client(self, process: Program) -> None:
        async def run() -> int:
            if process.name in ("ssh", "scp"):
                return await (ssh if process.name == "ssh" else scp)(process)
            if process.name in ("docker", "podman") and isinstance(process, ClientProcess):
                return await docker(process)
            if process.name not in CLIENTS:
                raise Failed(NO_EDITOR)
            if process.node:
                return await node_kubectl(process, VirtualBackend(process, self))
            command = parse_command(process.args)
            if not command.verb or command.verb in main.LOCAL:
                return await main.builtin_kubectl(process)
            return await builtin.run(process, await main.resolve(process, command), VirtualBackend(process, self))

        status = 1
        try:
            with suppress(BrokenPipeError):
                status = await report_failure(process, run())
        finally:
            await process.exit(status)


class ScriptProcess(ClientProcess):
    """A client program that has no terminal, and so no attachment."""

    async def read(self) -> bytes:
        """Wait for standard input. Return b"" at its end."""
        return to_bytes(await self.call(lambda system: system.read() if system.describe(STDIN) else ""))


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
