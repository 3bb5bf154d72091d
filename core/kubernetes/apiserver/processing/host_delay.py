"""Detects whether a request is slow because the simulator's host is overloaded, and not because of the simulated cluster.

Clients wait in wall time, but elections take cluster time, and controllers need a worker. When the server falls behind, a
timeout would look like a fault of the cluster. So the request waits on, and if that does not help, its error says why.
"""

from collections.abc import Callable

from core.lib.kube.errors import ApiError, StoreTimeout
from core.models import Cluster, RoleState

BUSY_WAIT = 30.0  # wall seconds for which a request waits at most because the server is behind
TOLERANCE = 1.0  # seconds that the clock may lose before an error blames the server
TIMEOUT_TOLERANCE = 0.04  # seconds by which etcd may time out early; the dashboard shows tenths
SERVER_BUSY = "cluster-viz: the server is too busy to run the cluster on time; the cluster may not be at fault"


class HostDelay:
    """Measures whether the simulation falls behind while a request waits. `now` returns the cluster's virtual time."""

    def __init__(self, cluster_id: int, now: Callable[[Cluster], float]) -> None:
        cluster = Cluster.read(cluster_id)
        self._cluster_id, self._now = cluster_id, now
        self._began, self._revision = now(cluster), cluster.revision

    def has_lost_time(self, waited: float, tolerance: float = TOLERANCE) -> bool:
        """Return whether a late worker has kept the virtual clock from advancing as it should in `waited` wall seconds.

        A clock that is faster than real time only has to keep up with real time.
        """
        cluster = Cluster.read(self._cluster_id)
        expected = (waited - tolerance) * min(cluster.speed, 1.0)
        return self._now(cluster) - self._began < expected and has_workers(cluster)

    def explains(self, error: ApiError, timeout: float) -> bool:
        """Return whether the error may be due to the simulation falling behind during the request's `timeout` seconds."""
        if isinstance(error, StoreTimeout):
            return self.has_lost_time(timeout, TIMEOUT_TOLERANCE)
        state = _worker_state(Cluster.read(self._cluster_id))
        if state is None:
            return False
        return state.seen_revision < self._revision or (state.due_at is not None and state.due_at <= self._began)


def has_workers(cluster: Cluster) -> bool:
    """Return whether background worker processes are running the cluster, and it is not paused."""
    return _worker_state(cluster) is not None


def blame_server(error: ApiError) -> ApiError:
    """Append to the error's message that the simulator's host was overloaded, and return the error."""
    error.message = f"{error.message} ({SERVER_BUSY})"
    return error


def _worker_state(cluster: Cluster) -> RoleState | None:
    states = RoleState.objects.filter(cluster=cluster, driven_at__gt=0)
    return None if cluster.stands else states.first()
