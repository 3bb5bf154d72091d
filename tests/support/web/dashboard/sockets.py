"""Connects to the feed's WebSocket, and waits for a message."""

import asyncio
import json
from typing import Any

from channels.testing import WebsocketCommunicator

from core.web.dashboard.routing import websocket_application

HEADERS = [(b"host", b"localhost"), (b"origin", b"http://localhost")]


def socket(path: str, headers: Any = None) -> WebsocketCommunicator:
    return WebsocketCommunicator(websocket_application, path, headers=HEADERS if headers is None else headers)


async def told(communicator: WebsocketCommunicator, want: Any, seconds: float = 5) -> dict[str, Any]:
    """The first message for which `want` is true."""
    async with asyncio.timeout(seconds):
        while True:
            message: dict[str, Any] = json.loads(await communicator.receive_from(seconds))
            if want(message):
                return message
