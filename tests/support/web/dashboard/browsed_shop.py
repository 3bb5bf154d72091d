"""A small shop with each kind of entry point, for the tests of the Browser pane."""

from pathlib import Path

from tests.support.world import World, played_once

MANIFEST = Path(__file__).with_suffix(".yaml")


@played_once
def running_shop() -> World:
    world = World(members=1, workers=2)
    world.apply(MANIFEST)
    world.run(30)
    return world
