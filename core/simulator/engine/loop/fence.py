"""Fencing: ensures that only one process drives a cluster.

Wake-ups can arrive twice, and a worker that seems to be down may only be slow. Each new owner therefore increments the
cluster's epoch, and every commit of a driver first compares that epoch. A driver whose epoch is outdated must discard
everything that it has in memory.
"""

from django.db.models import F

from core.lib.kube.errors import StaleState
from core.models import RoleState
from core.models.prepared import prepared_cursor
from core.models.store import store


class Fenced(StaleState):
    """Raised when another process has claimed the cluster, so that everything in this process's memory may be stale."""


class Fence:
    """A fencing token: claims a cluster for the process `owner`, and detects a later claim by another process.

    `wall` is the wall time of the claim, which is stored only for display.
    """

    def __init__(self, cluster_id: int, owner: str, wall: float) -> None:
        self.cluster_id = cluster_id
        self.epoch = self._claim(owner, wall)

    def check(self) -> None:
        """Let the open transaction commit only if no other process has taken over. This or the commit raises Fenced."""
        store.require(self._compare_epoch)

    def _compare_epoch(self) -> None:
        with prepared_cursor() as cursor:
            cursor.execute("SELECT epoch FROM core_rolestate WHERE cluster_id = %s", [self.cluster_id])
            (epoch,) = cursor.fetchone() or (None,)
        if epoch != self.epoch:
            raise Fenced(f"another process took over cluster {self.cluster_id} (epoch {epoch}, expected {self.epoch})")

    def _claim(self, owner: str, wall: float) -> int | None:
        """Become the cluster's owner, and return the epoch. Return None if a concurrent claim has won instead."""
        state = RoleState.objects.filter(cluster_id=self.cluster_id)
        own_epoch = state.filter(owner=owner).values_list("epoch", flat=True)
        if (epoch := own_epoch.first()) is not None:
            return epoch
        with store.transaction(self.cluster_id):  # the last owner may have a transaction open
            RoleState.objects.bulk_create([RoleState(cluster_id=self.cluster_id)], ignore_conflicts=True)
            state.exclude(owner=owner).update(owner=owner, epoch=F("epoch") + 1, claimed_at=wall)
        return own_epoch.first()
