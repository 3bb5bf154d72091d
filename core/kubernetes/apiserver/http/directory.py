"""Which clusters there are, remembered for a moment so that a request need not ask the database again.

What is remembered is dropped as soon as an announcement says that something about the cluster changed (it was deleted, its
clock was set, a component was stopped), and after a second anyway.
"""

import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from django.conf import settings

from core.journal import Announcement, on_announcement
from core.kubernetes.apiserver.availability import outage_error, verify_certificate
from core.kubernetes.apiserver.overload import queue_wait
from core.kubernetes.apiserver.processing.batcher import Batcher
from core.kubernetes.apiserver.processing.host_delay import HostDelay
from core.kubernetes.apiserver.server import ApiServer
from core.lib.kube.errors import NotFound
from core.models import Cluster

Lookup = Callable[[str], ApiServer]
"""The API server of the cluster of that name. Raises Cluster.DoesNotExist."""

REMEMBERED = 1.0  # wall seconds
LOOKUP_EVERY = 5.0  # wall seconds between two full lookups, which also record that the cluster is in use
PLACES_UNKNOWN = 200  # half of the server's, so that a flood before the first lookup leaves room for other clusters


class Entry(NamedTuple):
    """A cluster that can be asked. `until` and `looked_up` are monotonic; `is_whole`: no member is down and no wire cut."""

    server: ApiServer
    batcher: Batcher
    cluster: Cluster
    until: float
    is_whole: bool
    looked_up: float = 0.0
    queue_wait: float = 0.0  # virtual seconds, while the API server is overloaded

    @property
    def is_at_clock_limit(self) -> bool:
        """Whether the row may be outdated: workers extend the limit of its clock without an announcement."""
        return not self.cluster.stands and self.server.now(self.cluster) >= self.cluster.clock_limit


class Directory:
    """From a cluster's name in a URL to its API server; answers are kept for a moment, and dropped when it changes."""

    def __init__(self, lookup: Lookup) -> None:
        self.lookup = lookup
        self._entries: dict[str, Entry] = {}
        self._batchers: dict[int, Batcher] = {}
        on_announcement(self._announced)

    def find(self, name: str) -> Entry:
        """Raises NotFound, which names the clusters there are, and Unavailable."""
        entry = self._entries.get(name)
        if entry is None or entry.until < time.monotonic() or entry.is_at_clock_limit:
            entry = self._entries[name] = (entry and self._renewed(entry)) or self._look(name)
        return entry

    def find_insecurely(self, name: str) -> Entry:
        """Like `find`, for a client that does not verify the simulated API server's certificate."""
        return self._look(name, is_insecure=True)

    def places(self, name: str) -> float:
        """How many of its requests may be under way at once. Of one that nobody has asked for lately it is not known yet."""
        entry = self._entries.get(name)
        return entry.cluster.limits.places if entry else PLACES_UNKNOWN

    def is_prompt(self, name: str) -> bool:
        """Whether it is known that its requests need not wait for a quorum or for users' expressions."""
        entry = self._entries.get(name)
        return entry is not None and entry.is_whole and not entry.server.has_deferred

    def has_webhooks(self, name: str, *, for_read: bool = False) -> bool:
        """Whether its writes, or its reads, may have to wait for a webhook."""
        entry = self._entries.get(name)
        return entry is not None and (entry.server.has_conversion_webhooks if for_read else entry.server.has_webhooks)

    def forget(self, name: str) -> None:
        """Look the cluster up anew at the next request."""
        self._entries.pop(name, None)

    def missing(self, name: str) -> NotFound:
        """The error that names those there are, unless anybody may ask."""
        said = Cluster.unknown(name, tells_others=not settings.IS_SHARED)
        return NotFound(said, details={"name": name, "kind": "clusters"})

    def _renewed(self, entry: Entry) -> Entry | None:
        """Return the entry with a fresh row, or None if more than that may have changed."""
        now = time.monotonic()
        if now > entry.looked_up + LOOKUP_EVERY:
            return None
        with suppress(Cluster.DoesNotExist):
            cluster = Cluster.read(entry.cluster.pk)
            if cluster.topology == entry.cluster.topology:
                return entry._replace(cluster=cluster, until=now + REMEMBERED, queue_wait=queue_wait(cluster))
        return None

    def _look(self, name: str, *, is_insecure: bool = False) -> Entry:
        try:
            server = self.lookup(name)
            cluster = Cluster.read(server.cluster_id)
        except Cluster.DoesNotExist:
            raise self.missing(name) from None
        if not server.is_served():
            raise outage_error(cluster, server.now)
        if not is_insecure:
            verify_certificate(cluster, server.now)
        now = time.monotonic()
        is_whole = not server.is_broken()
        return Entry(server, self._batcher(server), cluster, now + REMEMBERED, is_whole, now, queue_wait(cluster))

    def _batcher(self, server: ApiServer) -> Batcher:
        batcher = self._batchers.get(server.cluster_id)
        if batcher is None or batcher.server is not server:
            if batcher is not None:
                batcher.close()
            host_delay = partial(HostDelay, server.cluster_id, server.now)
            batcher = self._batchers[server.cluster_id] = Batcher(server, time.monotonic, host_delay=host_delay)
        return batcher

    def _announced(self, announcement: Announcement) -> None:
        if announcement.is_idle and (batcher := self._batchers.pop(announcement.cluster_id, None)):
            batcher.close()
        if announcement.topology:
            for name, entry in tuple(self._entries.items()):
                if entry.server.cluster_id == announcement.cluster_id:
                    self._entries.pop(name, None)
