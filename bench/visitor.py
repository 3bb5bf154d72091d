"""The HTTP requests of one person's browser."""

import sys
import time
from http import HTTPStatus
from ipaddress import IPv4Address
from typing import Any
from urllib.parse import urlsplit

import requests
from requests.adapters import HTTPAdapter

from bench.connection import Connection

WAIT_MAX = 120  # seconds on the waiting page
JOIN_EVERY = 1.05  # seconds; an instance accepts 60 joins a minute from one address


def joining_address(url: str, number: int) -> str | None:
    """Return a student's own local address. If students must share one, wait until another join is allowed."""
    if urlsplit(url).hostname == "127.0.0.1" and sys.platform == "linux":  # where 127.0.0.0/8 is all loopback
        return str(IPv4Address("127.0.0.2") + number)
    time.sleep(JOIN_EVERY)
    return None


class StillWaiting(Exception):
    """The server had no capacity for the student in time."""


class SourceAddress(HTTPAdapter):
    def __init__(self, address: str) -> None:
        self.address = address
        super().__init__()

    def init_poolmanager(self, *arguments: Any, **options: Any) -> None:
        super().init_poolmanager(*arguments, source_address=(self.address, 0), **options)


class Browser(requests.Session):
    """A session with the instance at `url`, from the local address `source`."""

    def __init__(self, url: str, source: str | None = None) -> None:
        super().__init__()
        self.trust_env = False
        self.url = url
        self.waits_until: float | None = None  # the monotonic time at which it leaves a waiting page
        self.has_waited = False
        self.tags: dict[str, str | None] = {}  # the ETag of each cached path
        self.polling = Connection(url, {"Accept-Encoding": "gzip"}, source=source)
        if source:
            self.mount("http://", SourceAddress(source))

    @property
    def cookie_header(self) -> str:
        return "; ".join(f"{cookie.name}={cookie.value}" for cookie in self.cookies)

    def close(self) -> None:
        """Close the connections. A later request opens a new one."""
        super().close()
        self.polling.close()

    def look(self, path: str, **headers: str) -> requests.Response:
        """Load a page, revalidating a cached copy."""
        reply = self.get(f"{self.url}{path}", headers={**headers, "If-None-Match": self.tags.get(path)}, timeout=60)
        reply.raise_for_status()
        self.tags[path] = reply.headers.get("ETag")
        return reply

    def poll(self, path: str, **headers: str) -> bytes:
        """Like `look`, for a fraction of its CPU time. It stores no cookies. Raises HttpError or OSError."""
        if tag := self.tags.get(path):
            headers["If-None-Match"] = tag
        reply = self.polling.request("GET", path, headers=headers | {"Cookie": self.cookie_header})
        self.tags[path] = reply.headers["ETag"]
        self.polled_headers = reply.headers
        return reply.body

    def press(self, path: str, **fields: Any) -> str:
        """Submit a form, and return the path that it redirects to. If that is a waiting page, wait there."""
        headers = {"X-CSRFToken": self.cookies.get("csrftoken", "")}
        reply = self.post(f"{self.url}{path}", fields, headers=headers, timeout=120, allow_redirects=False)
        if reply.status_code == HTTPStatus.SEE_OTHER and "Retry-After" in reply.headers:
            reply = self._wait_in_line(reply.headers["Location"])
        assert reply.status_code == HTTPStatus.FOUND, reply.text
        return str(reply.headers["Location"])

    def _wait_in_line(self, path: str) -> requests.Response:
        self.has_waited = True
        deadline = self.waits_until or time.monotonic() + WAIT_MAX
        while (
            reply := self.get(self.url + path, timeout=120, allow_redirects=False)
        ).status_code == HTTPStatus.ACCEPTED:
            time.sleep(float(reply.headers["Retry-After"]))
            if time.monotonic() > deadline:
                raise StillWaiting(path)
        return reply
