"""What the tests of the cloud's machines share."""

from core.lib.kube.taints import taints_of
from core.simulator.faults import act


def do(world, verb, target):
    """A fault, at the world's time."""
    return act(world.cluster, verb, target, now=world.clock.now).message


def keys(node):
    """Those of its taints."""
    return {taint["key"] for taint in taints_of(node)}
