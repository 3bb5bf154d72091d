"""Reads the advice of a cluster in virtual time."""

from core.analysis.by_hand.advice import advise
from core.analysis.by_hand.model import Advice
from core.lib.kube.manual_roles import ManualRole
from tests.support.analysis.gaps import inject
from tests.support.kubernetes.controllers.stage import replica_set, service
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World, played_once


@played_once
def web_world(*faults: str) -> World:
    """Inject faults into a cluster whose ReplicaSet `web` has one Pod on each of three nodes."""
    world = World()
    world.create("replicasets.apps", replica_set())
    world.create("services", service())
    world.run(5)
    inject(world, *faults)
    return world


def advice_now(world: World, role: ManualRole) -> Advice:
    world.cluster.reread()
    return advise(moment_of(world), role)


def actions_now(world: World, role: ManualRole) -> list[str]:
    return [str(each.action) for each in advice_now(world, role).suggestions if each.action]
