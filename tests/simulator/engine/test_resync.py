"""On a cluster without faults, a resync has nothing to do. `tests/support/simulator/engine/resync.py` checks that."""

from contextlib import suppress
from random import Random

import pytest

from core.kubernetes.client import Reconciler, again
from core.kubernetes.controllers.workloads import daemonset
from core.lib.kube.errors import ApiError
from core.lib.kube.requests import ADMIN
from core.simulator.engine.components import CONTROL_LOOPS
from core.simulator.engine.loop.maintenance import RELIST_EVERY
from core.simulator.faults import act
from tests.support.kubernetes.controllers.changes import User
from tests.support.kubernetes.controllers.stage import template
from tests.support.kubernetes.controllers.workloads.builders import daemon_set
from tests.support.simulator.engine.resync import take_missing_wake_ups
from tests.support.soak import cases
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def force_resync(world: World) -> list[str]:
    world.host.relist()
    world.run(1)
    return list(map(str, take_missing_wake_ups()))


@pytest.mark.parametrize("seed", cases(2, 200))
def test_no_change_waits_for_a_resync(seed: int) -> None:
    draw = Random(seed)
    world = World(workers=2, profile=draw.choice(("instant", "classroom")))
    user = User(world, draw)
    user.recreate_missing()
    world.run(30)
    for change in draw.sample(user.changes(), k=len(user.changes())):
        with suppress(ApiError):
            change()
        world.run(draw.choice((2, 15, 30)))
        assert force_resync(world) == [], f"after {change.__name__}"


def test_a_daemon_set_without_its_timer_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    world = World(workers=1)
    strategy = {"rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}}
    world.create("daemonsets.apps", daemon_set(minReadySeconds=10, updateStrategy=strategy))
    world.run(20)
    (old,) = world.all("pods", "default")
    monkeypatch.setattr(daemonset, "next_available_in", lambda *_: 0.0)
    world.patch("daemonsets.apps", "default", "agent", {"spec": {"template": template("nginx:1.28")}})
    world.run(RELIST_EVERY)
    assert list(map(str, take_missing_wake_ups())) == [
        "controller-manager/daemonset needed a resync to reconcile 'default/agent', "
        f"and then sent: delete pods default/{old['metadata']['name']}"
    ]


class Labeler(Reconciler):
    """Copies `value`, which it cannot watch, to a label of the namespace `default`."""

    name = "labeler"
    user = ADMIN
    value = "first"
    period = 0.0

    def start(self) -> None:
        self.watch("namespaces")

    async def reconcile(self, key: str):
        if key != "default":
            return None
        await self.client.patch("namespaces", "", key, {"metadata": {"labels": {"value": self.value}}})
        return again(self.period) if self.period else None


@pytest.fixture
def world(monkeypatch: pytest.MonkeyPatch) -> World:
    monkeypatch.setitem(CONTROL_LOOPS, "controller-manager", (Labeler,))
    return World(workers=0)


def labeler_of(world: World) -> Labeler:
    return next(loop for loop in world.host.units.loops.values() if isinstance(loop, Labeler))


@pytest.mark.parametrize(("period", "is_reported"), [(0, True), (15, False), (300, True)])
def test_only_a_near_timer_owns_the_work(world: World, period: float, is_reported: bool) -> None:
    labeler = labeler_of(world)
    labeler.period = period
    world.run(1)
    labeler.value = "second"
    assert bool(force_resync(world)) is is_reported
    assert world.get("namespaces", "", "default")["metadata"]["labels"]["value"] == "second"


@pytest.mark.parametrize("value", ["first", "not a valid label"])
def test_a_write_that_changes_nothing_is_not_reported(world: World, value: str) -> None:
    world.run(1)
    labeler_of(world).value = value
    assert force_resync(world) == []


def test_a_key_in_backoff_is_not_reported(world: World) -> None:
    labeler_of(world).value = "not a valid label"
    world.run(170)  # the next retry is 158 seconds away
    labeler_of(world).value = "second"
    assert force_resync(world) == []


@pytest.mark.parametrize("comes_first", [True, False])
def test_work_for_an_event_is_not_reported(world: World, comes_first: bool) -> None:
    world.run(1)
    labeler_of(world).value = "second"
    if not comes_first:
        world.host.relist()
    world.patch("namespaces", "", "default", {"metadata": {"labels": {"team": "a"}}})
    assert force_resync(world) == []


def test_a_cluster_that_has_had_a_fault_is_exempt(world: World) -> None:
    act(world.cluster, "kill", "scheduler", now=world.clock.now)
    act(world.cluster, "restart", "scheduler", now=world.clock.now)
    world.run(1)
    labeler_of(world).value = "second"
    assert force_resync(world) == []
