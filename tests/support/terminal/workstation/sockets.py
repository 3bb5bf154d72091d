"""Runs a command through the terminal's WebSocket."""

from contextlib import asynccontextmanager

from channels.testing import WebsocketCommunicator

from core.web.dashboard import socket_guard as sockets
from core.web.dashboard.routing import websocket_application


@asynccontextmanager
async def connected(cluster, route, browser=None):
    cookies = "; ".join(f"{name}={one.value}" for name, one in browser.cookies.items()) if browser else ""
    headers = [(b"host", b"localhost"), (b"origin", b"http://localhost"), (b"cookie", cookies.encode())]
    socket = WebsocketCommunicator(sockets.guarded(websocket_application), f"/ws/clusters/{cluster}/{route}/", headers)
    assert (await socket.connect(30))[0]
    assert (await socket.receive_json_from(30))["t"] == "hello"
    try:
        yield socket
    finally:
        await socket.disconnect(timeout=30)


async def output(socket, line, draft=""):
    await socket.send_json_to({"t": "run", "line": line, "draft": draft})
    text = ""
    while (message := await socket.receive_json_from(30))["t"] != "done":
        text += message["text"]
    return text


async def run_as(browser, cluster, line):
    async with connected(cluster, "terminal", browser) as socket:
        return await output(socket, line)
