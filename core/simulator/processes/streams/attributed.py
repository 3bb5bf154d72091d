"""Opens streams for a user of the dashboard, and journals the commands that the user runs in a student's cluster."""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace

from django.db import close_old_connections

from core.journal.actors import author
from core.kubernetes.apiserver.access.shells import record_shell
from core.lib.kube.streams import REQUEST, Attach, Connection, End, Exec, Login, Output, Target
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.processes.streams import client

LINE_MAX = 1024  # bytes; longer input is a file, not a command


@dataclass(frozen=True, slots=True)
class _RecordedConnection:
    """Calls `record` before each line of input."""

    connection: Connection
    record: Callable[[], Awaitable[None]]

    async def write(self, data: bytes) -> None:
        if data.endswith((b"\n", b"\r")) and (len(data) <= LINE_MAX or data.startswith(REQUEST)):
            await self.record()
        await self.connection.write(data)

    def close_input(self) -> None:
        self.connection.close_input()

    async def read(self) -> Output | End:
        return await self.connection.read()

    def close(self) -> None:
        self.connection.close()


async def open_stream_as(cluster: Cluster, login: str, target: Target) -> Connection:
    """Open a stream for the user `login`. Raises ApiError."""
    if isinstance(target, Login):
        target = replace(target, user=await asyncio.to_thread(_author, cluster, login) if cluster.guest else login)
    if not cluster.guest or not isinstance(target, Login | Exec | Attach):
        return await client.open_stream(cluster.pk, target)
    name = f"node/{target.node}" if isinstance(target, Login) else f"pod/{target.namespace}/{target.pod}"

    async def record() -> None:
        await asyncio.to_thread(_record, cluster, login, name)

    await record()
    return _RecordedConnection(await client.open_stream(cluster.pk, target), record)


def _record(cluster: Cluster, login: str, target: str) -> None:
    close_old_connections()
    record_shell(cluster, login, target, WallClock().now)


def _author(cluster: Cluster, login: str) -> str:
    close_old_connections()
    return author(cluster, login)
