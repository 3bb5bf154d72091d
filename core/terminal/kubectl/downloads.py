"""Gets the content of a URL for a command: from the cluster's kit, or else through the learner's browser.

The server opens no socket.
"""

from collections.abc import Callable
from functools import partial
from http import HTTPStatus
from typing import NamedTuple, Protocol

from core.lib.language import marked, tr
from core.models import Cluster
from core.terminal.kits.allowlist import allowed_hosts, allowed_target
from core.terminal.kits.attachment import current_kit
from core.terminal.kits.kit import Kit
from core.terminal.kubectl.errors import Refused
from core.terminal.kubectl.threads import in_thread

NO_KIT = marked(
    "cannot read {url}: the workstation has no internet access. Drop the files on the terminal, or use a course kit."
)
NOT_IN_KIT = marked("cannot read {url}: the workstation has no internet access, and the course kit does not have it")
NO_FILE = marked("cannot read {url}: the course kit has no file {path}")


class Download(NamedTuple):
    """An HTTP status and the body."""

    status: int
    content: bytes


class Browser(Protocol):
    """The page of one terminal tab."""

    async def fetch(self, url: str) -> Download:
        """Fetch an allowed URL. Raises Refused."""

    async def save(self, pack: Callable[[], tuple[str, bytes]]) -> None:
        """Save a file on the learner's computer. `pack` is slow, and returns its name and content."""


class Downloads:
    """What one workstation can download. Without a cluster, it has only the `kit` that it is given.

    `browsers` are the open tabs that can fetch. The learner has typed in the last one most recently.
    """

    def __init__(self, cluster: Cluster | None = None, kit: Kit | None = None) -> None:
        self.cluster, self.kit = cluster, kit
        self.browsers: list[Browser] = []

    async def refresh_kit(self) -> Kit | None:
        """Look up the cluster's kit again, and return it."""
        if self.cluster is not None:
            self.kit = await in_thread(partial(current_kit, self.cluster))
        return self.kit

    def has_host(self, name: str) -> bool:
        """Return whether some URL of a host can be downloaded."""
        return (self.kit is not None and name in self.kit.hosts) or (bool(self.browsers) and name in allowed_hosts())

    async def get(self, url: str) -> Download:
        """Raises Refused."""
        kit = await self.refresh_kit()
        path = kit.path_of(url) if kit else None
        if kit is not None and path is not None and path in kit.files:
            return Download(HTTPStatus.OK, kit.files[path])
        if self.browsers and (target := allowed_target(url)):
            return await self.browsers[-1].fetch(target)
        raise Refused(tr(NO_FILE, url=url, path=path)) if path else self.refusal(url)

    def refusal(self, url: str) -> Refused:
        """Return the error for a URL that is out of reach."""
        return Refused(tr(NOT_IN_KIT if self.kit else NO_KIT, url=url))
