"""Wakes the dashboards, watches and log streams of a process when their cluster changes.

Each process has one `Tail` for a cluster. Any thread can announce a commit, which wakes the affected followers in their
event loops. An announcement can be lost, so followers also poll once a second. The first follower that wakes reads the
commits of other processes for all of them.
"""

import asyncio
import contextlib
import threading
import time
from collections.abc import Callable
from concurrent.futures import Executor
from typing import Protocol

from core.journal.announce import Announcement, on_announcement
from core.lib.instance.usage import SharedCounts
from core.lib.kube.resources import CRDS

POLL = 1.0  # wall seconds between polls without an announcement

_followers = SharedCounts("followers")  # by cluster


class Source(Protocol):
    """A process's in-memory cache of a cluster, such as its API server, which a `Tail` keeps up to date."""

    cluster_id: int

    @property
    def revision(self) -> int:
        """The revision of the newest change in the cache."""

    def look(self) -> bool:
        """Load the commits of other processes, and return whether the cluster's API server is available."""


class Follower:
    """A subscriber that waits in an asyncio loop for changes to one resource, or for any change if `resource` is empty."""

    def __init__(self, resource: str, changed: asyncio.Event | None = None) -> None:
        self.resource = resource
        self.loop = asyncio.get_running_loop()
        self.changed = changed or asyncio.Event()
        self._is_woken = False

    def concerns(self, announcement: Announcement) -> bool:
        """Return whether an announced commit may contain a change that this follower waits for."""
        is_its_resource = self.resource in announcement.resources or CRDS in announcement.resources
        return announcement.topology or not self.resource or is_its_resource

    def wake(self) -> None:
        """Wake the follower, from any thread. Further calls do nothing until it has handled the first."""
        if not self._is_woken:
            self._is_woken = True
            with contextlib.suppress(RuntimeError):  # its event loop may have closed
                self.loop.call_soon_threadsafe(self.changed.set)

    def take(self) -> bool:
        """Return whether the follower was woken since the last call. Followers that share `changed` use this, not `wait`."""
        if not self._is_woken:
            return False
        self._is_woken = False
        return True

    async def wait(self, seconds: float = POLL) -> bool:
        """Wait up to `seconds` for a change. Return True if the follower was woken, and False on a timeout."""
        try:
            async with asyncio.timeout(seconds):
                await self.changed.wait()
        except TimeoutError:
            return False
        self.changed.clear()
        self._is_woken = False
        return True


class Tail:
    """Wakes the subscribers of one cluster after each database commit, and refreshes the cache that they read.

    `is_served` is whether the cluster's API server was available at the last poll.
    """

    def __init__(self, source: Source) -> None:
        self.source = source
        self.followers: set[Follower] = set()
        self.is_served = True
        self._newest = 0  # revision that was announced
        self._polled_at = 0.0
        self._lock = threading.Lock()
        self._polling = asyncio.Lock()
        self._unsubscribe: Callable[[], None] | None = None

    def follow(self, resource: str = "", changed: asyncio.Event | None = None) -> Follower:
        """Subscribe to changes of `resource`, or to all changes. Call `leave` afterward. Followers can share `changed`."""
        follower = Follower(resource, changed)
        self.is_served = True  # the API server has just accepted this follower's request
        with self._lock:
            if not self.followers:  # earlier followers may have used another event loop
                self._polling = asyncio.Lock()
                self._unsubscribe = on_announcement(self._on_announcement, self.source.cluster_id)
            self.followers.add(follower)
            _followers.add(self.source.cluster_id, 1)
        return follower

    def leave(self, follower: Follower) -> None:
        """Unsubscribe a follower from the cluster's changes."""
        with self._lock:
            if follower in self.followers:
                self.followers.remove(follower)
                _followers.add(self.source.cluster_id, -1)
            if not self.followers and self._unsubscribe is not None:
                self._unsubscribe()
                self._unsubscribe = None

    def count_followers(self) -> int:
        """Return the number of the cluster's followers in all web processes of this host."""
        return len(self.followers) + _followers.elsewhere(self.source.cluster_id)

    async def catch_up(self, threads: Executor) -> None:
        """Update the cache from the database if a newer revision was announced, or if the next poll is due."""
        if self._is_current():
            return
        async with self._polling:
            if not self._is_current():
                self._polled_at = time.monotonic()
                self.is_served = await asyncio.get_running_loop().run_in_executor(threads, self.source.look)

    def _is_current(self) -> bool:
        return time.monotonic() - self._polled_at < POLL and self.source.revision >= self._newest

    def _on_announcement(self, announcement: Announcement) -> None:
        if announcement.cluster_id != self.source.cluster_id:
            return
        self._newest = max(self._newest, announcement.revision)
        if announcement.topology:
            self._polled_at = 0.0  # the cluster may be gone, or its API server down: poll at once
        with self._lock:
            followers = [follower for follower in self.followers if follower.concerns(announcement)]
        for follower in followers:
            follower.wake()
