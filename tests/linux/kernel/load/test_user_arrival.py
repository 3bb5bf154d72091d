"""The users of a new application wait for it to start, but not forever."""

import pytest

from core.lib.kube.users import USERS
from tests.support.linux.kernel.load.shop import totals
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def web(ready_after):
    world = World(workers=1, members=1, profile="classroom")
    metadata = {"name": "web", "namespace": "default", "labels": {"app": "web"}}
    probe = {"tcpSocket": {"port": 80}, "initialDelaySeconds": ready_after, "periodSeconds": 1}
    containers = [{"name": "web", "image": "nginx", "readinessProbe": probe}]
    world.create("pods", {"metadata": metadata, "spec": {"containers": containers}})
    spec = {"selector": {"app": "web"}, "ports": [{"port": 80}]}
    world.create("services", {"metadata": metadata | {"annotations": {USERS: "10"}}, "spec": spec})
    return world


def test_users_wait_for_a_slow_start_and_stay_during_a_failure():
    world = web(ready_after=20)
    world.run(40)
    assert totals(world, "web", 40).failed == 0
    assert totals(world, "web", 5).requests == 50
    world.patch("pods", "default", "web", {"metadata": {"labels": {"app": "other"}}})
    world.patch("services", "default", "web", {"metadata": {"annotations": {USERS: "20"}}})
    world.run(10)
    assert totals(world, "web", 5)[:2] == (100, 100)


def test_users_arrive_after_a_minute_if_the_application_never_starts():
    world = web(ready_after=1000)
    world.run(70)
    assert totals(world, "web", 5)[:2] == (50, 50)
