"""What the controllers' queues had, as far as somebody watched: keys wait, are in hand, come back later."""

import pytest

from core.journal.events import Compared, QueuesChanged, Reconciled
from core.journal.reading import after, newest
from core.models import Cluster
from core.simulator.engine.loop import control
from core.simulator.faults import act
from tests.support.builders import make_pod
from tests.support.kubernetes.controllers.stage import deployment
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

MANAGER = "controller-manager"


@pytest.fixture
def world() -> World:
    world = World(workers=1)
    Cluster.objects.filter(pk=world.cluster.pk).update(watched_until=1e12)
    world.run(2)
    return world


def stood(world: World) -> QueuesChanged:
    (entry,) = newest(world.cluster.pk, [QueuesChanged], 1, target=MANAGER)
    return entry.event


def places(world: World, loop: str) -> dict[str, str]:
    return {key.key: key.place for key in stood(world).keys if key.loop == loop}


def test_keys_wait_while_their_process_is_paused_and_go_when_it_goes_on(world: World) -> None:
    act(world.cluster, "pause", MANAGER, now=world.clock.now)
    world.create("deployments.apps", deployment("web"))
    world.run(1)
    assert places(world, "deployment") == {"default/web": "waiting"}
    act(world.cluster, "resume", MANAGER, now=world.clock.now)
    world.run(5)
    assert "waiting" not in places(world, "deployment").values()


def test_a_key_that_fails_rests_for_longer_each_time(world: World) -> None:
    world.create("resourcequotas", {
        "apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "none", "namespace": "default"},
        "spec": {"hard": {"pods": "0"}},
    })  # fmt: skip
    world.run(1)
    world.create("deployments.apps", deployment("web"))
    world.run(3)
    (key,) = (key for key in stood(world).keys if key.loop == "replicaset" and key.failures)
    assert (key.place, key.failures > 5) == ("resting", True)
    assert world.now < key.due <= world.now + 6
    (entry,) = newest(world.cluster.pk, [Reconciled], 1, loop="replicaset", key=key.key)
    assert entry.event.found == (Compared("pods", 0, 3),)


def test_what_is_over_is_told_even_when_nothing_else_happens(world: World) -> None:
    world.create("pods", make_pod("alone").obj())
    world.run(30)
    due = [key.due for key in stood(world).keys if key.loop == "podgc"]
    assert due
    assert all(moment > world.now for moment in due)


def test_a_loop_tells_what_it_found_once_also_when_there_is_nothing_to_do(world: World) -> None:
    world.create("deployments.apps", deployment("web"))
    world.run(20)
    told = newest(world.cluster.pk, [Reconciled], 50, loop="replicaset")
    assert next(entry.event.found[0] for entry in reversed(told)) == Compared("pods", 0, 3)
    assert sum(entry.event.found == (Compared("pods", 3, 3),) and not entry.event.writes for entry in told) <= 1


def test_nothing_is_noted_while_nobody_looks() -> None:
    world = World(workers=1)
    world.run(5)
    assert newest(world.cluster.pk, [QueuesChanged], 1) == []


def test_no_page_is_told_of_queues(world: World) -> None:
    assert stood(world)
    assert QueuesChanged not in {type(entry.event) for entry in after(world.cluster.pk, 0)}


def test_a_step_shows_who_has_a_key_in_hand(world: World) -> None:
    world.create("deployments.apps", deployment("web"))
    Cluster.objects.filter(pk=world.cluster.pk).update(paused=True, clock_base=world.now)
    cluster = Cluster.objects.get(pk=world.cluster.pk)
    control.step(cluster)
    assert "working" in {key.place for key in stood(world).keys}
