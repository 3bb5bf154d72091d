"""Every ten minutes all is listed anew, from the store itself: what no watch told of is found."""

import orjson
import pytest

from core.journal.events import Relisted
from core.journal.reading import newest
from core.models import ClusterObject
from core.simulator.faults import act
from tests.support.kubernetes.controllers.stage import deployment
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def found(world: World) -> list[int]:
    """How many objects each re-list found changed, of the control plane's."""
    return [entry.event.found for entry in reversed(newest(world.cluster.pk, [Relisted], 20))]


def scale_behind_everybody(world: World, replicas: int) -> None:
    """As a hand in the database would: no revision, no event."""
    row = ClusterObject.objects.get(cluster=world.cluster, resource="deployments.apps", name="web")
    value = orjson.loads(row.value)
    value["spec"]["replicas"] = replicas
    ClusterObject.objects.filter(pk=row.pk).update(value=orjson.dumps(value).decode())


def test_a_list_finds_what_no_watch_told_of() -> None:
    world = World(workers=2)
    world.create("deployments.apps", deployment(replicas=1))
    world.run(300)
    scale_behind_everybody(world, 3)
    world.run(290)
    assert len(world.all("pods")) == 1
    world.run(20)
    assert len(world.all("pods")) == 3
    world.run(600)
    assert found(world) == [1, 0]
    assert world.get("deployments.apps", "default", "web")["status"]["readyReplicas"] == 3


def test_who_cannot_reach_the_api_server_lists_the_next_time() -> None:
    world = World(workers=1)
    world.run(590)
    act(world.cluster, "kill", "apiserver", now=world.clock.now)
    world.run(20)
    act(world.cluster, "restart", "apiserver", now=world.clock.now)
    world.run(10)
    assert found(world) == []
    world.run(600)
    assert found(world) == [0]
