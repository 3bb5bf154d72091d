"""Finds the clusters that only some instructors can open.

A fork of a class's cluster follows the roles in that class. Outside a class, a cluster that lists `instructors` is open
to those, and any other cluster of an instructor only to its owner. A cluster without an owner is open to every instructor.
"""

from django.db.models import Q, QuerySet

from core.models.cluster import Cluster
from core.models.prepared import prepared


def closed_clusters(user_id: int) -> QuerySet[Cluster]:
    """Return the clusters outside classes that belong to other instructors."""
    listed = Cluster.instructors.through.objects.values("cluster")
    lists_others = Q(pk__in=listed) & ~Q(pk__in=listed.filter(user=user_id))
    is_of_another = Q(owner__is_staff=True, forked_in=None) & ~Q(owner=user_id) & ~Q(pk__in=listed)
    return Cluster.objects.filter(lists_others | is_of_another)


def is_closed(cluster: str, user_id: int) -> bool:
    """Return whether the cluster with this name is one of the `closed_clusters`."""
    return bool(_closed_named(cluster, user_id))


@prepared
def _closed_named(cluster: str, user_id: int) -> QuerySet[Cluster, tuple[int]]:
    return closed_clusters(user_id).filter(name=cluster).values_list("pk")
