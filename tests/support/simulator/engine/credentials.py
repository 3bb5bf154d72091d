"""A cluster with a token Secret, and a check of whether a cluster accepts a token."""

import base64

import pytest

from core.kubernetes.apiserver.http.identity import Identities
from core.kubernetes.apiserver.http.incoming import Incoming
from core.lib.kube.errors import Unauthorized
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.nodes.account_files import stored_object
from core.terminal.kubectl.client import Client
from tests.support.world import World

SECRET = {
    "apiVersion": "v1",
    "kind": "Secret",
    "type": "kubernetes.io/service-account-token",
    "metadata": {
        "name": "ci",
        "namespace": "default",
        "annotations": {"kubernetes.io/service-account.name": "default"},
    },
}


@pytest.fixture
def world():
    world = World(workers=1, members=1)
    world.create("secrets", SECRET)
    Cluster.objects.update(paused=True, clock_base=world.now)
    return world


def opens(cluster, token):
    incoming = Incoming("GET", b"/api", b"", [(b"authorization", b"Bearer " + token)])
    entry = Client.of(cluster).entry._replace(cluster=Cluster.read(cluster.pk))
    try:
        return bool(Identities(WallClock().wall).user_of(entry, incoming))
    except Unauthorized:
        return False


def secret_token(cluster):
    return base64.b64decode(stored_object(cluster.pk, "secrets", "default", "ci")["data"]["token"])
