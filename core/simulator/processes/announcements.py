"""Announcements between processes, over Channels' layer: whoever commits tells the group, and every web process hears it.

A hint, as all announcements are (`core.journal.announce`): with Redis away nothing is said and nothing waits, and the tails
of the pictures look for themselves once a second. Each web process, however it is started (`manage.py up`, `runserver`, a
bare daphne), hears from its first connection on; a worker only tells.
"""

import asyncio
import logging
import socket
from typing import Any
from weakref import WeakKeyDictionary

import redis
from channels.layers import get_channel_layer  # type: ignore[import-untyped]

from core.journal import Announcement, notify_listeners
from core.models import changes

logger = logging.getLogger(__name__)

LAYER = GROUP = "announcements"
MOVED = "clusters.changed"  # the type of the message about commits in clusters
SUBJECT_CHANGED = "subject.changed"  # see `core.models.changes`
AGAIN_SECONDS = 0.5  # between two attempts to join the group
SEND_SECONDS = 2.0  # the longest that an announcement waits for Redis


class SendingLoop(asyncio.SelectorEventLoop):
    """An event loop that starts no threads, so that a command can still use it while Python exits."""

    async def getaddrinfo(self, host: Any, port: Any, **options: Any) -> Any:
        """Resolve a name in the calling thread."""
        return socket.getaddrinfo(host, port, **options)


class Announcer:
    """Sends announcements from synchronous code, for one thread at a time.

    The layer has one connection for each event loop, so `async_to_sync` would connect again for every message.
    """

    def __init__(self, sender: str) -> None:
        self._sender = sender
        self._loop: SendingLoop | None = None

    def send(self, announcements: list[Announcement]) -> None:
        """Send one message to the group. Raises RedisError or TimeoutError."""
        self._run(to_message(announcements, self._sender))

    def send_subject(self, subject: str) -> None:
        """Send the subject of a change outside a cluster. Raises RedisError or TimeoutError."""
        self._run({"type": SUBJECT_CHANGED, "sender": self._sender, "subject": subject})

    def _run(self, message: dict[str, Any]) -> None:
        self._loop = self._loop or SendingLoop()
        self._loop.run_until_complete(self._send(message))

    async def _send(self, message: dict[str, Any]) -> None:
        layer = get_channel_layer(LAYER)
        async with asyncio.timeout(SEND_SECONDS):
            try:
                await layer.group_send(GROUP, message)
            except redis.ConnectionError:  # Redis may have restarted since the last message
                await layer.group_send(GROUP, message)


def to_message(announcements: list[Announcement], sender: str) -> dict[str, Any]:
    """Return the message for the group. The layer carries only plain values."""
    plain = [each._asdict() | {"resources": sorted(each.resources)} for each in announcements]
    return {"type": MOVED, "sender": sender, "announcements": plain}


def from_message(message: dict[str, Any]) -> list[Announcement]:
    """Return the announcements in a message of another process."""
    return [Announcement(**each | {"resources": frozenset(each["resources"])}) for each in message["announcements"]]


async def listen(me: str) -> None:
    """Pass on what other processes than `me` announce, for ever."""
    layer = get_channel_layer(LAYER)
    while True:
        try:
            channel = await layer.new_channel()
            await layer.group_add(GROUP, channel)
            break
        except Exception as error:  # Redis is not there yet
            logger.info("cannot subscribe to commit announcements yet (%s); retrying", error)
            await asyncio.sleep(AGAIN_SECONDS)
    while True:
        message = await layer.receive(channel)  # the layer joins again by itself after Redis was away
        if message.get("type") == MOVED and message["sender"] != me:  # one's own listeners were told at the commit
            for announcement in from_message(message):
                notify_listeners(announcement)
        elif message.get("type") == SUBJECT_CHANGED and message["sender"] != me:
            changes.deliver(message["subject"])


_listening: WeakKeyDictionary[asyncio.AbstractEventLoop, asyncio.Task[None]] = WeakKeyDictionary()


def listen_on_this_loop(me: str) -> None:
    """Hear other processes' announcements from now on; nothing happens when this event loop does already."""
    loop = asyncio.get_running_loop()
    if loop not in _listening:
        _listening[loop] = loop.create_task(listen(me))
