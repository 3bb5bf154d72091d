"""Sends the batches of a cluster to its open dashboards. Each is read once for each process, language and access level.

One task serves all broadcasts of an event loop. When commits are announced, it reads their clusters in one round on a
thread, and puts each serialized batch into the queues of that cluster's sockets. `pacing.py` decides when the next round
starts. A socket without news gets a tick, because an open socket does not show that the server is alive. The queues are
bounded: a browser that is too slow is asked to load a new snapshot.

Channels' `group_send` is not used: it costs a thread switch for each message and socket, and falls a second behind with
a hundred sockets. A broadcast only reads. The writes that an open dashboard causes are in `scribe.py`.
"""

import asyncio
import logging
import time
from collections.abc import Callable, Sequence
from concurrent.futures import Executor
from contextlib import suppress
from functools import partial
from math import ceil, inf
from typing import Any

import orjson
from django.conf import settings
from django.db import close_old_connections, connection

from core import background
from core.analysis.readmodel.secret_filter import SecretFilter
from core.journal.tail import POLL
from core.kubernetes.apiserver.server import ApiServer
from core.lib.kube.errors import Expired
from core.lib.language import language, speaking
from core.models import Cluster
from core.web.dashboard.feed import pacing
from core.web.dashboard.feed.batches import FULL, Batch, Detail, Position
from core.web.dashboard.feed.reader import FeedReader
from core.web.dashboard.feed.reading import TooOld
from core.web.dashboard.feed.scribe import Scribe

logger = logging.getLogger(__name__)

TICK_SECONDS = 1.0  # without news, after which a socket gets a tick (see static/js/pulse.js)
CHECK_SECONDS = 0.25  # between two checks for ticks and polls that are due
QUEUE_MAX = 64  # batches: three seconds at the highest rate
POSTGRESQL_THREADS = 4  # for one round, because a thread mostly waits for the server

RESET, GONE, TICK = '{"t":"reset"}', '{"t":"gone"}', '{"t":"tick"}'

_threads = background.Pool(2 if connection.vendor == "sqlite" else POSTGRESQL_THREADS + 1, thread_name_prefix="feed")
_writer = background.Pool(1, thread_name_prefix="scribe")


class Subscriber:
    """One socket's queue. What comes while the socket's past is still being read waits behind that past. `is_hidden`: its
    page is in the background."""

    def __init__(self) -> None:
        self.queue: asyncio.Queue[str] = asyncio.Queue(QUEUE_MAX)
        self.held: list[str] | None = []
        self.is_hidden = False

    def begin(self, past: str) -> None:
        """Start with `past`, then what was held."""
        held, self.held = self.held or [], None
        for text in (past, *held):
            self.put(text)

    def put(self, text: str) -> None:
        """Never waits: a full queue is emptied and replaced by the order to start over."""
        if self.held is not None:
            self.held.append(text)
            return
        try:
            self.queue.put_nowait(text)
        except asyncio.QueueFull:
            while not self.queue.empty():
                self.queue.get_nowait()
            self.queue.put_nowait(RESET)


