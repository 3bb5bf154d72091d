"""Starts and ends Pod faults that have an owner."""

from core.lib.impairments import Settings
from core.simulator.faults import pods

OWNER = "Chaos/default/one"


def start(world, kind, names, amount=0.0, owner=OWNER, **settings):
    faults = [pods.PodFault(kind, f"default/{name}", amount, Settings(**settings)) for name in names.split()]
    return pods.start(world.cluster, owner, faults, now=world.clock.now)


def end(world, owner=OWNER):
    return pods.end(world.cluster, owner, now=world.clock.now)
