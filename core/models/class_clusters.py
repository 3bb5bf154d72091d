"""Finds the clusters that belong to private classes."""

from core.models.classroom import Course
from core.models.cluster import Cluster
from core.models.cluster_ownership import clusters_in as clusters_in
from core.models.cluster_ownership import unclaimed_clusters


def private_cluster_names() -> set[str]:
    """Return the names of the clusters that only some instructors can open."""
    courses = Course.objects.filter(is_private=True, teacher__isnull=False).values_list("pk", flat=True)
    forks = Cluster.objects.filter(instructors__isnull=False)
    private = clusters_in(list(courses)), forks, unclaimed_clusters()
    return {name for rows in private for name in rows.values_list("name", flat=True)}