class Broadcast:
    """The sockets of one event loop that show one cluster in one language. It ends with the last of them."""

    def __init__(self, server: ApiServer, dispatcher: Dispatcher, is_read_only: bool = False) -> None:
        self.is_read_only = is_read_only
        self.server = server
        self.language = language()
        self.subscribers: set[Subscriber] = set()
        self.on_batch: Callable[[Batch], None] = lambda batch: None  # called on the thread that reads
        self._dispatcher = dispatcher
        self._reader = FeedReader(server)
        self._follower = server.tail.follow(changed=dispatcher.changed)
        self._number = 0
        self.changed_at = -inf  # when the last batch was read
        self.read_after = 0.0  # if its last batch was far more expensive than the others
        self._sent_at = time.monotonic()
        self._retry_at = 0.0  # after a failure; infinite once the cluster is gone

    async def subscribe(self, since: Position) -> Subscriber:
        """Return a queue that starts with everything after `since`, or with the order to load a snapshot."""
        subscriber = Subscriber()
        self.subscribers.add(subscriber)
        try:
            past = await in_thread(lambda: self._shown(self._reader.catch_up(since)))
            subscriber.begin(_serialize(past, self._number))
        except TooOld, Expired:
            subscriber.begin(RESET)
        except Cluster.DoesNotExist:
            subscriber.begin(GONE)
        self._dispatcher.changed.set()
        return subscriber

    def unsubscribe(self, subscriber: Subscriber) -> None:
        """Forget a closed socket."""
        self.subscribers.discard(subscriber)
        if not self.subscribers:
            self.server.tail.leave(self._follower)
            self._dispatcher.remove(self)

    def claim_read(self, slowdown: float) -> bool:
        """Return whether a commit was announced or a poll is due. If so, the caller has to `read`."""
        if time.monotonic() < max(self._retry_at, self.read_after):
            return False
        return self._follower.take() or self._reader.is_poll_due(slowdown)

    def read(self, slowdown: float, detail: Detail) -> str | None:
        """Return the next message, if there is one. Call it on a thread."""
        try:
            with speaking(self.language):
                made = self._reader.read(slowdown, detail)
                made = made and self._shown(made)
            if made is None:
                return None
            text = _serialize(made, self._number + 1)
            self.on_batch(made)
        except Cluster.DoesNotExist:
            self._retry_at = inf
            return GONE
        except TooOld, Expired:
            self._reader.restart()
            return RESET
        except Exception:  # the other clusters of the round are not affected
            logger.exception("could not read the feed of cluster %s", self.server.cluster_id)
            self._retry_at = time.monotonic() + POLL
            return None
        self._number += 1
        self.changed_at = time.monotonic()
        return text

    def _shown(self, made: Batch) -> Batch:
        if not self.is_read_only:
            return made
        return SecretFilter(self.server.cluster_id).feed_message(made)

    def send(self, text: str) -> None:
        """Put a message into the queue of every socket."""
        self._sent_at = time.monotonic()
        for subscriber in tuple(self.subscribers):
            subscriber.put(text)

    def tick(self, now: float) -> None:
        """Send a tick if one is due and the cluster can be read."""
        if now - self._sent_at >= TICK_SECONDS and now >= self._retry_at:
            self.send(TICK)


def _serialize(made: dict[str, Any], number: int) -> str:
    return orjson.dumps(made | {"n": number}).decode()


