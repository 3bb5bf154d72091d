"""Wake-ups for the workers, and the announcements of commits to other processes.

Redis holds nothing that matters. A wake-up adds a cluster to those that wait for a worker. A task removes the cluster
before it looks, so a commit after that wakes again. A lost task, mark or announcement costs at most one sweep (tasks.py),
because what is due is derived from the database. While Redis is away, commits go on and nothing is published.

A task goes to the queue of the worker that holds the cluster's caches (`placement.py`).
"""

import logging
import os
from collections import defaultdict
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from time import monotonic

import redis
from django.conf import settings

from core.journal import Announcement, on_commit
from core.lib.instance.broker import SEND_SCORES, SHARED_QUEUE, SWEEP_MARK
from core.models import changes
from core.simulator.processes.announcements import Announcer, listen_on_this_loop
from core.simulator.processes.placement import Placement
from core.simulator.processes.publisher import Commits, Publisher
from core.simulator.processes.role_states import needs_worker
from core.simulator.processes.streams.frames import LIST_SECONDS, WORKER_LIST, Frame, client_list

logger = logging.getLogger(__name__)

AWAY_SECONDS = 1.0  # after a failure Redis is left alone this long, so that commits do not queue behind time-outs
FRAMES_MAX = 1000  # of streams, that one drive takes
SWEPT = "swept"  # the key of the last sweep's wall seconds, to look at only


class Wakeups:
    """This process's line to Redis."""

    def __init__(self, url: str) -> None:
        self.redis = redis.Redis.from_url(url, socket_timeout=2, socket_connect_timeout=1)
        self.url = url
        self.placement = Placement(self.redis, url)
        self._away_until = 0.0
        self._driven: set[int] = set()
        self.name = f"{os.getpid()}:{monotonic()}"  # of this process, in its announcements
        self._announcer = Announcer(self.name)
        self._publisher = Publisher(self._send)
        self._subject_announcer = Announcer(self.name)
        self._subject_thread = ThreadPoolExecutor(1, thread_name_prefix="changes")

    def publish(self, announcement: Announcement) -> None:
        """After a commit: soon wake the cluster's worker, and tell the other processes."""
        is_own = announcement.cluster_id in self._driven
        self._publisher.put(announcement, wake=needs_worker(announcement) and not is_own)

    def _send(self, commits: list[Commits]) -> None:
        if monotonic() < self._away_until:
            return
        try:
            self.placement.wake(announcement.cluster_id for announcement, wakes in commits if wakes)
            self._announcer.send([announcement for announcement, _ in commits])
        except Exception as error:  # the publisher's thread has to survive it
            self._away(error)

    def publish_subject(self, subject: str) -> None:
        """After a commit outside a cluster: soon tell the other processes."""
        with suppress(RuntimeError):  # Python is exiting
            self._subject_thread.submit(self._send_subject, subject)

    def _send_subject(self, subject: str) -> None:
        if monotonic() >= self._away_until:
            try:
                self._subject_announcer.send_subject(subject)
            except (redis.RedisError, OSError) as error:
                self._away(error)

    def wake(self, cluster_id: int) -> None:
        """Have a worker drive the cluster soon; many wake-ups before it does are one. Raises RedisError."""
        self.placement.wake([cluster_id])

    def try_wake(self, cluster_id: int) -> None:
        """`wake`, but a missing Redis is only noted."""
        self.wake_all([cluster_id])

    def wake_all(self, cluster_ids: Iterable[int]) -> None:
        """`try_wake` for several clusters, in one round trip."""
        try:
            self.placement.wake(cluster_ids)
        except redis.RedisError as error:
            self._away(error)

    def take(self, queue: str, pinned: Iterable[int] = ()) -> dict[int, list[Frame] | None]:
        """Start a task: from now on, commits of other processes wake its clusters again, and its own do not.

        Return the frames of streams that wait for each cluster, or None if its wake-up was passed on to another worker.
        """
        try:
            taken = self.placement.take(queue, pinned=pinned, inbox=WORKER_LIST, items_max=FRAMES_MAX)
        except redis.RedisError as error:
            self._away(error)
            return {}
        self._driven = {cluster for cluster, items in taken.items() if items is not None}
        self.wake_all(cluster for cluster, items in taken.items() if items is None or len(items) == FRAMES_MAX)
        return {cluster: None if items is None else list(map(Frame.decode, items)) for cluster, items in taken.items()}

    def push(self, frames: Iterable[tuple[str, Frame]]) -> None:
        """Append frames of streams to the lists with the given keys. Raises RedisError."""
        lists = defaultdict(list)
        for key, frame in frames:
            lists[key].append(frame.encode())
        pipeline = self.redis.pipeline(transaction=False)
        for key, items in lists.items():
            pipeline.rpush(key, *items)
            pipeline.expire(key, LIST_SECONDS)
        pipeline.execute()

    def reply(self, frames: Iterable[Frame]) -> None:
        """Send frames to their web processes. If Redis is away, those notice the gap."""
        try:
            self.push((client_list(frame.client), frame) for frame in frames)
        except redis.RedisError as error:
            self._away(error)

    def note_sweep(self, wall: float) -> None:
        """The sweep came at `wall`: beat, Redis and a worker are alive, and beat may send the next one."""
        try:
            pipeline = self.redis.pipeline(transaction=False)
            pipeline.delete(SWEEP_MARK)
            pipeline.set(SWEPT, wall, ex=3600)
            pipeline.execute()
        except redis.RedisError as error:
            self._away(error)

    def send_scores(self) -> None:
        """Have a worker deliver the scores that are due."""
        from core.simulator.processes.celery_app import app  # importing this module must not import Celery

        app.send_task(SEND_SCORES, queue=SHARED_QUEUE)

    def end(self) -> None:
        """End a task: announce its last commits without a pause, and let this process wake its clusters again."""
        self._driven = set()
        self._publisher.flush()

    def _away(self, error: Exception) -> None:
        if monotonic() > self._away_until + 10:
            logger.warning("cannot reach Redis (%s); writes continue, but workers wake only at the next sweep", error)
        self._away_until = monotonic() + AWAY_SECONDS


_line: Wakeups | None = None


def line() -> Wakeups:
    """This process's line, made and plugged into the announcements at first use."""
    global _line
    if _line is None:
        _line = Wakeups(settings.REDIS_URL)
        on_commit(_line.publish)
        changes.publishers.append(_line.publish_subject)
    return _line


def start_listening() -> None:
    """Be live: tell other processes of commits and hear theirs, from now on. Called on a web server's event loop, at each
    connection: not at import, which may be before a fork. Only the first call does something."""
    listen_on_this_loop(line().name)
