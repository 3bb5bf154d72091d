"""A static host on loopback that serves the folder play/ below any prefix. It knows only the types that play/ needs."""

import gzip
import threading
import zlib
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

TYPES = {".html": "text/html", ".js": "text/javascript", ".css": "text/css"}


class Host(ThreadingHTTPServer):
    request_queue_size = 64

    def __init__(self, folder: Path) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.folder = folder
        self.url = f"http://127.0.0.1:{self.server_port}/my%20course/play/"
        self.replaced: dict[str, bytes] = {}
        self.types: dict[str, str] = {}  # by the name of a file
        self.statuses: dict[str, int | None] = {}  # of files that fail; None closes the connection
        self.compresses = False
        self.sent: list[tuple[str, int]] = []  # the name and the size of each body
        self.missing: list[str] = []


class Handler(BaseHTTPRequestHandler):
    server: Host
    protocol_version = "HTTP/1.1"  # otherwise, Chromium ignores the ETag
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        _, is_inside, name = self.path.partition("?")[0].partition("/play/")
        name = name or "index.html"
        path = self.server.folder / name
        if not is_inside or ".." in name or not path.is_file():
            self.server.missing.append(self.path)
            self.send_error(404)
            return
        with suppress(ConnectionError):
            if name in self.server.statuses:
                self.fail(self.server.statuses[name])
            else:
                self.send_file(name, self.server.replaced.get(name, path.read_bytes()))

    def fail(self, status: int | None) -> None:
        self.close_connection = True
        if status:
            self.send_error(status)

    def send_file(self, name: str, body: bytes) -> None:
        content_type = self.server.types.get(name) or TYPES.get(Path(name).suffix, "application/octet-stream")
        tag = f'"{zlib.crc32(content_type.encode() + body)}"'
        if self.headers["If-None-Match"] == tag:
            self.send_response(304)
            self.end_headers()
            return
        self.server.sent.append((name, len(body)))
        self.send_response(200)
        self.send_header("ETag", tag)
        self.send_header("Content-Type", content_type)
        if self.server.compresses:
            body = gzip.compress(body, compresslevel=0)
            self.send_header("Content-Encoding", "gzip")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None:
        """Keep the output of tests and benchmarks clean."""


@contextmanager
def hosting(folder: Path) -> Iterator[Host]:
    with Host(folder) as host:
        threading.Thread(target=host.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield host
        finally:
            host.shutdown()
