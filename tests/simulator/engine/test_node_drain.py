"""Draining a node, as `kubectl drain` does."""

import pytest

from core.journal.events import DrainChanged
from core.journal.reading import newest
from core.journal.sentences import sentence
from core.lib.kube.errors import ApiError
from core.simulator.engine.injection.dispatch import VERBS, do
from core.simulator.engine.injection.node_drain import DRAIN, Drain, drain, stop_drain
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.faults import NothingToDo, act
from tests.support.builders import make_pod
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
@played_once
def world() -> World:
    """Two nodes, and two pods on the first that a budget protects."""
    world = World(workers=2)
    world.run(5)
    for name in ("a", "b"):
        world.create("pods", make_pod(name).label("app", "web").on("worker-1").obj())
    world.run(5)
    return world


def test_pods_are_asked_to_go_and_no_new_ones_come(world: World) -> None:
    assert drain(world.host.server, "worker-1") == "worker-1 is cordoned; 2 Pods are being evicted"
    world.run(40)
    assert not world.all("pods", "default")
    assert world.get("nodes", "", "worker-1")["spec"]["unschedulable"]
    assert drain(world.host.server, "worker-1") == "worker-1 is cordoned; it has no Pods to evict"


BUDGET = {
    "apiVersion": "policy/v1",
    "kind": "PodDisruptionBudget",
    "metadata": {"name": "web", "namespace": "default"},
    "spec": {"minAvailable": 2, "selector": {"matchLabels": {"app": "web"}}},
}
REFUSAL = "Cannot evict pod as it would violate the pod's disruption budget."


def turns(world: World) -> list[str]:
    """How the drain went, as the story has it."""
    return [sentence(entry.event) for entry in reversed(newest(world.cluster.pk, [DrainChanged], 10))]


def wish(world: World) -> Drain | None:
    return Drain.of(world.get("nodes", "", "worker-1"))


def test_a_pod_whose_budget_refuses_is_asked_again_until_it_may_go(world: World) -> None:
    world.create("poddisruptionbudgets.policy", BUDGET)
    world.run(5)
    said = drain(world.host.server, "worker-1", "alice")
    assert said == f"worker-1 is cordoned; 0 Pods are being evicted; {REFUSAL}"
    world.run(60)
    assert len(world.all("pods", "default")) == 2
    assert wish(world).stays == {"default/a": REFUSAL, "default/b": REFUSAL}
    world.create("pods", make_pod("c").label("app", "web").on("worker-2").obj())
    world.run(10)
    assert [
        pod["metadata"]["name"] for pod in world.all("pods", "default") if "deletionTimestamp" not in pod["metadata"]
    ] in (
        ["a", "c"],
        ["b", "c"],
    )
    world.api("delete", "poddisruptionbudgets.policy", "default", "web")
    world.run(60)
    assert [pod["metadata"]["name"] for pod in world.all("pods", "default")] == ["c"]
    assert wish(world) is None
    assert turns(world)[0] == "worker-1 is being drained (by alice)"
    assert turns(world)[1] == f"the drain of worker-1 is blocked: default/a, default/b cannot be evicted yet. {REFUSAL}"
    assert turns(world)[-1] == "worker-1 is drained: only DaemonSet Pods remain"


def test_whoever_takes_the_cluster_over_goes_on_with_it(world: World) -> None:
    world.create("poddisruptionbudgets.policy", BUDGET)
    world.run(5)
    drain(world.host.server, "worker-1")
    world.host = Host(world.cluster.pk, world.clock, "another")
    world.driver = Driver(world.host)
    world.api("delete", "poddisruptionbudgets.policy", "default", "web")
    world.run(60)
    assert not world.all("pods", "default")


@pytest.mark.parametrize("how", ["stopped", "uncordoned"])
def test_a_drain_can_be_given_up(world: World, how: str) -> None:
    world.create("poddisruptionbudgets.policy", BUDGET)
    world.run(5)
    drain(world.host.server, "worker-1")
    if how == "stopped":
        assert (
            stop_drain(world.host.server, "worker-1") == "the drain of worker-1 was canceled; the node stays cordoned"
        )
        with pytest.raises(ApiError, match="worker-1 is not being drained"):
            stop_drain(world.host.server, "worker-1")
    else:
        world.patch("nodes", "", "worker-1", {"spec": {"unschedulable": None}})
    world.run(10)
    world.api("delete", "poddisruptionbudgets.policy", "default", "web")
    world.run(60)
    assert len(world.all("pods", "default")) == 2
    assert turns(world)[-1] == "the drain of worker-1 was canceled"


def test_a_drain_outlives_an_api_server_that_is_away(world: World) -> None:
    world.create("poddisruptionbudgets.policy", BUDGET)
    world.run(5)
    drain(world.host.server, "worker-1")
    act(world.cluster, "kill", "apiserver", now=world.clock.now)
    world.run(30)
    act(world.cluster, "restart", "apiserver", now=world.clock.now)
    world.run(1)
    world.api("delete", "poddisruptionbudgets.policy", "default", "web")
    world.run(60)
    assert not world.all("pods", "default")


def test_what_is_no_node_is_not_drained(world: World) -> None:
    with pytest.raises(ApiError, match="not found"):
        drain(world.host.server, "worker-9")
    with pytest.raises(NothingToDo, match="is not a node"):
        do(world.cluster, "drain", "etcd-0")
    with pytest.raises(NothingToDo, match='node/worker-9 was not drained: nodes "worker-9" not found'):
        do(world.cluster, "drain", "node/worker-9")
    assert "drain" in VERBS


@pytest.mark.parametrize(
    "text",
    ["", "{}", "0", "[]", "null", "[" * 100_000, '{"since": 1, "by": "", "stays": [1]}', '{"since": {}, "stays": {}}'],
)
def test_an_annotation_that_somebody_wrote_by_hand_drains_nothing(world: World, text: str) -> None:
    world.patch("nodes", "", "worker-1", {"metadata": {"annotations": {DRAIN: text}}})
    world.run(10)
    assert Drain.of(world.get("nodes", "", "worker-1")) is None
    assert len(world.all("pods")) == 2


def test_a_drain_names_the_pods_that_it_would_delete_for_good_and_changes_nothing(world):
    scratch = make_pod("scratch").on("worker-1").obj()
    scratch["spec"]["volumes"] = [{"name": "work", "emptyDir": {}}]
    world.create("pods", scratch)
    with pytest.raises(NothingToDo) as refusal:
        do(world.cluster, "drain", "node/worker-1")
    assert "no controller would replace default/a, default/b, default/scratch;" in str(refusal.value)
    assert "the emptyDir data of default/scratch would be deleted;" in str(refusal.value)
    world.run(40)
    assert len(world.all("pods", "default")) == 3
    assert not world.get("nodes", "", "worker-1")["spec"].get("unschedulable")


def test_a_forced_drain_deletes_them(world):
    assert do(world.cluster, "drain", "node/worker-1", "force") == "worker-1 is cordoned; 2 Pods are being evicted"


def test_a_node_without_such_pods_needs_no_force(world):
    assert do(world.cluster, "drain", "node/worker-2") == "worker-2 is cordoned; it has no Pods to evict"


def test_a_misspelled_argument_starts_no_drain(world):
    with pytest.raises(NothingToDo, match="drain has no argument stpo"):
        do(world.cluster, "drain", "node/worker-2", "stpo")
    assert not world.get("nodes", "", "worker-2")["spec"].get("unschedulable")
