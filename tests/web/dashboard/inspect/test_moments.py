"""The panel of the kept moments: which there are by themselves, and where a reset leads."""

import pytest

from core.models import Cluster
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.injection import dispatch
from core.web.dashboard.inspect.checkpoints.panel import checkpoints as checkpoints_panel
from core.web.dashboard.inspect.panel import Panel
from tests.support.kubernetes.apiserver.objects import config_map
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def kept_world() -> World:
    """One whose driver keeps moments, as that of a running system does."""
    world = World(workers=1)
    checkpoints.follow(world.host.agenda, world.host.server.cache, world.host.now)
    return world


def panel(world: World) -> Panel:
    """People's clock stands where the world's does."""
    Cluster.objects.filter(pk=world.cluster.pk).update(paused=True, clock_base=world.now)
    world.cluster.refresh_from_db()
    return checkpoints_panel(moment_of(world), "")


def test_moments_are_kept_by_themselves() -> None:
    world = kept_world()
    first = panel(world).why.text
    assert first.endswith("Nothing yet. The first checkpoint is saved when the cluster has finished starting.")
    world.run(60)
    assert [kept.why for kept in panel(world).rows["kept"]] == ["initial state"]
    dispatch.do(world.cluster, "kill", "scheduler")
    world.create("configmaps", config_map("a"))
    world.run(1800)  # in the last two thirds nobody does anything
    forks.go_back(world.cluster)
    found = panel(world)
    assert [kept.why for kept in found.rows["kept"]] == [
        "before a reset",
        "periodic checkpoint",
        "before scheduler was killed",
        "initial state",
    ]
    assert found.notes[0].startswith(
        "Checkpoints are saved automatically: before each fault, before each restore, and every ten minutes "
        "while you use the cluster."
    )


def test_reset_leads_to_the_first_and_what_is_left_behind_is_kept() -> None:
    world = kept_world()
    world.run(60)
    found = panel(world)
    first = found.rows["kept"][-1]
    assert f"Any checkpoint below. Reset restores the first one, from {first.at}." in found.why.text
    world.create("configmaps", config_map("late"))
    assert forks.go_back(world.cluster).pk == first.id
    forks.go_back(world.cluster, panel(world).rows["kept"][0].id)
    assert world.cluster.objects_now.filter(resource="configmaps", name="late").exists()
