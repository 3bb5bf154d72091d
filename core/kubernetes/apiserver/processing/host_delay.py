"""Tells a client's request that waits for the cluster from one that waits for a busy server.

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
CONTROL_PLANE = "control-plane"


class HostDelay:
    """Created when a request begins to wait. `now` returns the cluster's virtual time."""

    def __init__(self, cluster_id: int, now: Callable[[Cluster], float]) -> None:
        cluster = Cluster.read(cluster_id)
        self._cluster_id, self._now = cluster_id, now
        self._began, self._revision = now(cluster), cluster.revision

    def has_lost_time(self, waited: float, tolerance: float = TOLERANCE) -> bool:
        """Whether the clock has waited for a worker, and has not yet advanced as it should in `waited` wall seconds.

        A clock that is faster than real time only has to keep up with real time.
        """
        cluster = Cluster.read(self._cluster_id)
        expected = (waited - tolerance) * min(cluster.speed, 1.0)
        return self._now(cluster) - self._began < expected and has_workers(cluster)

    def explains(self, error: ApiError, timeout: float) -> bool:
        """Whether a server that keeps up might have avoided the error within `patience` seconds."""
        if isinstance(error, StoreTimeout):
            return self.has_lost_time(timeout, TIMEOUT_TOLERANCE)
        state = _control_plane(Cluster.read(self._cluster_id))
        if state is None:
            return False
        return state.seen_revision < self._revision or (state.due_at is not None and state.due_at <= self._began)


def has_workers(cluster: Cluster) -> bool:
    """Whether workers run the cluster: it is not paused, and does not run inline."""
    return _control_plane(cluster) is not None


def blame_server(error: ApiError) -> ApiError:
    """Add to the error's message that the server was behind."""
    error.message = f"{error.message} ({SERVER_BUSY})"
    return error


def _control_plane(cluster: Cluster) -> RoleState | None:
    states = RoleState.objects.filter(cluster=cluster, role=CONTROL_PLANE, driven_at__gt=0)
    return None if cluster.stands else states.first()
