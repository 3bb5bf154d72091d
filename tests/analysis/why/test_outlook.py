"""The line that says what happens next, on clusters that fail in virtual time."""

from dataclasses import replace

import pytest

from core.analysis.why.outlook import node_stages
from core.lib.kube.wellknown import ZONE
from core.simulator.engine.loop.maintenance import RELIST_EVERY
from core.web.dashboard.outlook import outlook_fields
from tests.support.analysis.why.outlook import get, inject, web_cluster
from tests.support.linux.kernel.load.shop import shop
from tests.support.soak import in_soak
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def line(world: World) -> str:
    fields = get(world).json()
    return " ".join(fields[name] for name in ("headline", "detail", "next") if name in fields)


@pytest.mark.soak
def test_each_timer_of_a_node_failure_fires_when_the_line_says():
    world = web_cluster()
    assert get(world).json() == {}
    inject(world, "kill node/worker-2")
    assert 'id="skip-ahead"' in get(world, "text/").text
    for state in ("Kubernetes still reports worker-2 as Ready.", "The node is NotReady"):
        world.run(get(world).json()["due"] - world.now - 1)
        assert line(world).startswith(f"The machine worker-2 is stopped. {state}")
        world.run(2)
        assert state not in line(world)
    world.run(15)
    assert "1 Pod was evicted. Replacements ready: 1." in line(world)
    assert list(node_stages(moment_of(world), ["worker-2"])) == [
        "Kubernetes reports worker-2 as NotReady.",
        "Kubernetes has evicted Pods from worker-2.",
        "The Pods that were evicted from worker-2 have ready replacements.",
    ]
    assert "skip_to" not in get(world).json()
    past = get(world, "outlook.json?at=40").json()
    assert "still reports" in past["detail"]
    assert "skip_to" not in past


@pytest.mark.parametrize(
    ("faults", "expected"),
    [
        (
            ["kill node/worker-1", "kill etcd-1", "kill etcd-2"],
            "etcd-1 is stopped. etcd-2 is stopped. Writes and consistent reads resume",
        ),
        in_soak(["kill etcd-1"], "etcd-1 is not responding. etcd still has a quorum: 2 of 3 members"),
        in_soak(["kill apiserver"], "The API server is stopped. Pods keep running"),
        (
            ["kill node/worker-1", "kill controller-manager"],
            "The controller manager is stopped. Pods keep running, but lost",
        ),
        in_soak(["kill kube-proxy/worker-1"], "worker-1 is stopped. The node's rules for Services are no longer"),
        in_soak(["kill scheduler"], "The scheduler is stopped. Pods keep running, but new ones stay Pending."),
        in_soak(["partition node/worker-1 apiserver"], "worker-1 and the API server is partitioned. Kubernetes still"),
        in_soak(
            ["partition node/worker-1 node/worker-2"], "web are failing. The network link between worker-1 and worker-2"
        ),
        in_soak(["partition etcd-1 etcd-2"], "etcd-1 is partitioned from etcd-2."),
        (["kill node/worker-1", "kill node/worker-2"], "Zone east is unreachable: worker-1, worker-2."),
        in_soak(["kill node/worker-1", "kill node/worker-3"], "The nodes worker-1, worker-3 are unreachable."),
    ],
)
def test_the_line_names_the_most_urgent_fault(faults, expected):
    world = web_cluster()
    for name in ("worker-1", "worker-2"):
        world.patch("nodes", "", name, {"metadata": {"labels": {ZONE: "east"}}})
    inject(world, *faults)
    assert expected in line(world)


@pytest.mark.parametrize(
    ("container", "cause"),
    [
        ({"image": "nginx:nope"}, "nope"),
        in_soak({"image": "busybox:1.37", "command": ["sh", "-c", "exit 3"]}, "with code 3"),
    ],
)
def test_a_bad_rollout_of_one_replica_has_a_cause_and_a_timer(container, cause):
    world = web_cluster()
    spec = {"replicas": 1, "template": {"spec": {"containers": [{"name": "web", **container}]}}}
    world.patch("deployments.apps", "default", "web", {"spec": spec})
    world.run(50)
    fields = get(world).json()
    assert fields["headline"] == "Deployment web has not finished rolling out."
    assert cause in fields["detail"]
    assert "the kubelet" in fields["event"]


@pytest.mark.soak
def test_a_node_without_a_runtime_counts_down_to_the_eviction():
    world = web_cluster()
    inject(world, "kill runtime/worker-2")
    world.run(15)
    assert "container runtime is down" in line(world)
    world.run(get(world).json()["due"] - world.now - 1)
    assert len(world.all("pods", "default")) == 3
    world.run(2)
    assert len(world.all("pods", "default")) == 4


def test_a_new_controller_manager_restarts_the_countdown():
    world = web_cluster()
    inject(world, "kill node/worker-2", "kill controller-manager")
    inject(world, "restart controller-manager")
    world.run(25)
    world.run(get(world).json()["due"] - world.now - 1)
    assert "still reports" in line(world)
    world.run(2)
    assert "NotReady" in line(world)


@pytest.mark.soak
def test_two_nodes_fail_as_one_incident():
    world = web_cluster()
    inject(world, "kill node/worker-1", "kill node/worker-2")
    world.run(55)
    assert "The nodes are NotReady, and so are their Pods. In 4 min" in line(world)
    world.run(330)
    assert "2 Pods were evicted. Replacements ready: 2." in line(world)


@pytest.mark.soak
def test_an_overloaded_service_is_named_at_once_and_then_its_cause():
    world = shop()
    assert line(world) == ""
    inject(world, "load service/default/storefront 400")
    fields = get(world).json()
    assert fields["subject"] == "service/default/storefront"
    world.run(10)
    assert "throttled at its CPU limit" in line(world)


def test_an_exercise_that_hides_a_component_gets_no_line():
    world = web_cluster()
    inject(world, "kill node/worker-2")
    assert outlook_fields(moment_of(world))
    assert outlook_fields(replace(moment_of(world), hidden={"scheduler": ""})) == {}


@pytest.mark.soak
def test_a_resync_does_not_restart_the_grace_period_of_a_node():
    world = web_cluster()
    world.run((-world.now - 25) % RELIST_EVERY)
    inject(world, "kill node/worker-2")
    world.run(get(world).json()["due"] - world.now + 1)
    assert "The node is NotReady" in line(world)
