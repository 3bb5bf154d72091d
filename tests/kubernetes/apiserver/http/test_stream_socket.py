"""The probe of a streaming socket."""

import asyncio

import pytest

from core.kubernetes.apiserver.http.streams import socket as sockets

pytestmark = pytest.mark.quick


def test_the_probe_writes_nothing_after_the_close(monkeypatch):
    monkeypatch.setattr(sockets, "PROBE_EVERY", 0)
    sent = []

    async def send(message):
        sent.append(message["type"])

    async def close_slowly(socket):
        while not sent:
            await asyncio.sleep(0)
        await socket.close()
        for _ in range(5):
            await asyncio.sleep(0)

    socket = sockets.Socket([], None, send)
    asyncio.run(sockets.race(close_slowly(socket), socket.probe(lambda: socket.send(b""))))
    assert (sent[0], sent[-1]) == ("websocket.send", "websocket.close")
