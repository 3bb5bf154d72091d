"""Requests to the dashboard's ASGI application, as a server hands them over."""

import asyncio
from dataclasses import dataclass
from http.cookies import SimpleCookie

from cluster_viz import asgi


@dataclass
class Response:
    status: int
    headers: dict[str, str]
    cookies: SimpleCookie
    text: str
    bytes_read: int  # of the request's body


def scope_of(path, headers, peer="127.0.0.1", **more):
    path, _, query = path.partition("?")
    pairs = {"host": "127.0.0.1:8000", **{name.lower(): value for name, value in headers.items()}}
    return {
        "path": path,
        "query_string": query.encode(),
        "headers": [(name.encode(), str(value).encode()) for name, value in pairs.items()],
        "client": (peer, 50000),
        "server": ("127.0.0.1", 8000),
        **more,
    }


async def request(method, path, headers=(), body=b"", *, chunked=False, length=None, **more):
    """One HTTP request. `body` is bytes, or an iterable of chunks with `length` or `chunked`."""
    headers = dict(headers)
    if chunked:
        headers["transfer-encoding"] = "chunked"
    elif body:
        headers["content-length"] = length or len(body)
    chunks, sent, count = iter([body] if isinstance(body, bytes) else body), [], 0
    is_complete = False

    async def receive():
        nonlocal count, is_complete
        if is_complete:
            await asyncio.Event().wait()
        chunk = next(chunks, None)
        is_complete = chunk is None
        count += len(chunk or b"")
        return {"type": "http.request", "body": chunk or b"", "more_body": not is_complete}

    async def send(message):
        sent.append(message)

    await asgi.dashboard(scope_of(path, headers, type="http", method=method, **more), receive, send)
    pairs = [(name.decode().lower(), value.decode()) for name, value in sent[0]["headers"]]
    cookies = SimpleCookie()
    for name, value in pairs:
        if name == "set-cookie":
            cookies.load(value)
    text = b"".join(message.get("body", b"") for message in sent[1:]).decode(errors="replace")
    return Response(sent[0]["status"], dict(pairs), cookies, text, count)