class Dispatcher:
    """Reads and writes for all broadcasts of one event loop, as long as there are any."""

    def __init__(self) -> None:
        self.loop = asyncio.get_running_loop()
        self.changed = asyncio.Event()
        self._tasks = asyncio.create_task(self._keep_reading()), asyncio.create_task(self._keep_writing())

    @property
    def broadcasts(self) -> list[Broadcast]:
        """Oldest first. The constant order keeps the intervals between a cluster's batches even."""
        return [broadcast for key, broadcast in broadcasts.items() if key[0] is self.loop]

    def remove(self, broadcast: Broadcast) -> None:
        """End a broadcast, and stop after the last one."""
        broadcasts.pop((self.loop, broadcast.server.cluster_id, broadcast.language, broadcast.is_read_only), None)
        if not self.broadcasts:
            _dispatchers.pop(self.loop, None)
            for task in self._tasks:
                task.cancel()

    async def _keep_reading(self) -> None:
        detail = FULL
        while True:
            with suppress(TimeoutError):
                async with asyncio.timeout(CHECK_SECONDS):
                    await self.changed.wait()
            self.changed.clear()
            began, active = time.monotonic(), self.broadcasts
            sharing = pacing.sharing_processes(len(active), settings.WEB_PROCESSES or 1)
            total = len(active) * sharing
            slowdown, cost, has_sent = pacing.slowdown(total), 0.0, False
            if due := [broadcast for broadcast in active if broadcast.claim_read(slowdown)]:
                try:
                    costs, has_sent = await self._read_round(due, slowdown, detail)
                    cost, delays = pacing.share_costs(costs, len(active))
                    for broadcast, delay in zip(due, delays, strict=True):
                        broadcast.read_after = began + delay
                except Exception:  # this task has to outlive any failure: it serves every dashboard
                    logger.exception("could not read the feeds")
                    await asyncio.sleep(POLL)
            for broadcast in active:
                broadcast.tick(time.monotonic())
            detail = pacing.detail_after(cost * sharing, total)
            await asyncio.sleep(began + pacing.interval(cost * sharing, total, has_sent=has_sent) - time.monotonic())

    async def _read_round(self, due: Sequence[Broadcast], slowdown: float, detail: Detail) -> tuple[list[float], bool]:
        """Divide the broadcasts among the threads. Return the CPU seconds of each batch, and whether any was sent."""
        size = len(due) if connection.vendor == "sqlite" else ceil(len(due) / POSTGRESQL_THREADS)
        parts = [due[first : first + size] for first in range(0, len(due), size)]
        reads = [asyncio.create_task(in_thread(partial(self._read_part, part, slowdown, detail))) for part in parts]
        await asyncio.gather(*reads, return_exceptions=True)  # so that no part overlaps with the next round
        results = [read.result() for read in reads]
        return [cost for costs, _ in results for cost in costs], any(has_sent for _, has_sent in results)

    def _read_part(self, due: Sequence[Broadcast], slowdown: float, detail: Detail) -> tuple[list[float], bool]:
        """Send each batch as soon as it is read. Return the CPU seconds of each, and whether any was sent."""
        costs, has_sent = [], False
        round_began = time.monotonic()
        for broadcast in due:
            began = time.thread_time()
            text = broadcast.read(pacing.slowdown_after(time.monotonic() - round_began, slowdown), detail)
            if text is not None:
                has_sent = True
                with suppress(RuntimeError):  # the loop has ended
                    self.loop.call_soon_threadsafe(broadcast.send, text)
            costs.append(time.thread_time() - began)
        return costs, has_sent

    async def _keep_writing(self) -> None:
        scribe, held = Scribe(), 0.0
        while True:
            await asyncio.sleep(pacing.write_interval(held))
            active, held = self.broadcasts, 0.0
            watched = {broadcast.server for broadcast in active}
            if not scribe.is_due(watched):
                continue
            attended = {one.server.cluster_id for one in active if not all(each.is_hidden for each in one.subscribers)}
            try:
                held = await in_thread(partial(scribe.write, watched, attended), _writer)
                held *= pacing.sharing_processes(len(active), settings.WEB_PROCESSES or 1)
            except Exception:
                logger.exception("could not record which clusters have an open dashboard")
                await asyncio.sleep(POLL)


broadcasts: dict[tuple[asyncio.AbstractEventLoop, int, str, bool], Broadcast] = {}
_dispatchers: dict[asyncio.AbstractEventLoop, Dispatcher] = {}


def broadcast_of(server: ApiServer, *, is_read_only: bool = False) -> Broadcast:
    """Return this event loop's broadcast of the server's cluster, in the current language."""
    loop = asyncio.get_running_loop()
    key = (loop, server.cluster_id, language(), is_read_only)
    if loop not in _dispatchers:
        _dispatchers[loop] = Dispatcher()
    if key not in broadcasts:
        broadcasts[key] = Broadcast(server, _dispatchers[loop], is_read_only)
    return broadcasts[key]


async def in_thread[T](function: Callable[[], T], threads: Executor = _threads) -> T:
    """Run database work outside the event loop, on the feed's own threads or on others, in the caller's language."""
    code = language()

    def run() -> T:
        close_old_connections()
        with speaking(code):
            return function()

    return await asyncio.get_running_loop().run_in_executor(threads, run)
