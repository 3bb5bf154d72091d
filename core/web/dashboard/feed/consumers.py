"""One open browser: accepts, hands over what the broadcast puts into its queue, leaves."""

import asyncio
import logging
from typing import Any
from urllib.parse import parse_qs

from channels.generic.websocket import AsyncWebsocketConsumer  # type: ignore[import-untyped]

from core.models import Cluster
from core.simulator.engine.lifecycle.servers import server_by_name
from core.simulator.engine.lifecycle.suspension import keep_awake
from core.web.dashboard.feed.batches import Position
from core.web.dashboard.feed.broadcast import GONE, RESET, Broadcast, Subscriber, broadcast_of, in_thread

logger = logging.getLogger(__name__)

UNKNOWN_CLUSTER, NOT_SENT = 4404, 4500  # close codes
HERE, HIDDEN = "here", "hidden"


class ClusterConsumer(AsyncWebsocketConsumer):  # type: ignore[misc]
    """`/ws/clusters/NAME/?since=REVISION.SEQ`"""

    broadcast: Broadcast | None = None
    subscriber: Subscriber | None = None
    pump: asyncio.Task[None] | None = None

    async def connect(self) -> None:
        """Send what happened since the browser's last message. It reloads the page when that is no longer known."""
        name = self.scope["url_route"]["kwargs"]["name"]
        await self.accept()
        try:
            server = await in_thread(lambda: server_by_name(name))
        except Cluster.DoesNotExist:
            await self.send(text_data=GONE)
            await self.close(UNKNOWN_CLUSTER)
            return
        query = parse_qs(self.scope["query_string"].decode(errors="replace"))
        since = Position.parse(query.get("since", [""])[0])
        if since is None:
            await self.send(text_data=RESET)
            await self.close()
            return
        self.broadcast = broadcast_of(server, is_read_only=self.scope.get("is_read_only", True))
        self.subscriber = await self.broadcast.subscribe(since)
        self.pump = asyncio.create_task(self._pump(self.subscriber))

    async def _pump(self, subscriber: Subscriber) -> None:
        try:
            while True:
                await self.send(text_data=await subscriber.queue.get())
        except Exception:
            # A socket that is open and silent would be a dead server to its page: closed, the page opens another.
            logger.exception("could not send feed updates to the dashboard")
            await self.close(NOT_SENT)

    async def disconnect(self, code: int) -> None:
        """The browser is gone: nothing more is kept for it."""
        if self.pump is not None:
            self.pump.cancel()
        if self.broadcast is not None and self.subscriber is not None:
            self.broadcast.unsubscribe(self.subscriber)

    async def receive(self, text_data: Any = None, bytes_data: Any = None) -> None:
        """What a page reports about itself: whether it is in the foreground. Commands go through `/api/`."""
        if self.broadcast is None or self.subscriber is None or text_data not in (HERE, HIDDEN):
            return
        self.subscriber.is_hidden = text_data == HIDDEN
        if text_data == HERE:
            cluster_id = self.broadcast.server.cluster_id
            await in_thread(lambda: keep_awake(cluster_id))
