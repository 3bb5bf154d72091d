"""Announcements between processes, over Channels' layer: whoever commits tells the group, and every web process hears it.

A hint, as all announcements are (`core.journal.announce`): with Redis away nothing is said and nothing waits, and the tails
of the pictures look for themselves once a second. Each web process, however it is started (`manage.py up`, `runserver`, a
bare daphne), hears from its first connection on; a worker only tells.
"""

import asyncio
import logging
from typing import Any
from weakref import WeakKeyDictionary

from channels.layers import get_channel_layer  # type: ignore[import-untyped]
from django.conf import settings

from core.journal import Announcement, heard

logger = logging.getLogger(__name__)

LAYER = GROUP = "announcements"
MOVED = "clusters.changed"  # the type of the only message
AGAIN_SECONDS = 0.5  # between two attempts to join the group


def publication(announcements: list[Announcement], sender: str) -> tuple[str, bytes]:
    """Return the Redis channel and the payload that `group_send` would publish.

    The sender publishes them together with its wake-ups, and so needs neither an event loop nor a second connection.
    """
    return f"{settings.CHANNEL_PREFIX}__group__{GROUP}", get_channel_layer(LAYER).serialize(
        to_message(announcements, sender)
    )


def to_message(announcements: list[Announcement], sender: str) -> dict[str, Any]:
    """Return the message for the group. The layer carries only plain values."""
    plain = [said._asdict() | {"resources": sorted(said.resources)} for said in announcements]
    return {"type": MOVED, "sender": sender, "announcements": plain}


def from_message(message: dict[str, Any]) -> list[Announcement]:
    """Return the announcements in a message of another process."""
    return [Announcement(**said | {"resources": frozenset(said["resources"])}) for said in message["announcements"]]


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
            for said in from_message(message):
                heard(said)


_listening: WeakKeyDictionary[asyncio.AbstractEventLoop, asyncio.Task[None]] = WeakKeyDictionary()


def listen_on_this_loop(me: str) -> None:
    """Hear other processes' announcements from now on; nothing happens when this event loop does already."""
    loop = asyncio.get_running_loop()
    if loop not in _listening:
        _listening[loop] = loop.create_task(listen(me))
