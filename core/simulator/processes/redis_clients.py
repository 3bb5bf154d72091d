"""The Redis clients of the streams, of `shared_state` and of `worker_status`. The setting WAKEUPS names them."""

import logging
from collections.abc import Callable
from typing import Any

import redis
import redis.asyncio
from django.conf import settings

from core import background
from core.lib.instance.broker import SHARED_QUEUE
from core.simulator.processes.placement import ALIVE, WAITING, home
from core.simulator.processes.streams.client import NO_WORKER, Bridge
from core.simulator.processes.streams.frames import PING_EVERY, Frame, client_list, worker_list
from core.simulator.processes.wakeups import SWEPT, line
from core.simulator.processes.worker_status import ASK_SECONDS, Broker

logger = logging.getLogger(__name__)

FRAMES_AT_ONCE = 256


class RedisBridge(Bridge):
    """Listens to Redis only while it has streams."""

    def __init__(self) -> None:
        super().__init__()
        self._thread = background.Pool(1, "streams")

    async def _send_waiting(self) -> None:
        while self._outbox:
            waiting, self._outbox = self._outbox, {}
            try:
                await self.loop.run_in_executor(self._thread, _push, waiting)
            except redis.RedisError as error:
                self._fail(error)

    async def _listen(self) -> None:
        connection, key = redis.asyncio.Redis.from_url(line().url, socket_timeout=5), client_list(self.id)
        pinged = self.loop.time()
        try:
            while self.streams:
                if first := await connection.blpop([key], 1):
                    items: list[Any] = [first[1], *(await connection.lpop(key, FRAMES_AT_ONCE) or ())]
                    for item in items:
                        self.deliver(Frame.decode(item))
                if self.loop.time() - pinged >= PING_EVERY:
                    pinged = self.loop.time()
                    self.ping()
        except (redis.RedisError, OSError) as error:
            self._fail(error)
        finally:
            self._listener = None
            await connection.aclose()

    def _fail(self, error: Exception) -> None:
        logger.info("cannot reach Redis (%s); ending the open streams", error)
        for stream in self.streams.values():
            stream.abort(NO_WORKER)


def _push(waiting: dict[int, list[Frame]]) -> None:
    line().push((worker_list(cluster_id), frame) for cluster_id, frames in waiting.items() for frame in frames)
    for cluster_id in waiting:
        line().try_wake(cluster_id)


class Transactions(redis.Redis):
    """A Redis client for callers that also work without Redis."""

    def run(self, add_commands: Callable[[Any], object]) -> list[Any] | None:
        """Run commands in one transaction and return their results, or None if Redis is unavailable."""
        commands = self.pipeline()
        add_commands(commands)
        try:
            return list(commands.execute())
        except redis.RedisError, OSError:
            return None


def broker_status(cluster_id: int) -> Broker | None:
    """Return the state of Redis and of the cluster's queues, or None if Redis does not respond."""
    server = redis.Redis.from_url(settings.REDIS_URL, socket_timeout=ASK_SECONDS, socket_connect_timeout=1, retry=None)
    try:
        pipeline = server.pipeline(transaction=False)
        pipeline.info("server")
        pipeline.get(SWEPT)
        pipeline.get(home(cluster_id))
        info, sweep, stored = pipeline.execute()
        own = stored.decode() if stored and server.exists(ALIVE + stored.decode()) else ""
        queues = [SHARED_QUEUE, own] if own else [SHARED_QUEUE]
        for queue in queues:
            pipeline.zcard(WAITING + queue)
        lengths = dict(zip(queues, pipeline.execute(), strict=True))
        is_woken = server.zscore(WAITING + (own or SHARED_QUEUE), cluster_id)
    except redis.RedisError, OSError:
        return None
    finally:
        server.close()
    return Broker(
        pid=info["process_id"],
        version=info["redis_version"],
        uptime=info["uptime_in_seconds"],
        queues=lengths,
        home=own,
        is_woken=bool(is_woken),
        swept=float(sweep) if sweep else None,
    )
