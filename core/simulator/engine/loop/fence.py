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
from core.simulator.engine.roles import ROLES


class Fenced(StaleState):
    """Raised when another process has claimed the cluster, so that everything in this process's memory may be stale."""


class Fence:
    """A fencing token: claims a cluster for the process `owner`, and detects a later claim by another process.

    `wall` is the wall time of the claim, which is stored only for display.
    """

    def __init__(self, cluster_id: int, owner: str, wall: float) -> None:
        self.cluster_id = cluster_id
        self.epochs = self._claim(owner, wall)

    def check(self) -> None:
        """Let the open transaction commit only if no other process has taken over. This or the commit raises Fenced."""
        store.require(self._compare_epochs)

    def _compare_epochs(self) -> None:
        with prepared_cursor() as cursor:
            cursor.execute("SELECT role, epoch FROM core_rolestate WHERE cluster_id = %s", [self.cluster_id])
            epochs = {role: epoch for role, epoch in cursor.fetchall() if role in ROLES}
        if epochs != self.epochs:
            raise Fenced(
                f"another process took over cluster {self.cluster_id} (epochs {epochs}, expected {self.epochs})"
            )

    def _claim(self, owner: str, wall: float) -> dict[str, int]:
        """Become the cluster's owner, and return the epoch of each `RoleState` row. A concurrent claim may win instead."""
        states = RoleState.objects.filter(cluster_id=self.cluster_id, role__in=ROLES)
        owners = dict(states.values_list("role", "owner"))
        missing = [role for role in ROLES if role not in owners]
        if missing or any(one != owner for one in owners.values()):
            rows = [RoleState(cluster_id=self.cluster_id, role=role) for role in missing]
            with store.transaction(self.cluster_id):  # the last owner may have a transaction open
                RoleState.objects.bulk_create(rows, ignore_conflicts=True)
                states.exclude(owner=owner).update(owner=owner, epoch=F("epoch") + 1, claimed_at=wall)
        return dict(states.filter(owner=owner).values_list("role", "epoch"))
