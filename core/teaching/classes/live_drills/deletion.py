"""Deletes live drills and their clusters."""

from contextlib import suppress

from core.models import Cluster, LiveDrill
from core.models.changes import announce_change
from core.models.turns import turn
from core.simulator.engine.creation import clusters
from core.teaching.classes.live_drills.locking import locked
from core.teaching.classes.live_drills.lookup import clusters_of

CLUSTER_NAME = r"^live-[0-9a-f]{12}$"


def delete_live_drill(live: LiveDrill) -> None:
    """Delete a live drill, unless another request already has."""
    with suppress(LiveDrill.DoesNotExist), locked(live):
        delete_locked(live)


def delete_locked(live: LiveDrill) -> None:
    """Delete a live drill whose lock the caller holds. The clusters go first, so that a crash leaves no orphan."""
    delete_clusters(live)
    with turn():
        live.delete()
    announce_change(live.course)


def delete_clusters(live: LiveDrill) -> None:
    """Delete the clusters of all teams."""
    for cluster in clusters_of(live):
        clusters.delete(cluster)


def delete_clusters_without_team() -> None:
    """Delete the clusters that remain after a class or a live drill is deleted in Django admin."""
    without_owner = Cluster.objects.filter(guest=True, owner=None, team=None, student=None, forked_at=None)
    for cluster in without_owner.filter(name__regex=CLUSTER_NAME):
        clusters.delete(cluster)
