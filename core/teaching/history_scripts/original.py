"""The cluster that a link is copied from, as a job reads it."""

from copy import copy
from typing import NamedTuple, Self

from core.analysis.readmodel.failure_series import SERIES_SECONDS
from core.journal.events import FailuresCounted, Intervened, RequestsCounted
from core.lib.kube.objects import Obj, key_of
from core.models import Cluster
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.history.credentials import without_credentials
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, with_recent_events
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.jobs.runner import state_of
from core.teaching.history_scripts.history import Earlier, History, read_history
from core.teaching.scripts.cluster_driver import ClusterDriver
from core.teaching.scripts.virtual_cluster import VirtualCluster


class Original(NamedTuple):
    """What a job gets of a cluster. Neither part has the cluster's credentials."""

    state: Checkpoint
    history: History


def read_original(cluster: Cluster, now: float | None = None) -> Original:
    """The state has the part of the journal that shows which requests and calls fail."""
    kinds = (RequestsCounted.kind, FailuresCounted.kind, Intervened.kind)
    state = with_recent_events(state_of(cluster, now), kinds, SERIES_SECONDS)
    (row,) = state.cluster
    history = read_history(Cluster.read(cluster.pk), row["revision"], state.time)
    return Original(without_credentials(state), history)


class StoppedCluster(VirtualCluster):
    """A cluster that is only read. It has no host, so its components never start, and its views share one cache."""

    _earlier: Earlier | None = None

    def __init__(self, cluster: Cluster, now: float, *, is_watched: bool = False) -> None:
        ClusterDriver.__init__(self, cluster)
        self.clock = ManualClock(now)

    def close(self) -> None:
        """Do nothing, because no script has run."""

    def at_start(self, history: History) -> Self:
        """Return the same cluster with the objects that it had at the start of the history."""
        past = copy(self)
        past._earlier = history.earlier
        return past

    def all(self, resource: str, namespace: str = "") -> list[Obj]:
        """Return the objects of a resource, ordered by their key."""
        objects = server_of(self.cluster.pk).cache.all(resource, namespace)
        if not (earlier := (self._earlier or {}).get(resource)):
            return objects
        objects = [*(obj for obj in objects if str(key_of(obj)) not in earlier), *filter(None, earlier.values())]
        return sorted((obj for obj in objects if namespace in ("", key_of(obj).namespace)), key=key_of)
