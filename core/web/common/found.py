"""Looks up the cluster that a URL names. The 404 for an unknown name lists the existing clusters."""

from django.http import Http404

from core.models import Cluster
from core.models.class_clusters import private_cluster_names
from core.simulator.engine.lifecycle import suspension


class UnknownCluster(Http404):
    """There is no such cluster; `names` has the existing ones, except those of private classes."""

    def __init__(self, name: str) -> None:
        hidden = private_cluster_names()
        super().__init__(Cluster.unknown(name, hidden=hidden))
        self.names = [each for each in Cluster.names() if each not in hidden]


def cluster_named(name: str) -> Cluster:
    """The cluster called `name`, awake. Raises UnknownCluster."""
    try:
        cluster = Cluster.named(name)
    except Cluster.DoesNotExist:
        raise UnknownCluster(name) from None
    suspension.touch(cluster)
    return cluster
