"""Finds a cluster's API server by name, and caches the result so that not every request queries the database.

An entry expires after a second, or as soon as the cluster is deleted, its clock is set, or a component stops.
"""

import time
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from core.journal import Announcement, on_announcement
from core.kubernetes.apiserver.availability import outage_error, verify_certificate
from core.kubernetes.apiserver.overload import queue_wait
from core.kubernetes.apiserver.processing.batcher import Batcher
from core.kubernetes.apiserver.processing.host_delay import HostDelay
from core.kubernetes.apiserver.server import ApiServer
from core.lib.kube.errors import NotFound
from core.models import Cluster
from core.models.logins import requires_login

Lookup = Callable[[str], ApiServer]
"""The API server of the cluster of that name. Raises Cluster.DoesNotExist."""

REMEMBERED = 1.0  # wall seconds
LOOKUP_EVERY = 5.0  # wall seconds between two full lookups, which also record that the cluster is in use
PLACES_UNKNOWN = 200  # half of the server's, so that a flood before the first lookup leaves room for other clusters


class Entry(NamedTuple):
    """A cached cluster with its API server. `until` and `looked_up` are monotonic times; `is_whole` means etcd has no
    fault.
    """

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
    """A short-lived cache from the cluster name in a URL to that cluster's API server."""

    def __init__(self, lookup: Lookup) -> None:
        self.lookup = lookup
        self._entries: dict[str, Entry] = {}
        self._batchers: dict[int, Batcher] = {}
        on_announcement(self._announced)

    def find(self, name: str) -> Entry:
        """Return the entry of the cluster `name`. Raises NotFound, or Unavailable if its API server is down."""
        entry = self._entries.get(name)
        if entry is None or entry.until < time.monotonic() or entry.is_at_clock_limit:
            entry = self._entries[name] = (entry and self._renewed(entry)) or self._look(name)
        return entry

    def find_insecurely(self, name: str) -> Entry:
        """Like `find`, for a client that does not verify the simulated API server's certificate."""
        return self._look(name, is_insecure=True)

    def places(self, name: str) -> float:
        """Return how many requests a cluster may have in flight, or a default if the cluster is not cached."""
        entry = self._entries.get(name)
        return entry.cluster.limits.places if entry else PLACES_UNKNOWN

    def is_prompt(self, name: str) -> bool:
        """Return whether the cluster's requests are known not to wait for a quorum or for users' expressions."""
        entry = self._entries.get(name)
        return entry is not None and entry.is_whole and not entry.server.has_deferred

    def has_webhooks(self, name: str, *, for_read: bool = False) -> bool:
        """Return whether the cluster's writes, or with `for_read` its reads, may have to wait for a webhook."""
        entry = self._entries.get(name)
        return entry is not None and (entry.server.has_conversion_webhooks if for_read else entry.server.has_webhooks)

    def forget(self, name: str) -> None:
        """Remove a cluster from the cache, so that the next request looks it up again."""
        self._entries.pop(name, None)

    def missing(self, name: str) -> NotFound:
        """Return the NotFound error for an unknown cluster. It lists the existing ones, unless logins are required."""
        message = Cluster.unknown(name, tells_others=not requires_login())
        return NotFound(message, details={"name": name, "kind": "clusters"})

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
