"""Serving files, for nginx, Apache, BusyBox's httpd and the other servers with a document root."""

from html import escape
from posixpath import join, normpath
from typing import NamedTuple
from urllib.parse import quote

from core.lib.kube.server_reasons import ReasonKind, ServerReason
from core.linux.kernel.calls import System
from core.linux.kernel.errors import Errno, SystemCallError
from core.linux.kernel.inodes import DIRECTORY, FILE
from core.linux.programs.http import Request, Response
from core.linux.programs.servers.lifecycle import format_time
from core.linux.programs.servers.web import HTML, HTTP_DATE, text

TYPES = {"html": HTML, "htm": HTML, "txt": "text/plain", "css": "text/css", "js": "text/javascript"}
TYPES |= {
    "json": "application/json",
    "svg": "image/svg+xml",
    "png": "image/png",
    "jpg": "image/jpeg",
    "gif": "image/gif",
}
LISTED_MAX = 1000
INVALID_PATH = ServerReason(ReasonKind.BAD_REQUEST, "invalid path")


class Unserved(NamedTuple):
    """The status of a failure, for which each server has its own page."""

    status: int
    cause: ServerReason


def normalized(path: str) -> str:
    """Return a request's path without `.`, `..` and doubled slashes, or nothing if it leaves the root."""
    names: list[str] = []
    for name in path.split("/"):
        if name == ".." and not names:
            return ""
        if name == "..":
            names.pop()
        elif name not in ("", "."):
            names.append(name)
    is_directory = bool(names) and path.rpartition("/")[2] in ("", ".", "..")
    return "/" + "/".join(names) + "/" * is_directory if path.startswith("/") and "\0" not in path else ""


def file_response(system: System, path: str, kind: str) -> Response:
    """Return a regular file. Raises SystemCallError."""
    found = system.stat(path)
    if found.kind != FILE:
        raise SystemCallError(Errno.ENOENT)
    headers = (("Content-Type", kind), ("Last-Modified", format_time(min(max(found.mtime, 0), 2e11), HTTP_DATE)))
    return Response(200, headers, system.once(lambda: system.read_file(path), "read file"))


def listing(system: System, directory: str, title: str) -> str:
    """Return a page with a link for each name in a directory that does not start with a dot. Raises SystemCallError."""

    def read() -> list[str]:
        names = [name for name in system.listdir(directory) if not name.startswith(".")][:LISTED_MAX]
        return [name + "/" * (system.kind_of(f"{directory}/{name}") == DIRECTORY) for name in names]

    links = "".join(f'<a href="{quote(name, encoding="latin-1")}">{escape(name)}</a>\n' for name in system.once(read))
    head = f"<html>\n<head><title>{escape(title)}</title></head>"
    return f"{head}\n<body>\n<h1>{escape(title)}</h1><hr><pre>\n{links}</pre><hr></body>\n</html>\n"


def file_reason(system: System, path: str, root: str, error: SystemCallError) -> ServerReason:
    """Return why this thread cannot read a file below a document root."""
    process = system.process
    if error.errno == Errno.EACCES:
        return ServerReason(ReasonKind.UNREADABLE, _absolute(system, path), f"{process.uid}:{process.gid}")
    return ServerReason(ReasonKind.NO_FILE, _absolute(system, path), _absolute(system, root))


def index_reason(system: System, directory: str, indexes: list[str], root: str) -> ServerReason:
    """Return the reason for a directory that has none of the index files."""
    name = "index.html" if "index.html" in indexes else indexes[0]
    return ServerReason(ReasonKind.NO_INDEX, _absolute(system, join(directory, name)), _absolute(system, root))


def _absolute(system: System, path: str) -> str:
    return normpath("/" + join(system.process.cwd, path).lstrip("/"))


def serve_root(system: System, request: Request, root: str, indexes: list[str], title: str = "") -> Response | Unserved:
    """Return a file below `root`, or why there is none. With a `title`, a directory without an index is listed."""
    if not (uri := normalized(request.path)):
        return Unserved(400, INVALID_PATH)
    path = root.removesuffix("/") + uri
    try:
        if system.stat(path).kind == DIRECTORY:
            if not uri.endswith("/"):
                return Response(301, (("Location", f"{quote(uri, encoding='latin-1')}/"),))
            index = next((path + name for name in indexes if system.kind_of(path + name) == FILE), "")
            if not index and title:
                return text(listing(system, path, f"{title} {uri}"), kind=HTML)
            if not index:
                return Unserved(403, index_reason(system, path, indexes, root))
            path = index
        return file_response(system, path, TYPES.get(path.rpartition(".")[2], "application/octet-stream"))
    except SystemCallError as error:
        path += "index.html" * path.endswith("/")
        return Unserved(403 if error.errno == Errno.EACCES else 404, file_reason(system, path, root, error))
