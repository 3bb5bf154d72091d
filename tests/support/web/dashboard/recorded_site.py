"""Shows a browser the real pages of a cluster that ran in virtual time, without starting an instance.

`responses_of` records what the views return, and `recorded_site` serves it later. Record first: Django refuses database
queries while Playwright runs.
"""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from mimetypes import guess_type
from threading import Thread
from typing import Any
from unittest.mock import patch
from urllib.parse import unquote, urlsplit

from django.contrib.staticfiles.finders import find
from django.test import Client
from playwright.sync_api import Page, WebSocketRoute

from core.simulator.engine.clock import WallClock
from core.web.common.security import POLICY
from tests.support.world import World

Responses = dict[str, bytes]
"""URL path → body."""
IDLE_FEED = """window.WebSocket = class {
  constructor() { setInterval(() => this.onmessage?.({ data: '{"t": "tick"}' }), 200); }
  send() {}
  close() {}
}"""
"""An init script that replaces `Feed`, for a page that must stay connected while nothing happens."""


@contextmanager
def in_virtual_time(world: World) -> Iterator[None]:
    """Make the views read the world's clock."""
    with patch.object(WallClock, "now", lambda clock, cluster: world.now):
        yield


def responses_of(world: World, *paths: str, language: str = "en") -> Responses:
    """Return the current snapshot, timeline and outlook, and the other `paths` below the cluster's URL."""
    client, responses = Client(headers={"Host": "localhost", "Accept-Language": language}), {}
    with in_virtual_time(world):
        for path in ("snapshot.json?compact", "timeline.json", "outlook.json", *paths):
            url = f"/clusters/{world.cluster.name}/{path}"
            response = client.get(url, headers={"HX-Request": "true"} if path.startswith("inspect/") else {})
            assert response.status_code == 200, url
            responses[urlsplit(url).path] = response.content
    return responses


@contextmanager
def web_server(responses: Responses, policy: str = "", port: int = 0) -> Iterator[int]:
    """Serve `responses`, which may change meanwhile, and the static files on loopback. Yields the port."""

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"
        disable_nagle_algorithm = True

        def do_GET(self) -> None:
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            path = unquote(urlsplit(self.path).path)
            body, kind = responses.get(path, b""), "text/html; charset=utf-8"
            if path.startswith("/static/") and (file := find(path.removeprefix("/static/"))):
                with open(file, "rb") as opened:
                    body, kind = opened.read(), guess_type(file)[0] or "application/octet-stream"
            self.send_response(200 if body else 204)
            self.send_header("Content-Type", kind)
            self.send_header("Content-Length", str(len(body)))
            self.send_header("Content-Security-Policy", policy)
            self.end_headers()
            self.wfile.write(body)

        def do_POST(self) -> None:
            self.do_GET()

        def log_message(self, *arguments: Any) -> None:
            """Keep the output quiet."""

    with ThreadingHTTPServer(("127.0.0.1", port), Handler) as server:
        Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield server.server_port
        finally:
            server.shutdown()


class Feed:
    """The server's end of a page's WebSocket."""

    def __init__(self, page: Page) -> None:
        self.socket: WebSocketRoute | None = None
        self.connections = 0
        self.page = page
        page.route_web_socket("**/ws/**", self._accept)

    def _accept(self, socket: WebSocketRoute) -> None:
        self.socket = socket
        self.connections += 1

    def wait_for_connection(self, number: int = 1) -> None:
        """Return when the page has connected `number` times. It connects after it has received a snapshot."""
        for _ in range(3000):
            if self.connections >= number:
                return
            self.page.wait_for_timeout(10)
        raise AssertionError("the page did not open its WebSocket")

    def send(self, message: dict[str, Any]) -> None:
        assert self.socket is not None
        self.socket.send(json.dumps(message))

    def reset(self, snapshot: dict[str, Any]) -> None:
        """Make the page load `snapshot`, which the site now serves, as after a cluster was restored."""
        before = self.connections
        self.send({"t": "reset"})
        self.wait_for_connection(before + 1)
        self.send(
            {"n": 0, "at": snapshot["at"], "now": snapshot["now"]}
        )  # without a batch, the page would delay the next reset


@contextmanager
def recorded_site(responses: Responses) -> Iterator[str]:
    """Serve recorded responses with the dashboard's Content Security Policy. Yields the origin."""
    with web_server(responses, POLICY) as port:
        yield f"http://127.0.0.1:{port}"
