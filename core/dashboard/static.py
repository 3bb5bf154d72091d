"""Serves static files compressed, and answers 304 to a browser that has them.

File names carry no version, so a browser must revalidate them (`no-cache`). That way it never mixes old and new modules
after an upgrade.
"""

import gzip
import re
from functools import lru_cache
from io import BytesIO
from mimetypes import guess_type
from pathlib import Path
from typing import Any

from django.conf import settings
from django.contrib.staticfiles.finders import find
from django.contrib.staticfiles.handlers import ASGIStaticFilesHandler
from django.core.exceptions import SuspiciousFileOperation
from django.core.handlers.asgi import ASGIRequest
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseNotFound, HttpResponseNotModified
from django.utils.http import http_date
from django.views.static import was_modified_since

from cluster_viz.paths import STATIC

TEXTS = ("text/", "image/svg+xml", "application/json", "application/javascript")
OWN_SOURCES = ("js", "css")  # folders; vendored files keep their license comments
COMMENT_LINES = re.compile(rb"^[ \t]*(?://.*|/\*(?:[^*]|\*(?!/))*\*/)$", re.MULTILINE)
IMPORT = re.compile(rb'^@import "([\w-]+\.css)";\r?$', re.MULTILINE)  # of a sheet in the same folder


class StaticFiles(ASGIStaticFilesHandler):
    """In front of the pages: answers what begins with the address of static files."""

    async def handle(self, scope: dict[str, Any], receive: Any, send: Any) -> None:
        """Serve the file on the event loop. Reading a small file takes less time than handing it to a thread."""
        try:
            answer = self.serve(ASGIRequest(scope, BytesIO()))
        except (Http404, SuspiciousFileOperation, UnicodeDecodeError):
            answer = HttpResponseNotFound("there is no such file", "text/plain")
        await self.send_response(answer, send)

    def serve(self, request: HttpRequest) -> HttpResponse:
        """The file, compressed if it is a text and the browser can read that; 304 if it has it. Raises Http404."""
        path = Path(find(self.file_path(request.path)) or "")
        if not path.is_file():
            raise Http404
        kind, changed = guess_type(path)[0] or "application/octet-stream", modified_at(path)
        headers = {"Cache-Control": "no-cache", "Vary": "Accept-Encoding", "Last-Modified": http_date(changed)}
        if not was_modified_since(request.headers.get("If-Modified-Since"), changed):
            return HttpResponseNotModified(headers=headers)
        if kind.startswith(TEXTS) and "gzip" in request.headers.get("Accept-Encoding", ""):
            content, headers["Content-Encoding"] = compressed(path, changed), "gzip"
        else:
            content = served_bytes(path)
        return HttpResponse(content, kind, headers=headers | {"Content-Length": str(len(content))})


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
    imported = IMPORT.findall(path.read_bytes()) if path.suffix == ".css" else []
    return max([path.stat().st_mtime, *(modified_at(path.with_name(name.decode())) for name in imported)])


@lru_cache(maxsize=512)
def compressed(path: Path, changed: float) -> bytes:
    """Return the compressed content. The modification time `changed` is part of the cache key."""
    return gzip.compress(served_bytes(path), mtime=0)
