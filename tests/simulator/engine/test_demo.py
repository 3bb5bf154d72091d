"""The demo cluster has traffic in its first minute, and its clients see any node fail."""

import pytest

from core.journal.traffic import counts_between, totals_of
from core.simulator.engine.creation.demo import demo_objects
from core.simulator.faults import act
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db


@played_once
def demo() -> World:
    world = World(profile="classroom")
    for resource, obj in demo_objects():
        world.create(resource, obj)
    world.run(30)
    return world


def requests(world: World, seconds: float):
    return totals_of(counts_between(world.cluster.pk, world.now - seconds, world.now))


def test_requests_succeed_in_the_first_half_minute() -> None:
    world = demo()
    assert requests(world, 30).requests >= 6
    assert requests(world, 30).failed == 0
    assert len({pod["spec"]["nodeName"] for pod in world.all("pods", "clients")}) == 2


@pytest.mark.soak
@pytest.mark.parametrize("node", ["worker-1", "worker-2", "worker-3"])
def test_requests_fail_until_the_endpoints_of_a_dead_node_are_removed(node: str) -> None:
    world = demo()
    act(world.cluster, "kill", f"node/{node}", now=world.clock.now)
    share = [pod["spec"]["nodeName"] for pod in world.all("pods", "default")].count(node) / 4
    for _ in range(5):
        world.run(2)
        assert requests(world, 1).failed == pytest.approx(20 * share, abs=2)
    world.run(55)
    assert 0 < requests(world, 65).failed < requests(world, 65).requests
    world.run(20)
    assert requests(world, 20).requests > requests(world, 20).failed == 0
