"""The Redis pub/sub channel layer, with a receiver that sleeps until a message arrives.

The receiver of channels_redis wakes ten times a second, which is most of what an idle web process would do. The
library has no setting for this, so the classes here replace its subscription.
"""

from typing import Any

from channels_redis import pubsub  # type: ignore[import-untyped]
from redis.asyncio.client import PubSub

WAIT_SECONDS = 5.0


class WaitingPubSub(PubSub):
    """A subscription that ignores the short timeout of its caller."""

    async def get_message(self, ignore_subscribe_messages: bool = False, timeout: float | None = 0.0) -> Any:
        """Return the next message, or None after WAIT_SECONDS."""
        return await super().get_message(ignore_subscribe_messages, WAIT_SECONDS)


class Shard(pubsub.RedisSingleShardConnection):  # type: ignore[misc]
    """The connection to one Redis server."""

    _redis: Any

    def _ensure_redis(self) -> None:
        is_new = self._redis is None
        super()._ensure_redis()
        if is_new:
            self._pubsub = WaitingPubSub(self._redis.connection_pool)


class ChannelLayer(pubsub.RedisPubSubChannelLayer):  # type: ignore[misc]
    """The backend for `CHANNEL_LAYERS`."""

    def _get_layer(self) -> Any:
        layer = super()._get_layer()
        layer._shards = [one if isinstance(one, Shard) else Shard(one.host, layer) for one in layer._shards]
        return layer
