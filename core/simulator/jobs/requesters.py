"""Decides whose share the jobs of a cluster use."""

from core.models import AssignmentWork, Cluster
from core.simulator.jobs.protocol import LOCAL, Requester


def requester_of(cluster: Cluster) -> Requester:
    """Return the cluster's owner. A student is the same person in all assignments of a class."""
    if work := AssignmentWork.owning(cluster.pk):
        return Requester(f"student {work.enrollment_id}", is_limited=True)
    if owner := cluster.owner:
        return Requester(f"user {owner.pk}", is_limited=not owner.is_staff)
    return LOCAL
