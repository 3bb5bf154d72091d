"""Runs images in a copy of a cluster to find the descriptions that they get."""

from core.simulator.engine.lifecycle import checkpoint
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World


def run_images(cluster, *names):
    """Start a Pod of each image in a copy of the cluster, and return the copy and each container's description."""
    world = World.as_it_was(checkpoint.take(cluster), "copy")
    world.run(20)
    for name in names:
        spec = {"containers": [{"name": name, "image": f"acme/{name}:1"}]}
        world.create("pods", {"metadata": {"name": name, "namespace": "default"}, "spec": spec})
    world.run(30)
    return world, {each.name: each.config.image_description for each in moment_of(world).disk("worker-1").containers}
