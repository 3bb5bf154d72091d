"""Describes etcd: how many failures each cluster size tolerates, and which API servers watch it.

Every process that needs the API has its own API server, which lists all objects once and then follows the revisions.
Revisions have no gaps, so the number of events that a watcher has received is a difference of revisions. The simulation
uses one watch for all keys; a real API server opens one for each resource.
"""

from dataclasses import dataclass

from core.kubernetes.etcd.quorum_state import Size, sizes
from core.models import Cluster, RoleState
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.engine.lifecycle.shape import MEMBERS

__all__ = ["SIZES", "Reader", "Size", "readers_of"]

SIZES = sizes(MEMBERS[1])
HERE, WORKER = "web", "worker"
RANGE = "/registry/"


@dataclass(frozen=True, slots=True)
class Reader:
    """A watch on all keys that start with `prefix`. It had read everything at `since`, and is at `revision` now."""

    process: str
    prefix: str
    since: int
    revision: int

    @property
    def delivered(self) -> int:
        """Events since it began."""
        return max(0, self.revision - self.since)


def readers_of(cluster: Cluster) -> tuple[Reader, ...]:
    """Return the watch of this process, and that of the cluster's worker as it last stored it."""
    cache = server_of(cluster.pk).cache
    states = RoleState.objects.filter(cluster=cluster)
    others = (Reader(WORKER, RANGE, row.watched_from, row.seen_revision) for row in states)
    return Reader(HERE, RANGE, cache.loaded_at, cache.revision), *others
