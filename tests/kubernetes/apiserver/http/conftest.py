"""A cluster and the application in front of it, in one process and one database thread."""

from concurrent.futures import Executor

import pytest

from core.kubernetes.apiserver.access.kubeconfig import issue_token
from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.kubernetes.apiserver.server import ApiServer
from core.models import Cluster
from core.simulator.engine.clock import ManualClock
from tests.support.kubernetes.apiserver.http.client import Client
from tests.support.kubernetes.apiserver.http.fixtures import WALL, threads
from tests.support.world import START, newborn_cluster

__all__ = ["threads"]  # fixtures


@pytest.fixture
def clock() -> ManualClock:
    return ManualClock(START)


@pytest.fixture
def cluster(transactional_db: None, clock: ManualClock) -> Cluster:
    return newborn_cluster("test", clock, {"members": 1, "workers": 0, "profile": "instant", "seed": 1})


@pytest.fixture
def application(cluster: Cluster, clock: ManualClock, threads: Executor) -> KubernetesApplication:
    servers: dict[int, ApiServer] = {}

    def lookup(name: str) -> ApiServer:
        pk = Cluster.objects.values_list("pk", flat=True).get(name=name)
        return servers.setdefault(pk, ApiServer(pk, clock.now))

    return KubernetesApplication(lookup, lambda: WALL, readers=threads, writers=threads)


@pytest.fixture
def api(application: KubernetesApplication, cluster: Cluster) -> Client:
    """The administrator of the cluster `test`."""
    token = issue_token(cluster, "kubernetes-admin", ["system:masters"], WALL)
    return Client(application, "/clusters/test", token)


@pytest.fixture
def alice(application: KubernetesApplication, cluster: Cluster) -> Client:
    """Somebody who may do nothing in particular."""
    return Client(application, "/clusters/test", issue_token(cluster, "alice", [], WALL))


@pytest.fixture
def anonymous(application: KubernetesApplication, cluster: Cluster) -> Client:
    return Client(application, "/clusters/test")
