"""What holds for the advice of every role."""

import pytest

from core.kubernetes.controllers.workloads.replication import pod_from_template
from core.kubernetes.scheduler.podinfo import pod_info
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import clone
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.faults import act
from tests.support.analysis.advice import actions_now, advice_now, web_world
from tests.support.analysis.gaps import change, inject
from tests.support.builders import make_pod
from tests.support.kubernetes.controllers.stage import replica_set
from tests.support.planted_faults import plant
from tests.support.world import World, played_once

__all__ = ["plant"]
pytestmark = pytest.mark.django_db
RESOURCES = ("pods", "nodes", "replicasets.apps", "endpointslices.discovery.k8s.io", "events")


@played_once
def world_with_work():
    world = web_world("kill scheduler", "kill controller-manager", "kill node/worker-1")
    change(world, ("replicasets.apps", "web"), replicas=5)
    world.create("pods", make_pod("waiting").obj())
    world.create("pods", make_pod("running").label("app", "web").on("worker-2").obj())
    world.run(60)
    return world


def objects_of(world):
    return [clone(obj) for resource in RESOURCES for obj in world.all(resource)]


@pytest.mark.soak
def test_advice_repeats_and_changes_neither_the_cluster_nor_its_future():
    world = world_with_work()
    before, stored = objects_of(world), checkpoint.take(world.cluster, now=world.now)
    for role in ManualRole:
        advice = advice_now(world, role)
        assert advice.suggestions
        assert advice_now(world, role) == advice
    assert objects_of(world) == before
    control = World.as_it_was(stored, "control")
    for each in (world, control):
        inject(each, "restart scheduler", "restart controller-manager")
        each.run(30)
    assert objects_of(world) == objects_of(control) != before


@pytest.mark.parametrize(
    ("faults", "cause"),
    [
        (["kill apiserver"], "The API server has been stopped"),
        (["kill etcd-0", "kill etcd-1"], "The etcd cluster"),
    ],
)
def test_an_outage_is_the_only_advice(faults, cause):
    world = world_with_work()
    inject(world, *faults)
    world.run(10)
    for role in ManualRole:
        advice = advice_now(world, role)
        assert advice.suggestions == ()
        assert advice.note.startswith(cause)
        assert advice.note.endswith("so Kubernetes could change nothing now, and neither can you.")


def test_no_node_looks_dead_just_after_a_long_outage():
    world = web_world("kill controller-manager", "kill apiserver")
    world.run(120)
    act(world.cluster, "restart", "apiserver", now=world.clock.now)
    for _ in range(30):
        assert actions_now(world, ManualRole.NODE_LIFECYCLE) == []
        world.run(0.5)


@pytest.mark.parametrize(
    ("role", "function", "name"),
    [
        (ManualRole.REPLICA_SET, pod_from_template, "ReplicaSet"),
        (ManualRole.SCHEDULER, pod_info, "Pod"),
    ],
)
def test_an_unreadable_object_is_named_and_hides_no_other(plant, role, function, name):
    world = world_with_work()
    expected = actions_now(world, role)
    world.create("replicasets.apps", replica_set("odd", labels={"app": "odd"}))
    world.create("pods", make_pod("odd").obj())
    plant(function)
    assert actions_now(world, role) == expected
    assert advice_now(world, role).note.startswith(f"{name} default/odd: cluster-viz cannot read")
