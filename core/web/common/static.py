"""Serves static files compressed.

Pages use paths with a version (`static_versions.py`), which browsers cache for a year and this process answers from
memory. A browser must revalidate a path without a version (`no-cache`).
"""

import gzip
import re
from collections.abc import Iterator
from functools import lru_cache
from io import BytesIO
from mimetypes import guess_type
from pathlib import Path
from typing import Any, NamedTuple

from django.conf import settings
from django.contrib.staticfiles.finders import find
from django.contrib.staticfiles.handlers import ASGIStaticFilesHandler
from django.core.exceptions import SuspiciousFileOperation
from django.core.handlers.asgi import ASGIRequest
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseNotFound, HttpResponseNotModified
from django.utils.http import http_date
from django.views.static import was_modified_since

from core.lib.instance.paths import STATIC
from core.web.common.static_versions import VERSIONED, is_unchanged, latest_snapshot, scan, snapshot_for

IMMUTABLE = "public, max-age=31536000, immutable"
TEXTS = ("text/", "image/svg+xml", "application/json", "application/javascript")
OWN_SOURCES = ("js", "css")  # folders; vendored files keep their license comments
COMMENT_LINES = re.compile(rb"^[ \t]*(?://.*|/\*(?:[^*]|\*(?!/))*\*/)$", re.MULTILINE)
IMPORT = re.compile(rb'^@import "([\w-]+\.css)";\r?$', re.MULTILINE)  # of a sheet in the same folder


class Prepared(NamedTuple):
    """A response in the form that ASGI sends."""

    headers: tuple[tuple[bytes, bytes], ...]
    body: bytes


class StaticFiles(ASGIStaticFilesHandler):
    """In front of the pages: answers what begins with the address of static files."""

    async def handle(self, scope: Any, receive: Any, send: Any) -> None:
        """Serve the file on the event loop. Reading a small file takes less time than handing it to a thread."""
        try:
            if versioned := VERSIONED.fullmatch(scope["path"].removeprefix(settings.STATIC_URL)):
                await send_versioned(versioned[1], versioned[2], scope, send)
                return
            answer = self.serve(ASGIRequest(scope, BytesIO()))
        except Http404, SuspiciousFileOperation, UnicodeDecodeError:
            answer = HttpResponseNotFound("there is no such file", "text/plain", headers={"Cache-Control": "no-store"})
        await self.send_response(answer, send)

    def serve(self, request: HttpRequest) -> HttpResponse:
        """The file, compressed if it is a text and the browser can read that; 304 if it has it. Raises Http404."""
        path = Path(find(self.file_path(request.path)) or "")
        if not path.is_file():
            raise Http404
        changed = modified_at(path)
        headers = {"Cache-Control": "no-cache", "Vary": "Accept-Encoding", "Last-Modified": http_date(changed)}
        if not was_modified_since(request.headers.get("If-Modified-Since"), changed):
            return HttpResponseNotModified(headers=headers)
        kind = content_type(path)
        if kind.startswith(TEXTS) and "gzip" in request.headers.get("Accept-Encoding", ""):
            content, headers["Content-Encoding"] = compressed(path, changed), "gzip"
        else:
            content = served_bytes(path)
        return HttpResponse(content, kind, headers=headers | {"Content-Length": str(len(content))})


async def send_versioned(version: str, name: str, scope: dict[str, Any], send: Any) -> None:
    """Send a file of the current version. Raises Http404 for another, so that a page never mixes two versions."""
    snapshot = snapshot_for(version)
    if snapshot.version != version or name not in snapshot.stamps:
        raise Http404
    accepts_gzip = any(key == b"accept-encoding" and b"gzip" in value for key, value in scope["headers"])
    headers, body = prepare(version, name, accepts_gzip)
    await send({"type": "http.response.start", "status": 200, "headers": headers})
    await send({"type": "http.response.body", "body": body})


@lru_cache(maxsize=1024)
def prepare(version: str, name: str, accepts_gzip: bool) -> Prepared:
    """Return the response for a versioned path. Raises Http404 if the files no longer have that version."""
    path = STATIC / name
    try:
        body = served_bytes(path)
        is_current = all(map(is_unchanged, source_files(path)))
    except FileNotFoundError:
        scan()
        raise Http404 from None
    snapshot = latest_snapshot() if is_current else scan()
    if snapshot.version != version:
        raise Http404
    headers = {"Content-Type": content_type(path), "Cache-Control": IMMUTABLE, "Vary": "Accept-Encoding"}
    if accepts_gzip and headers["Content-Type"].startswith(TEXTS):
        body = gzip.compress(body, mtime=0)
        headers["Content-Encoding"] = "gzip"
    headers["Content-Length"] = str(len(body))
    return Prepared(tuple((key.encode(), value.encode()) for key, value in headers.items()), body)


def content_type(path: Path) -> str:
    """Return the media type for a file's name."""
    return guess_type(path)[0] or "application/octet-stream"


def served_bytes(path: Path) -> bytes:
    """Return the file's content. In this project's scripts and styles, a blank line replaces each comment line.

    That saves a sixth of their compressed size, and line numbers in stack traces stay correct. An imported style sheet
    replaces its `@import`, which saves a request.
    """
    content = path.read_bytes()
    if settings.DEBUG or not any(path.is_relative_to(STATIC / folder) for folder in OWN_SOURCES):
        return content
    content = COMMENT_LINES.sub(lambda comment: b"\n" * comment[0].count(b"\n"), content)
    if path.suffix != ".css":
        return content
    return IMPORT.sub(lambda rule: served_bytes(path.with_name(rule[1].decode())), content)


def modified_at(path: Path) -> float:
    """Return the last modification time of the file, or of a style sheet that it imports."""
    return max(source.stat().st_mtime for source in source_files(path))


def source_files(path: Path) -> Iterator[Path]:
    """Yield the file, and the style sheets that it imports."""
    yield path
    imported = IMPORT.findall(path.read_bytes()) if path.suffix == ".css" else []
    for name in imported:
        yield from source_files(path.with_name(name.decode()))


@lru_cache(maxsize=512)
def compressed(path: Path, changed: float) -> bytes:
    """Return the compressed content. The modification time `changed` is part of the cache key."""
    return gzip.compress(served_bytes(path), mtime=0)
