"""Clusters for the tests of an open node. Their nodes take time to pull images and to start containers."""

from typing import Any

from tests.support.builders import make_pod
from tests.support.web.dashboard.scenes.clusters import after, deploy
from tests.support.world import World, played_once

PART = "node/worker-1"


def on_node(world: World, name: str, **spec: Any) -> None:
    """Create a Pod on the open node."""
    pod = make_pod(name)
    pod.spec.update(nodeName="worker-1", **spec)
    world.create("pods", pod.obj())


@played_once
def web() -> World:
    """Each of the three nodes runs one Pod of `web`."""
    world = World(profile="classroom")
    deploy(world, "web", 3)
    return after(world, 12)


def pulling() -> World:
    """The open node is in the middle of the first layer that httpd does not share with nginx."""
    world = web()
    on_node(world, "hello", containers=[{"name": "httpd", "image": "httpd:2.4"}])
    return after(world, 1.2)
