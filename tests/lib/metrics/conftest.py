"""Clients of the API of a `world`, which each test module defines."""

import pytest

from core.kubernetes.apiserver.access.kubeconfig import issue_token
from core.kubernetes.apiserver.http.application import KubernetesApplication
from core.kubernetes.apiserver.server import ApiServer
from core.simulator.engine.nodes.kubelets import Kubelets
from tests.support.kubernetes.apiserver.http.client import Client
from tests.support.kubernetes.apiserver.http.fixtures import WALL, threads  # noqa: F401  a fixture

OFFSET = 1000  # seconds that the clients' clocks are ahead


@pytest.fixture
def client_of(world, threads):  # noqa: F811
    cluster, now = world.cluster, world.clock.now
    server = ApiServer(cluster.pk, now, offset=lambda _: OFFSET, kubelets=Kubelets(cluster.pk, now))
    application = KubernetesApplication(lambda name: server, lambda: WALL, readers=threads, writers=threads)
    return lambda user, *groups: Client(application, "/clusters/test", issue_token(cluster, user, groups, WALL))


@pytest.fixture
def api(client_of):
    return client_of("kubernetes-admin", "system:masters")
