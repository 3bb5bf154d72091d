"""Static files as a browser likes them: compressed, and asked for again only to hear that nothing changed.

Their names carry no version, so a browser may keep them but has to ask (`no-cache`): after an upgrade it never mixes old
modules with new ones. An answer to such a question is empty.
"""

import gzip
from functools import lru_cache
from io import BytesIO
from mimetypes import guess_type
from pathlib import Path
from typing import Any

from django.contrib.staticfiles.finders import find
from django.contrib.staticfiles.handlers import ASGIStaticFilesHandler
from django.core.exceptions import SuspiciousFileOperation
from django.core.handlers.asgi import ASGIRequest
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseNotFound, HttpResponseNotModified
from django.utils.http import http_date
from django.views.static import was_modified_since

TEXTS = ("text/", "image/svg+xml", "application/json", "application/javascript")


class StaticFiles(ASGIStaticFilesHandler):
    """In front of the pages: answers what begins with the address of static files."""

    async def handle(self, scope: dict[str, Any], receive: Any, send: Any) -> None:
        """A page asks for eighty modules, each a look at a small file: less work than handing it to a thread."""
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
        kind, changed = guess_type(path)[0] or "application/octet-stream", path.stat().st_mtime
        headers = {"Cache-Control": "no-cache", "Vary": "Accept-Encoding", "Last-Modified": http_date(changed)}
        if not was_modified_since(request.headers.get("If-Modified-Since"), changed):
            return HttpResponseNotModified(headers=headers)
        if kind.startswith(TEXTS) and "gzip" in request.headers.get("Accept-Encoding", ""):
            content, headers["Content-Encoding"] = compressed(path, changed), "gzip"
        else:
            content = path.read_bytes()
        return HttpResponse(content, kind, headers=headers | {"Content-Length": str(len(content))})


@lru_cache(maxsize=512)
def compressed(path: Path, changed: float) -> bytes:
    """The file as it was `changed`, so that each is compressed once."""
    return gzip.compress(path.read_bytes(), mtime=0)
