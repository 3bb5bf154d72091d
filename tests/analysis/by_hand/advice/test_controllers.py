"""What the ReplicaSet, EndpointSlice and node lifecycle controllers would do."""

import pytest

from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.taints import UNREACHABLE
from core.lib.kube.wellknown import DELETION_COST, ZONE
from tests.support.analysis.advice import actions_now, advice_now, web_world
from tests.support.analysis.gaps import SERVICE, change, inject, pod_of
from tests.support.builders import make_pod
from tests.support.kubernetes.controllers.stage import replica_set, service

pytestmark = pytest.mark.django_db
REPLICAS = ManualRole.REPLICA_SET
ENDPOINTS = ManualRole.ENDPOINT_SLICE
NODES = ManualRole.NODE_LIFECYCLE
WEB = ("replicasets.apps", "web")


@pytest.fixture
def world():
    return web_world("kill controller-manager")


def test_missing_pods_are_one_suggestion_with_the_counts(world):
    change(world, WEB, replicas=7)
    (suggestion,) = advice_now(world, REPLICAS).suggestions
    assert str(suggestion.action) == "create-pod default/web"
    assert suggestion.reason.startswith("The ReplicaSet web asks for 7 Pods and has 3.")
    assert suggestion.reason.endswith("The controller would create 4 Pods.")


def test_the_pod_to_delete_is_the_one_that_the_controller_ranks_first(world):
    cheap = pod_of(world, "web", "worker-2")
    world.patch("pods", "default", cheap, {"metadata": {"annotations": {DELETION_COST: "-5"}}})
    change(world, WEB, replicas=2)
    assert actions_now(world, REPLICAS) == [f"delete-pod default/{cheap}"]


def test_only_one_replicaset_adopts_an_orphan(world):
    relabeled = pod_of(world, "web")
    world.patch("pods", "default", relabeled, {"metadata": {"labels": {"app": "debug"}}})
    world.create("pods", make_pod("stray").label("app", "web").obj())
    world.create("replicasets.apps", replica_set("web2", replicas=0))
    assert actions_now(world, REPLICAS) == [
        "adopt-pod default/web default/stray",
        f"release-pod default/web default/{relabeled}",
    ]


def test_a_status_update_is_no_suggestion(world):
    change(world, WEB, minReadySeconds=1)
    advice = advice_now(world, REPLICAS)
    assert (advice.suggestions, advice.note) == ((), "Kubernetes would change nothing now.")


def test_endpoints_follow_the_pods(world):
    deleted = pod_of(world, "web")
    world.api("delete", "pods", "default", deleted, options={"gracePeriodSeconds": 0})
    starting = make_pod("starting").label("app", "web")
    starting.container["readinessProbe"] = {"tcpSocket": {"port": 81}}
    world.create("pods", make_pod("ready").label("app", "web").obj())
    world.create("pods", starting.obj())
    world.run(3)
    assert actions_now(world, ENDPOINTS) == [
        f"remove-endpoint default/web default/{deleted}",
        "add-endpoint default/web default/ready",
        "mark-endpoint-not-ready default/web default/starting",
    ]


def test_a_new_port_or_a_missing_slice_changes_no_endpoint(world):
    change(world, SERVICE, ports=[{"port": 80, "targetPort": 8080}])
    world.create("services", service("empty", {"app": "none"}))
    expected = ["update-slices default/empty", "update-slices default/web"]
    assert sorted(actions_now(world, ENDPOINTS)) == expected


def test_a_new_zone_lists_the_endpoint_again(world):
    world.patch("nodes", "", "worker-1", {"metadata": {"labels": {ZONE: "elsewhere"}}})
    (suggestion,) = advice_now(world, ENDPOINTS).suggestions
    assert suggestion.text == f"List {pod_of(world, 'web')} again in web."


def test_the_grace_period_continues_and_the_note_says_when_it_ends():
    world = web_world("kill node/worker-2")
    world.run(20)
    inject(world, "take-over controller/node")
    world.run(20)
    advice = advice_now(world, NODES)
    assert advice.suggestions == ()
    assert advice.note == (
        "The last heartbeat of worker-2 was 49 s ago. "
        "Without another one, the controller would mark the node as Unknown in 1 s."
    )
    world.run(2)
    assert actions_now(world, NODES) == [
        "mark-node-unknown worker-2",
        f"taint-node worker-2 {UNREACHABLE}:NoSchedule",
        f"taint-node worker-2 {UNREACHABLE}:NoExecute",
        "mark-pods-not-ready worker-2",
    ]


def test_a_node_without_a_lease_also_runs_out_of_time(world):
    world.create("nodes", {"metadata": {"name": "phantom"}})
    world.run(75)
    assert "mark-node-unknown phantom" in actions_now(world, NODES)


def test_a_second_node_of_a_zone_waits_for_its_noexecute_taint(world):
    for name in ("worker-1", "worker-2"):
        world.patch("nodes", "", name, {"metadata": {"labels": {ZONE: "same"}}})
    inject(world, "kill node/worker-1", "kill node/worker-2")
    world.run(60)
    evicting = [action for action in actions_now(world, NODES) if action.endswith("NoExecute")]
    assert evicting == [f"taint-node worker-1 {UNREACHABLE}:NoExecute"]
    assert "not add the NoExecute taint to worker-2 yet" in advice_now(world, NODES).note


def test_a_taint_without_a_cause_is_removed_and_a_foreign_one_stays(world):
    taints = [{"key": key, "effect": "NoSchedule"} for key in (UNREACHABLE, "team")]
    world.patch("nodes", "", "worker-1", {"spec": {"taints": taints}})
    assert actions_now(world, NODES) == [f"untaint-node worker-1 {UNREACHABLE}:NoSchedule"]
