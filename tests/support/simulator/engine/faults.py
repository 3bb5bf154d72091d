"""Injects a fault that a line of text describes."""

from core.simulator.faults import act
from tests.support.world import World


def fault(world: World, line: str) -> None:
    verb, target, *rest = line.split()
    act(world.cluster, verb, target, " ".join(rest), now=world.clock.now)
    world.run()
