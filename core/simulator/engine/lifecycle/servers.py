"""This process's API servers: one for each cluster, shared by the HTTPS listener and the dashboard.

A server is dropped when any process announces that its cluster was deleted or suspended. If the announcement of a
deletion is lost, the stale server is dropped when the next one is created.
"""

import threading
import time
from collections.abc import Callable

from django.conf import settings

from core.journal import Announcement, on_announcement
from core.kubernetes.apiserver.processing.evaluation import ThrottledEvaluation
from core.kubernetes.apiserver.processing.webhook_calls import StoredDispatcher
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.apiserver.store.earlier_changes import fill_window
from core.models import Cluster
from core.simulator.engine import memory
from core.simulator.engine.clock import WallClock, wall_time
from core.simulator.engine.lifecycle import suspension
from core.simulator.engine.nodes.kubelets import Kubelets

WINDOWS_BYTES = 16 << 20  # of JSON in the older changes of all clusters; parsed, they take four times as much
WINDOW_BYTES_MIN = 512 << 10  # of each cluster: about one rollout of ten Pods

_servers: dict[int, ApiServer] = {}
_listeners: list[Callable[[ApiServer], None]] = []
_lock = threading.Lock()
_trimmed_at: dict[int, int] = {}  # cluster → its revision at the last `trim_windows`


def server_of(cluster_id: int) -> ApiServer:
    """The API server of a cluster. Raises Cluster.DoesNotExist."""
    with _lock:
        server = _servers.get(cluster_id)
        if server is None:
            _forget_deleted()
            clock = WallClock()
            server = _servers[cluster_id] = ApiServer(
                cluster_id,
                clock.now,
                offset=clock.offset,
                stopwatch=time.perf_counter_ns,
                watched=is_watched,
                kubelets=Kubelets(cluster_id, clock.now),
                followed=lambda: suspension.keep_awake(cluster_id),
            )
            if (settings.WEB_PROCESSES or 1) > 1:
                fill_window(server.cache)
            server.webhooks = StoredDispatcher(server.group, may_block=True)
            server.evaluation = ThrottledEvaluation(server.cluster_id)
            for listener in _listeners:
                listener(server)
        return server


def on_server(listener: Callable[[ApiServer], None]) -> None:
    """Call `listener` with each API server of this process, now and when one is created."""
    with _lock:
        _listeners.append(listener)
        for server in tuple(_servers.values()):
            listener(server)


def server_by_name(name: str) -> ApiServer:
    """The API server of the cluster called `name`, for a request to it, which wakes it. Raises
    Cluster.DoesNotExist, also after it was deleted."""
    cluster = Cluster.named(name)
    suspension.touch(cluster)
    return server_of(cluster.pk)


def is_watched(cluster: Cluster) -> bool:
    """Whether somebody looks at the cluster, so that its requests are journaled."""
    return cluster.is_watched(wall_time())


def forget(cluster_id: int) -> None:
    """Let the process's API server of a cluster go, and its memory with it; the next who asks makes a new one."""
    if _servers.pop(cluster_id, None) is not None:
        memory.dropped()


def trim_windows() -> None:
    """Shrink each cluster's window of recent changes to its share, but keep the changes since the last call.

    Without this, each student of a class would in time hold ten thousand old versions of objects.
    """
    servers, before = dict(_servers), dict(_trimmed_at)
    _trimmed_at.clear()
    for cluster_id, server in servers.items():
        server.cache.forget(before.get(cluster_id, 0), max(WINDOW_BYTES_MIN, WINDOWS_BYTES // len(servers)))
        _trimmed_at[cluster_id] = server.cache.revision


def _forget_deleted() -> None:
    for gone in set(_servers) - set(Cluster.objects.values_list("pk", flat=True)):
        forget(gone)


def _hear(announcement: Announcement) -> None:
    """Of one that sleeps the server stays where a page in the background still follows it."""
    if not announcement.is_idle:
        return
    server = _servers.get(announcement.cluster_id)
    if announcement.is_deletion or (server is not None and not server.tail.followers):
        forget(announcement.cluster_id)


on_announcement(_hear)
memory.before_giving_back(trim_windows)
