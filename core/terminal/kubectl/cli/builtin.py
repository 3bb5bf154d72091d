"""Runs a built-in verb as a process, with standard output, standard error and an exit status."""

import asyncio
import threading
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import replace
from functools import partial
from math import inf
from typing import TypeVar

from core.journal.tail import POLL
from core.kubernetes.apiserver.overload import wall_seconds
from core.lib.kube.errors import CLIENT_TIMEOUT, ApiError
from core.lib.kube.go.duration import parse_duration
from core.lib.kube.requests import User
from core.lib.kube.streams import Connection, Target
from core.simulator.processes.streams.attributed import open_stream_as
from core.terminal.kubectl.cli.binary import needs_server
from core.terminal.kubectl.cli.grammar import Command
from core.terminal.kubectl.cli.invocation import ErrorNotice, Failed, Notice, Output, Step
from core.terminal.kubectl.cli.verbs.table import find_command, perform
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.credentials import authenticate
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.threads import POOL, WRITE_POOL, in_thread

T = TypeVar("T")

READS = (
    *("api-resources", "api-versions", "cluster-info", "describe", "events", "explain", "get", "logs"),
    *("rollout history", "rollout status", "top node", "top pod", "version", "wait"),
)
CLOSE_POLL = 0.02  # wall seconds
BAD_TIMEOUT = (
    "error: Invalid timeout value. Timeout must be a single integer in seconds, "
    "or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)"
)


class Backend:
    """Connects a verb to a running cluster. Tests subclass it to use virtual time."""

    is_insecure = False  # whether the client accepts any certificate of the API server
    threads = POOL

    def __init__(self, process: Process) -> None:
        self.process = process

    def client(self) -> Client:
        """Return the API client of the user. Raises ApiError."""
        return Client.of(self.process.cluster, self.process.login, is_insecure=self.is_insecure)

    async def call(self, function: Callable[[], T]) -> T:
        """Run a function that blocks on the database."""
        return await in_thread(function, self.threads)

    async def sleep(self, client: Client, seconds: float) -> None:
        """Wait for virtual seconds."""
        await asyncio.sleep(wall_seconds(client.entry.cluster, seconds))

    async def finish(self, running: RunningVerb) -> None:
        """Let a verb clean up, even if its command is cancelled."""
        await asyncio.shield(self._close(running))

    async def _close(self, running: RunningVerb) -> None:
        while running.lock.locked():  # in a single thread, `close` would run inside the verb's wait
            await asyncio.sleep(CLOSE_POLL)
        await self.call(running.close)

    async def open(self, target: Target) -> Connection:
        """Open a stream to a container. Raises ApiError."""
        return await open_stream_as(self.process.cluster, self.process.login, target)

    @asynccontextmanager
    async def changes(self, client: Client) -> AsyncIterator[Callable[[], Awaitable[None]]]:
        """Provide a function that waits until the cluster changes, or for a short time."""
        tail = client.entry.server.tail
        follower = tail.follow()

        async def wait() -> None:
            await follower.wait(POLL)
            await tail.catch_up(POOL)

        try:
            yield wait
        finally:
            tail.leave(follower)


async def run(process: Process, command: Command, backend: Backend | None = None, user: User | None = None) -> int:
    """Return the exit status. A `user` takes the place of the person at the terminal. Raises Refused, Failed, ApiError."""
    backend = backend or Backend(process)
    backend.is_insecure = command.is_insecure
    client = await backend.call(backend.client)
    if needs_server(command):
        await _wait_in_queue(backend, client, _request_timeout(command))
    if command.credentials is not None:
        user = await backend.call(partial(authenticate, client, command.credentials))
    if user is not None:
        client = replace(client, user=replace(user, is_instructor=client.user.is_instructor))
    return await run_verb(backend, client, command)


async def run_verb(backend: Backend, client: Client, command: Command) -> int:
    """As `run`, with a client that is already authenticated."""
    process = backend.process
    if needs_server(command) and find_command(command)[0] not in READS:
        backend.threads = WRITE_POOL
    running = RunningVerb(await backend.call(partial(perform, client, command)))
    status = 0
    error: Exception | None = None
    try:
        async with backend.changes(client) as wait:
            while pieces := await backend.call(partial(running.advance, error)):
                piece, error = pieces[0], None
                if piece is None:
                    await wait()
                elif isinstance(piece, str):
                    write = process.write_error if isinstance(piece, Notice) else process.write
                    await write(piece.encode(errors="replace"))
                    status = 1 if isinstance(piece, ErrorNotice) else status
                else:
                    try:
                        await piece(process, backend.open)
                    except (Failed, ApiError) as raised:
                        error = raised
    finally:
        await backend.finish(running)
    return status


async def _wait_in_queue(backend: Backend, client: Client, timeout: float) -> None:
    """A command waits once for an overloaded API server, however many requests it sends. Raises Failed."""
    if wait := client.entry.queue_wait:
        await backend.sleep(client, min(wait, timeout))
    if wait > timeout:
        raise Failed(f"Unable to connect to the server: {CLIENT_TIMEOUT}")


def _request_timeout(command: Command) -> float:
    text = command.value("request-timeout", "0")
    try:
        seconds = parse_duration(f"{text}s" if text.isdecimal() else text)
    except ValueError:
        raise Failed(BAD_TIMEOUT) from None
    return seconds if seconds > 0 else inf


class RunningVerb:
    """A verb that threads advance. Cancelling a task does not stop its thread, so `close` waits for the thread."""

    def __init__(self, output: Output) -> None:
        self.output = output
        self.lock = threading.Lock()

    def advance(self, error: Exception | None) -> list[str | Step | None]:
        """Return the next piece in a list, which is empty at the end. `error` is raised inside the verb."""
        with self.lock:
            try:
                return [self.output.throw(error) if error else next(self.output)]
            except StopIteration:
                return []

    def close(self) -> None:
        """Let an interrupted verb clean up."""
        with self.lock:
            self.output.close()
