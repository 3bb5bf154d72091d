"""Lets curl and GNU wget send several requests on one connection, so that they reach one Pod of a Service."""

from dataclasses import dataclass, replace

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.load_state import Call
from core.linux.kernel.pools import pooled
from core.linux.programs.clients.urls import Url
from core.linux.programs.http import Response


@dataclass(frozen=True, slots=True)
class Connections:
    """A client's connections, of which it keeps the newest `size`. With 0, it closes each after its request.

    `kept` belongs to the state of the program's loop. It maps an origin to the address and the seed of its connection.
    """

    system: System
    kept: dict[str, tuple[str, int]]
    size: int

    def reusable_address(self, url: Url) -> str:
        """Return the address of the open connection for a URL, or nothing."""
        origin = _origin(url)
        if origin in self.kept and not self.system.is_still_open(self._pool(origin)):
            self._forget(origin)
        return self.kept[origin][0] if origin in self.kept else ""

    def connect(self, address: str, url: Url, timeout: float | None) -> int:
        """Return a descriptor for one request, on the open connection if there is one. Raises SystemCallError."""
        if not self.size:
            return self.system.connect(address, url.port, timeout=timeout, tls=url.server_name)
        origin = _origin(url)
        call = replace(self._pool(origin), address=address, port=url.port, tls=url.server_name)
        if timeout:
            call = replace(call, timeout=timeout)
        now, seed = self.system.begin_request(call)
        _, seed = self.kept.setdefault(origin, (address, seed))
        try:
            return self.system.connect_kept(call, (now, seed))
        except SystemCallError:
            self._forget(origin)
            raise

    def release(self, url: Url, fd: int, response: Response | None) -> None:
        """Close a request's descriptor. Its connection stays open if the response allows that."""
        origin = _origin(url)
        if origin not in self.kept or response is None or not _allows_reuse(response):
            self.system.close(fd)
            self.close(url)
            return
        self.system.end_request(self._pool(origin), fd, is_answered=True)
        if len(self.kept) > self.size:
            self._forget(next(iter(self.kept)))

    def close(self, url: Url) -> None:
        """Close the open connection for a URL, if there is one."""
        if _origin(url) in self.kept:
            self._forget(_origin(url))

    def _forget(self, origin: str) -> None:
        del self.kept[origin]
        self.system.close_pool(self._pool(origin))

    def _pool(self, origin: str) -> Call:
        return pooled(Call("", 0), self.system.pid, origin, 1)


def _origin(url: Url) -> str:
    return f"{url.scheme}://{url.host}:{url.port}"


def _allows_reuse(response: Response) -> bool:
    """A body without a length ends only when the server closes the connection."""
    has_length = response.header("Content-Length") or response.header("Transfer-Encoding") or not response.body
    default = "keep-alive" if response.version == "HTTP/1.1" else "close"
    return bool(has_length) and response.header("Connection", default).lower() != "close"
