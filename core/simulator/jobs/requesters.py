"""Decides whose share the jobs of a cluster use."""

from core.models import Cluster
from core.models.cluster_ownership import ownership_of
from core.simulator.jobs.protocol import LOCAL, Requester


def requester_of(cluster: Cluster) -> Requester:
    """Return the cluster's owner. A student is the same person in all assignments of a class, and a team has one share."""
    ownership = ownership_of(cluster.pk)
    if ownership and ownership.work:
        return Requester(f"student {ownership.work.enrollment_id}", is_limited=True)
    if ownership and ownership.is_for_students:
        return Requester(f"cluster {cluster.pk}", is_limited=True)
    if owner := cluster.owner:
        return Requester(f"user {owner.pk}", is_limited=not owner.is_staff)
    return LOCAL
