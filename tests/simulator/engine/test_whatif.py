"""The scheduler asked again: on the same objects it decides the same, and changed ones tell what would have been."""

import pytest

from core.journal.events import Decided
from core.journal.reading import newest
from core.kubernetes.apiserver.store.retained import RetainedObjects
from core.simulator.engine.analysis.whatif import decide_again
from tests.support.builders import make_pod
from tests.support.web.dashboard.demo import working_world
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def test_on_the_same_objects_it_decides_the_same() -> None:
    world = working_world(newborn=True)
    entries = newest(world.cluster.pk, [Decided], 20)[::-1]
    assert {bool(entry.event.winner) for entry in entries} == {True, False}
    for number, entry in enumerate(entries):
        decision = entry.event
        then = RetainedObjects(world.host.server.cache, decision.heard)
        before = [one.event for one in entries[:number] if one.event.heard == decision.heard]
        again = decide_again(then, decision, world.now, before)
        assert again is not None
        assert (again.winner, again.scores, again.nodes) == (decision.winner, decision.scores, decision.nodes)


def test_a_pod_that_has_its_node_already_is_not_tried() -> None:
    world = working_world()
    (entry,) = newest(world.cluster.pk, [Decided], 1)
    assert decide_again(world.host.server.cache, entry.event, world.now) is None


def test_to_ask_changes_nothing() -> None:
    world = World(workers=2)
    world.create("pods", make_pod("giant").asks(cpu="64").obj())
    world.run(2)
    (entry,) = newest(world.cluster.pk, [Decided], 1)
    revision = world.host.server.cache.revision
    again = decide_again(world.host.server.cache, entry.event, world.now)
    assert again is not None
    assert again.message == entry.event.message
    world.host.server.cache.catch_up()
    assert world.host.server.cache.revision == revision
