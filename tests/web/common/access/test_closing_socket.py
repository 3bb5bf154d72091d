"""A browser can close its socket while a message is on its way."""

import pytest
from autobahn.exception import Disconnected

from core.web.dashboard.socket_guard import GuardedSocket

pytestmark = pytest.mark.quick


async def test_a_message_to_a_closing_socket_is_dropped():
    attempts = []

    async def send(message):
        attempts.append(message["text"])
        raise Disconnected("Attempt to send on a closed protocol")

    await GuardedSocket({}, None, send).send({"type": "websocket.send", "text": "late"})
    assert attempts == ["late"]
