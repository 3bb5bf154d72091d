"""The test of a cause undoes a change on a copy."""

import pytest

from core.analysis.incidents.fixes.verification import Outcome
from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.undo import try_undo
from core.lib.kube.edits import reverted
from core.models import Fault, JournalEntry
from core.simulator.engine.lifecycle import checkpoint
from tests.support.linux.kernel.load.shop import change, fault, set_env, shop
from tests.support.soak import in_soak
from tests.support.traffic import failures
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def bad_release(world: World) -> None:
    change(world, "payments", image="cluster-viz.dev/shop/payments:1.1")
    set_env(world, "payments", COLOR="blue")
    world.run(30)


def short_spike(world: World) -> None:
    fault(world, "load", "service/default/cart", "900/6s,0")
    world.run(5)


@pytest.mark.parametrize(
    ("failure", "outcome"),
    [
        in_soak(bad_release, Outcome.ENDS),
        in_soak(failures.deleted_service, Outcome.ENDS),
        in_soak(failures.blocked, Outcome.ENDS),
        (failures.failing_dns, Outcome.ENDS),
        (short_spike, Outcome.ENDS_ANYWAY),
        in_soak(failures.retry_storm, Outcome.CONTINUES),
    ],
)
def test_the_copy_shows_whether_the_undo_helps(failure, outcome):
    failure(world := shop())
    [incident] = incidents(view_of(world))
    state = checkpoint.take(world.cluster, without=frozenset({JournalEntry}), past=0, now=world.now)
    assert try_undo(state, incident.cause, {problem.subject for problem in incident.problems}).outcome == outcome
    assert incidents(view_of(world)) == [incident]


@pytest.mark.soak
def test_undoing_a_change_of_load_restores_the_earlier_load():
    world = shop()
    for rate in ("5", "900"):
        fault(world, "load", "service/default/cart", rate)
        world.run(10)
    [incident] = incidents(view_of(world))
    state = checkpoint.take(world.cluster, without=frozenset({JournalEntry}), past=0, now=world.now)
    try_undo(state, incident.cause, ())
    assert [each.peer for each in Fault.objects.filter(cluster__name="undone", healed=None)] == ["5"]


def test_an_undo_keeps_later_changes():
    bad, later = {"name": "A", "value": "1"}, {"name": "B", "value": "2"}
    current = {"image": "new", "env": [later, bad], "port": 80}
    assert reverted({"image": "old"}, {"image": "new", "env": [bad]}, current) == {
        "image": "old",
        "env": [later],
        "port": 80,
    }
