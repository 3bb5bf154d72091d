"""Machines that stop or vanish: what becomes of their Nodes."""

import pytest

from core.lib.kube.errors import NotFound
from core.lib.kube.objects import is_true
from core.lib.kube.taints import SHUTDOWN, UNINITIALIZED
from core.models import Component, Container, Fault, Sandbox
from tests.support.builders import make_pod
from tests.support.kubernetes.cloud.machines import do, keys
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)
SILENT = 70  # seconds in which a silent node is noticed


@pytest.fixture
@played_once
def world():
    world = World(workers=2)
    world.run(1)
    return world


def test_the_node_of_a_terminated_machine_is_deleted_once_it_is_missed(world):
    do(world, "terminate", "node/worker-1")
    world.run(20)
    assert is_true(world.get("nodes", "", "worker-1"), "Ready")
    world.run(SILENT)
    with pytest.raises(NotFound):
        world.get("nodes", "", "worker-1")
    (event,) = (event for event in world.all("events") if event["reason"] == "DeletingNode")
    assert event["message"] == "Deleting node worker-1 because it does not exist in the cloud provider"
    assert event["source"]["component"] == "cloud-node-lifecycle-controller"
    assert is_true(world.get("nodes", "", "worker-2"), "Ready")


def test_a_node_whose_machine_was_terminated_before_its_initialization_is_deleted(world):
    do(world, "kill", "cloud-controller-manager")
    do(world, "add", "node/worker-3")
    world.run(10)
    assert UNINITIALIZED in keys(world.get("nodes", "", "worker-3"))
    do(world, "terminate", "node/worker-3")
    do(world, "restart", "cloud-controller-manager")
    world.run(SILENT)
    with pytest.raises(NotFound):
        world.get("nodes", "", "worker-3")


def test_nobody_asks_the_cloud_while_its_controllers_are_dead(world):
    do(world, "kill", "cloud-controller-manager")
    do(world, "terminate", "node/worker-1")
    world.run(SILENT)
    assert not is_true(world.get("nodes", "", "worker-1"), "Ready")
    do(world, "restart", "cloud-controller-manager")
    world.run(1)
    with pytest.raises(NotFound):
        world.get("nodes", "", "worker-1")


def test_a_machine_that_is_shut_down_keeps_its_node_and_taints_it(world):
    do(world, "kill", "node/worker-1")
    world.run(SILENT)
    assert SHUTDOWN in keys(world.get("nodes", "", "worker-1"))
    do(world, "restart", "node/worker-1")
    world.run(15)
    assert keys(world.get("nodes", "", "worker-1")) == set()


def test_a_kubelet_that_is_dead_on_a_running_machine_is_not_the_clouds_business(world):
    do(world, "kill", "kubelet/worker-1")
    world.run(SILENT)
    assert SHUTDOWN not in keys(world.get("nodes", "", "worker-1"))


def test_a_terminated_machine_takes_its_processes_its_disk_and_its_cut_wires_with_it(world):
    world.create("pods", make_pod("web").on("worker-1").obj())
    world.run(5)
    do(world, "kill", "node/worker-1")
    do(world, "terminate", "node/worker-1")
    world.run(1)
    for model in (Component, Sandbox, Container):
        assert not model.objects.filter(node="worker-1").exists()
    assert "worker-1" not in world.host.disks
    assert not Fault.objects.filter(healed=None).exists()
