"""New nodes: empty until the cloud has spoken of their machine."""

import pytest

from core.lib.kube.objects import condition, is_true
from core.lib.kube.taints import UNINITIALIZED, taints_of
from tests.support.builders import make_pod
from tests.support.kubernetes.cloud.machines import do, keys
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def test_a_new_node_gets_what_the_cloud_knows_of_it():
    world = World(workers=1)
    world.run(1)
    node = world.get("nodes", "", "worker-1")
    assert node["spec"]["providerID"] == "simulated://worker-1"
    assert not [label for label in node["metadata"]["labels"] if "zone" in label or "instance-type" in label]
    assert {each["type"]: each["address"] for each in node["status"]["addresses"]} == {
        "InternalIP": "172.18.0.2",
        "Hostname": "worker-1",
    }
    assert taints_of(node) == []
    assert condition(node, "NetworkUnavailable")["reason"] == "RouteCreated"


def test_without_its_controller_a_new_node_stays_empty():
    world = World(workers=1, newborn=True)
    do(world, "kill", "cloud-controller-manager")
    world.create("pods", make_pod("web").obj())
    world.run(30)
    node = world.get("nodes", "", "worker-1")
    assert is_true(node, "Ready")
    assert keys(node) == {UNINITIALIZED}
    message = condition(world.get("pods", "default", "web"), "PodScheduled")["message"]
    assert f"1 node(s) had untolerated taint {{{UNINITIALIZED}: true}}" in message
    do(world, "restart", "cloud-controller-manager")
    world.run(30)
    assert world.get("pods", "default", "web")["status"]["phase"] == "Running"


def test_a_node_that_registered_before_there_was_a_cloud_is_introduced_too():
    world = World(workers=1)
    world.run(1)
    do(world, "kill", "cloud-controller-manager")
    world.api("delete", "nodes", "", "worker-1")
    world.create("nodes", {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "worker-1"}})
    do(world, "restart", "cloud-controller-manager")
    world.run(15)
    assert world.get("nodes", "", "worker-1")["spec"]["providerID"]


def test_what_somebody_only_wrote_down_is_left_alone():
    world = World(workers=0)
    world.create("nodes", {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "paper"}})
    world.run(120)
    node = world.get("nodes", "", "paper")
    assert "providerID" not in node.get("spec", {})
    assert condition(node, "NetworkUnavailable") is None
