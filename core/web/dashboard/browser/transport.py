"""Sends a `Preview`, and waits for its response: through the cluster's worker, or in a cluster that runs inline."""

import asyncio
import time
from collections.abc import Callable, Iterable
from contextlib import closing
from typing import NamedTuple

import orjson

from core import background
from core.lib.kube.errors import Unavailable
from core.lib.kube.streams import STDERR, STDOUT, Output, Preview, PreviewResult
from core.linux.kernel.encoding import from_bytes
from core.simulator.engine.loop.host import Host
from core.simulator.processes.streams import client
from core.simulator.processes.streams.frames import WORKER_LOST
from core.terminal.workstation.virtual_loop import VirtualLoop

POLL_SECONDS = 0.01


class Reply(NamedTuple):
    """`data` is the response as a byte string."""

    result: PreviewResult
    data: str


Send = Callable[[Preview], Reply]
"""Raises ApiError."""


def through_worker(cluster_id: int, seconds: float, target: Preview) -> Reply:
    """Block until the response arrives, or the simulated server has had `seconds` for it. Raises ApiError.

    The call has its own event loop, because in a browser no other thread could run the server's loop meanwhile.
    """
    loop = VirtualLoop(time.monotonic)
    try:
        task = loop.create_task(_exchange(cluster_id, seconds, target))
        while not task.done():
            if not loop.work() and not task.done():
                background.sleep(POLL_SECONDS)
        return task.result()
    finally:
        _shut_down(loop)


async def _exchange(cluster_id: int, seconds: float, target: Preview) -> Reply:
    pieces: list[Output] = []
    with closing(await client.open_stream(cluster_id, target)) as stream:
        asyncio.get_running_loop().call_later(seconds, stream.close_input)
        while isinstance(piece := await stream.read(), Output):
            pieces.append(piece)
    return _reply_in(pieces)


def _shut_down(loop: VirtualLoop) -> None:
    """Send the last frames, and then stop listening."""
    while loop.work():
        pass
    for task in asyncio.all_tasks(loop):
        task.cancel()
    while loop.work():
        pass
    client.forget_loop(loop)
    loop.close()


def inline(host: Host, target: Preview) -> Reply:
    """Let no virtual time pass, as in a paused cluster. Raises ApiError."""
    host.streams.run_processes()
    with closing(host.streams.open(target)) as stream:
        host.streams.exchange()
        stream.close_input()
        host.streams.exchange()
        return _reply_in(stream.read())


def _reply_in(pieces: Iterable[Output]) -> Reply:
    channels = {STDERR: b"", STDOUT: b""}
    for channel, data in pieces:
        channels[channel] += data
    if not channels[STDERR]:
        raise Unavailable(WORKER_LOST)
    return Reply(PreviewResult(*orjson.loads(channels[STDERR])), from_bytes(channels[STDOUT]))
