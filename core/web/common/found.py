"""Looks up the cluster that a URL names. The 404 for an unknown name lists the clusters that the visitor can open."""

from django.contrib.auth.models import User
from django.http import Http404

from core.models import Cluster, maker
from core.models.logins import requires_login
from core.simulator.engine.lifecycle import suspension
from core.web.common.access.visitor import Visitor


class UnknownCluster(Http404):
    """There is no such cluster; `names` has those that the sender of the request can open."""

    def __init__(self, name: str) -> None:
        visitor = Visitor(User.objects.filter(pk=maker.get() or 0).first(), must_log_in=requires_login())
        self.names = list(visitor.clusters().values_list("name", flat=True))
        super().__init__(Cluster.unknown(name, hidden=set(Cluster.names()).difference(self.names)))


def cluster_named(name: str) -> Cluster:
    """The cluster called `name`, awake. Raises UnknownCluster."""
    try:
        cluster = Cluster.named(name)
    except Cluster.DoesNotExist:
        raise UnknownCluster(name) from None
    suspension.touch(cluster)
    return cluster
