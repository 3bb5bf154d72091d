"""Continues a cluster after a lost worker, a fork, or an export and import."""

import io

from core.simulator.engine.history.clusterfile.consistency import examine
from core.simulator.engine.history.clusterfile.layout import Header
from core.simulator.engine.history.clusterfile.reading import read
from core.simulator.engine.history.clusterfile.writing import write
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.engine.loop.drive import Driver
from core.simulator.engine.loop.host import Host
from tests.support.world import World


def killed(world, number):
    """The worker also loses what it did after its last save."""
    world.host.tasks.kernel.run(world.now + 0.5)
    world.host = Host(world.cluster.pk, world.clock, f"worker-{number}")
    world.driver = Driver(world.host)
    return world


def forked(world, number):
    return World.as_it_was(checkpoint.take(world.cluster, now=world.now), f"fork-{number}")


def exported(world, number):
    _, imported = read(io.BytesIO(write(checkpoint.take(world.cluster, now=world.now), Header("test"))))
    examine(imported)
    return World.as_it_was(imported, f"import-{number}")
