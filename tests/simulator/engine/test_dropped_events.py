"""A component that misses one event acts on the past until it knows better, and nobody else does."""

import pytest

from core.journal.events import CacheRepaired, EventLost
from core.journal.reading import newest
from core.lib.kube.cluster_options import ClusterOptions
from core.models import Component, Fault
from core.simulator.engine.components import CONTROL_LOOPS
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from core.simulator.faults import NothingToDo, act
from core.simulator.faults.watches import WATCH_NOTHING
from tests.support.kubernetes.apiserver.objects import pod
from tests.support.kubernetes.controllers.stage import deployment
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

MANAGER, DEPLOYMENTS = "controller-manager", "deployments.apps"


@pytest.fixture
@played_once
def world() -> World:
    world = World(workers=2)
    world.create(DEPLOYMENTS, deployment(replicas=1))
    world.run(10)
    return world


def do(world: World, verb: str, target: str, peer: str = "") -> str:
    message = act(world.cluster, verb, target, peer, now=world.clock.now).message
    world.run(0)
    return message


def scale(world: World, replicas: int) -> None:
    world.patch(DEPLOYMENTS, "default", "web", {"spec": {"replicas": replicas}})


def mended(world: World) -> list[str]:
    return [entry.event.by for entry in reversed(newest(world.cluster.pk, [CacheRepaired], 9))]


def open_faults(world: World) -> list[str]:
    return list(Fault.objects.filter(cluster=world.cluster, healed=None).values_list("kind", flat=True))


def test_a_lost_event_is_made_good_by_the_periodic_list(world: World) -> None:
    do(world, "drop", MANAGER, DEPLOYMENTS)
    scale(world, 3)
    world.run(300)
    assert len(world.all("pods")) == 1
    (lost,) = newest(world.cluster.pk, [EventLost], 9)
    assert (lost.event.target, lost.event.key) == (MANAGER, "default/web")
    assert lost.event.known < lost.event.revision
    assert open_faults(world) == ["drift"]
    world.run(300)
    assert len(world.all("pods")) == 3
    assert (mended(world), open_faults(world)) == (["a list"], [])
    scale(world, 2)
    world.run(10)
    assert len(world.all("pods")) == 2


def test_the_event_may_come_before_anybody_saw_to_the_fault(world: World) -> None:
    act(world.cluster, "drop", MANAGER, DEPLOYMENTS, now=world.clock.now)
    scale(world, 3)
    world.run(60)
    assert len(world.all("pods")) == 1


def test_the_next_change_of_the_same_object_brings_it_whole(world: World) -> None:
    do(world, "drop", MANAGER, DEPLOYMENTS)
    scale(world, 3)
    world.run(10)
    world.patch(DEPLOYMENTS, "default", "web", {"metadata": {"labels": {"a": "b"}}})
    world.run(10)
    assert len(world.all("pods")) == 3
    assert (mended(world), open_faults(world)) == (["a later change"], [])


def test_only_one_component_misses_it(world: World) -> None:
    do(world, "drop", "kubelet/worker-1")
    for name, node in (("a", "worker-1"), ("b", "worker-2")):
        world.create("pods", pod(name, nodeName=node))
    world.run(10)
    phases = {name: world.get("pods", "default", name)["status"]["phase"] for name in "ab"}
    assert phases == {"a": "Pending", "b": "Running"}
    assert do(world, "relist", "kubelet/worker-1").endswith("so it relists everything")
    world.run(10)
    assert world.get("pods", "default", "a")["status"]["phase"] == "Running"


@pytest.mark.parametrize(
    "cure", [("kill", MANAGER), ("relist", MANAGER)], ids=["it starts anew", "its watch ends as too old"]
)
def test_what_lists_anew_knows_better(world: World, cure: tuple[str, str]) -> None:
    do(world, "drop", MANAGER, DEPLOYMENTS)
    scale(world, 3)
    world.run(10)
    do(world, *cure)
    if cure[0] == "kill":
        do(world, "restart", MANAGER)
    world.run(10)
    assert len(world.all("pods")) == 3
    assert open_faults(world) == []


def test_another_driver_has_listed_anew(world: World) -> None:
    do(world, "drop", MANAGER, DEPLOYMENTS)
    scale(world, 3)
    world.run(10)
    world.host = Host(world.cluster.pk, world.clock, "another process")
    world.driver = Driver(world.host)
    world.run(10)
    assert len(world.all("pods")) == 3
    assert open_faults(world) == []


def test_a_deletion_can_be_lost_too(world: World) -> None:
    do(world, "drop", MANAGER, DEPLOYMENTS)
    world.api("delete", DEPLOYMENTS, "default", "web")
    world.run(10)
    assert len(world.all("pods")) == 1
    world.run(600)
    assert world.all("pods") == []


REFUSALS = {
    "what watches nothing": (("drop", "apiserver"), "apiserver has no watches"),
    "twice": (("drop", "scheduler"), "about to"),
    "a resource that is none": (("drop", MANAGER, "deploy"), "unknown resource 'deploy'"),
    "what does not run": (("relist", "cloud-controller-manager"), "is not running"),
}


@pytest.mark.parametrize(("asked", "why"), REFUSALS.values(), ids=REFUSALS)
def test_what_cannot_be_is_refused(world: World, asked: tuple[str, ...], why: str) -> None:
    do(world, "drop", "scheduler")
    do(world, "kill", "cloud-controller-manager")
    with pytest.raises(NothingToDo, match=why):
        do(world, *asked)


@pytest.mark.quick
def test_every_component_either_watches_or_is_known_not_to() -> None:
    World(workers=1, options=ClusterOptions(autoscale=(1, 2)))
    kinds = set(Component.objects.values_list("kind", flat=True)) - {"node"}
    assert kinds == CONTROL_LOOPS.keys() | WATCH_NOTHING
