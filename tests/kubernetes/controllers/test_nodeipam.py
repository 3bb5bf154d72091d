"""Addresses for pods: each node gets a range from the controller, and is not ready before."""

import pytest

from core.kubernetes.controllers.nodes.nodeipam import RANGES, pod_range
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import condition, is_true
from tests.support.builders import make_pod
from tests.support.kubernetes.cloud.machines import do
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def ranges(world):
    return {node["metadata"]["name"]: node["spec"].get("podCIDR") for node in world.all("nodes")}


def test_each_node_gets_a_range_of_its_own():
    world = World(workers=3)
    world.run(1)
    assert ranges(world) == {"worker-1": "10.244.1.0/24", "worker-2": "10.244.2.0/24", "worker-3": "10.244.3.0/24"}


def test_without_the_controller_a_node_has_no_network():
    world = World(workers=1, newborn=True)
    do(world, "kill", "controller-manager")
    world.create("pods", make_pod("web").on("worker-1").obj())
    world.run(30)
    ready = condition(world.get("nodes", "", "worker-1"), "Ready")
    assert ready["message"].endswith("cni plugin not initialized")
    assert "NetworkNotReady" in {event["reason"] for event in world.all("events")}
    do(world, "restart", "controller-manager")
    world.run(5)
    assert is_true(world.get("nodes", "", "worker-1"), "Ready")
    assert world.get("pods", "default", "web")["status"]["podIP"].startswith("10.244.1.")


def test_a_node_that_registers_anew_gets_its_range_again_and_a_new_one_what_is_free():
    world = World(workers=2)
    world.run(1)
    world.api("delete", "nodes", "", "worker-1")
    world.run(15)
    assert ranges(world)["worker-1"] == "10.244.1.0/24"
    world.create("nodes", {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "paper"}})
    world.run(1)
    assert ranges(world)["paper"] == "10.244.3.0/24"


@pytest.mark.soak
@pytest.mark.parametrize(
    "spec",
    [
        {"podCIDR": "10.9.0.0/24"},
        {"podCIDRs": ["10.9.0.0/24"]},
        {"podCIDR": "10.9.0.0/24", "podCIDRs": ["10.8.0.0/24", "fd00::/64"]},
    ],
)
def test_either_field_gives_a_node_its_range_for_good(spec):
    world = World(workers=1)
    world.create("nodes", {"metadata": {"name": "paper"}, "spec": spec})
    node = world.get("nodes", "", "paper")
    assert node["spec"] == {"podCIDR": "10.9.0.0/24", "podCIDRs": ["10.9.0.0/24"]}
    with pytest.raises(ApiError, match="may not change podCIDR"):
        world.api("update", "nodes", "", "paper", node | {"spec": node["spec"] | {"podCIDR": "10.7.0.0/24"}})


def test_a_malformed_range_is_refused():
    with pytest.raises(ApiError, match=r'spec.podCIDRs\[0\]: Invalid value: "a/b"'):
        World(workers=1).create("nodes", {"metadata": {"name": "paper"}, "spec": {"podCIDR": "a/b"}})


def test_a_range_that_is_written_as_one_of_its_addresses_is_not_assigned_again():
    world = World(workers=1)
    world.create("nodes", {"metadata": {"name": "own"}, "spec": {"podCIDR": "10.244.2.5/24"}})
    world.create("nodes", {"metadata": {"name": "paper"}})
    world.run(1)
    assert ranges(world)["paper"] == "10.244.3.0/24"


def test_ranges_go_round_the_network_and_never_meet():
    assert [pod_range(number) for number in (0, 255, 256, 3072)] == [
        "10.244.0.0/24",
        "10.244.255.0/24",
        "10.245.0.0/24",
        "10.128.0.0/24",
    ]
    assert len({pod_range(number) for number in range(RANGES)}) == RANGES
