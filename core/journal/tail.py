"""The one tail of a process and cluster: whoever follows what happens waits here, and is woken when there is more to see.

Followers are the open pictures, and kubectl's watches and logs. A commit, of this process or of another, is announced from
some thread and wakes those it concerns in their event loops. An announcement may be lost, so everybody looks once a second
anyway. What others committed is read once, by whoever wakes first; the rest finds it read.
"""

import asyncio
import contextlib
import threading
import time
from collections.abc import Callable
from concurrent.futures import Executor
from typing import Protocol

from core.journal.announce import Announcement, on_announcement
from core.lib.kube.resources import CRDS

POLL = 1.0  # wall seconds between looks without an announcement


class Source(Protocol):
    """What a process has in memory of a cluster; its API server is one. `revision` is how far that goes."""

    cluster_id: int

    @property
    def revision(self) -> int:
        """Of the last change it has taken in."""

    def look(self) -> bool:
        """Take in what other processes committed. Whether the cluster's API server is there to be asked."""


class Follower:
    """Somebody who waits, in an event loop, for changes of one resource, or for anything at all when it is ''."""

    def __init__(self, resource: str, changed: asyncio.Event | None = None) -> None:
        self.resource = resource
        self.loop = asyncio.get_running_loop()
        self.changed = changed or asyncio.Event()
        self._told = False

    def concerns(self, said: Announcement) -> bool:
        """Whether there may be something to see for it."""
        return said.topology or not self.resource or self.resource in said.resources or CRDS in said.resources

    def tell(self) -> None:
        """Wake it, from any thread. Telling it again before it looked costs nothing."""
        if not self._told:
            self._told = True
            with contextlib.suppress(RuntimeError):  # its loop may end while we are at it
                self.loop.call_soon_threadsafe(self.changed.set)

    def take(self) -> bool:
        """Return whether it was told since the last call. Followers that share `changed` use this instead of `wait`."""
        if not self._told:
            return False
        self._told = False
        return True

    async def wait(self, seconds: float = POLL) -> bool:
        """Wait until told or for `seconds`; whether it was told."""
        try:
            async with asyncio.timeout(seconds):  # `wait_for` can lose a cancellation in Python 3.11
                await self.changed.wait()
        except TimeoutError:
            return False
        self.changed.clear()
        self._told = False
        return True


class Tail:
    """is_served   whether the API server was there to be asked at the last look"""

    def __init__(self, source: Source) -> None:
        self.source = source
        self.followers: set[Follower] = set()
        self.is_served = True
        self._newest = 0  # revision that was announced
        self._looked = 0.0
        self._lock = threading.Lock()
        self._looking = asyncio.Lock()
        self._unsubscribe: Callable[[], None] | None = None

    def follow(self, resource: str = "", changed: asyncio.Event | None = None) -> Follower:
        """Wait for changes from now on; `leave` afterwards. Several followers can share the event `changed`."""
        follower = Follower(resource, changed)
        self.is_served = True  # whoever begins was just let in; the next look shows whether that lasts
        with self._lock:
            if not self.followers:  # and whoever followed before may have done so in another event loop
                self._looking = asyncio.Lock()
                self._unsubscribe = on_announcement(self._announced, self.source.cluster_id)
            self.followers.add(follower)
        return follower

    def leave(self, follower: Follower) -> None:
        """Wait no longer."""
        with self._lock:
            self.followers.discard(follower)
            if not self.followers and self._unsubscribe is not None:
                self._unsubscribe()
                self._unsubscribe = None

    async def catch_up(self, threads: Executor) -> None:
        """Have the source at the newest known revision; it looks into the database when it is time to."""
        if self._is_current():
            return
        async with self._looking:
            if not self._is_current():
                self._looked = time.monotonic()
                self.is_served = await asyncio.get_running_loop().run_in_executor(threads, self.source.look)

    def _is_current(self) -> bool:
        return time.monotonic() - self._looked < POLL and self.source.revision >= self._newest

    def _announced(self, said: Announcement) -> None:
        if said.cluster_id != self.source.cluster_id:
            return
        self._newest = max(self._newest, said.revision)
        if said.topology:
            self._looked = 0.0  # the cluster may be gone, or its API server down: have that looked at
        with self._lock:
            followers = [follower for follower in self.followers if follower.concerns(said)]
        for follower in followers:
            follower.tell()
