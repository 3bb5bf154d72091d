"""Etcd has the last word on what the requests of one transaction come to."""

import pytest

from core.lib.kube.errors import NotFound, StoreTimeout
from core.lib.kube.requests import ADMIN, Request
from core.simulator.faults import act
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]

MAP = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "namespace": "default"}}
DELETE = Request("delete", "configmaps", "default", "a", user=ADMIN)
GET = Request("get", "configmaps", "default", "a", user=ADMIN)
LIST = Request("list", "configmaps", "default", user=ADMIN, options={"resourceVersion": "0"})


@pytest.fixture
def world():
    world = World(workers=0)
    world.create("configmaps", MAP)
    return world


def test_a_request_sees_what_those_before_it_in_the_batch_did(world):
    deleted, missing = world.host.server.execute([DELETE, GET])
    assert not isinstance(deleted, Exception)
    assert isinstance(missing, NotFound)


def test_nothing_is_said_that_rests_on_a_write_no_majority_confirmed(world):
    act(world.cluster, "kill", "etcd-0", now=world.clock.now)
    act(world.cluster, "kill", "etcd-1", now=world.clock.now)
    listed, deleted, missing = world.host.server.execute([LIST, DELETE, GET])
    assert [item["metadata"]["name"] for item in listed["items"]][:1] == ["a"], (
        "any state will do, and it was decided before"
    )
    assert isinstance(deleted, StoreTimeout)
    assert isinstance(missing, StoreTimeout)
    assert missing.is_untouched
    assert world.host.server.cache.get("configmaps", "default", "a")
