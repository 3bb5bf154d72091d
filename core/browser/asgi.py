"""Turns the page's messages into ASGI calls. The cookies stay here, because a service worker cannot set any."""

import asyncio
from http.cookies import SimpleCookie
from io import BytesIO
from typing import Any
from urllib.parse import quote, unquote, urljoin

from django.conf import settings
from django.contrib.staticfiles.storage import StaticFilesStorage
from django.core.handlers.asgi import ASGIRequest
from django.middleware.csrf import CSRF_SECRET_LENGTH
from django.urls import get_script_prefix
from django.utils.crypto import get_random_string

from core.browser.loop import host
from core.web.common.body_refusals import REFUSAL, Refusal
from core.web.common.pages import Pages
from core.web.common.policies import route_policy
from core.web.common.routes import route_of
from core.web.dashboard.routing import websocket_application
from core.web.dashboard.socket_guard import guarded

Head = dict[str, Any]

pages, sockets = Pages(), guarded(websocket_application)
cookies: dict[str, str] = {}
inboxes: dict[str, asyncio.Queue[Head]] = {}  # of the open sockets


class SiteStorage(StaticFilesStorage):
    """The storage behind `{% static %}`."""

    def url(self, name: str | None) -> str:
        """Return an address in the folder `static`, which is next to the prefix of the pages."""
        return urljoin(quote(get_script_prefix()), f"../static/{name}")


async def respond(head: Head, body: bytes) -> tuple[Head, bytes]:
    """Return the response to an HTTP request."""
    refusal = _body_refusal(head, head.get("size", len(body)))
    if refusal:
        body = b""
    inbox: asyncio.Queue[Head] = asyncio.Queue()
    inbox.put_nowait({"type": "http.request", "body": body})
    events: list[Head] = []

    async def send(event: Head) -> None:
        events.append(event)

    await pages(_scope("http", head, body) | {REFUSAL: refusal}, inbox.get, send)
    start, *chunks = events
    headers = {}
    for name, value in start["headers"]:
        if name.lower() == b"set-cookie":
            _store_cookie(value.decode())
        else:
            headers[name.decode().lower()] = value.decode("latin-1")
    if policy := headers.get("content-security-policy"):  # the outer page shows every page in its frame
        headers["content-security-policy"] = policy.replace("frame-ancestors 'none'", "frame-ancestors 'self'")
    response = {"kind": "http", "id": head.get("id"), "status": start["status"], "headers": headers}
    return response, b"".join(chunk.get("body", b"") for chunk in chunks)


async def run_socket(head: Head) -> None:
    """Serve a WebSocket from its entry in `inboxes`, until either side closes it."""
    inbox = inboxes[head["id"]]

    async def send(event: Head) -> None:
        if head["id"] not in inboxes:
            return
        fields = {name: event[name] for name in ("type", "text", "code") if event.get(name) is not None}
        host.post({"kind": "ws", "id": head["id"], **fields}, event.get("bytes") or b"")
        if event["type"] == "websocket.close":
            del inboxes[head["id"]]
            inbox.put_nowait({"type": "websocket.disconnect", "code": 1000})

    try:
        await sockets(_scope("websocket", head), inbox.get, send)
    finally:
        await send({"type": "websocket.close"})


def _body_refusal(head: Head, size: int) -> Refusal | None:
    """The service worker passes on only the `size` of a body that could exhaust the worker's memory."""
    if not size:
        return None
    limit = route_policy(route_of(ASGIRequest(_scope("http", head), BytesIO()))).body_limit
    return None if limit.allows(size) else Refusal(413, limit.explain)


def _scope(kind: str, head: Head, body: bytes = b"") -> Head:
    path, _, query = head["url"].partition("?")
    path, root = unquote(path), get_script_prefix().removesuffix("/")
    if kind == "websocket":  # the guard of the sockets matches the whole path
        path, root = path.removeprefix(root), ""
    return {
        "type": kind,
        "method": head.get("method", "GET"),
        "path": path,
        "root_path": root,
        "query_string": query.encode(),
        "headers": [(name.encode(), value.encode()) for name, value in _headers(head, body).items()],
        "client": ("127.0.0.1", 0),
    }


def _headers(head: Head, body: bytes) -> dict[str, str]:
    """Scripts cannot read the CSRF cookie, so this fills in their header. Another site cannot send that header."""
    token = cookies.setdefault(settings.CSRF_COOKIE_NAME, get_random_string(CSRF_SECRET_LENGTH))
    headers = {**head.get("headers", {}), "host": "localhost", "origin": "http://localhost"}
    headers["cookie"] = "; ".join(f"{name}={value}" for name, value in cookies.items())
    if "x-csrftoken" in headers:
        headers["x-csrftoken"] = token
    if body:
        headers["content-length"] = str(len(body))
    return headers


def _store_cookie(header: str) -> None:
    for name, cookie in SimpleCookie(header).items():
        cookies[name] = cookie.coded_value
        if cookie["max-age"] == "0":
            del cookies[name]
