"""A small shop in virtual time, whose Browser pane loads pages inline."""

from pathlib import Path

import pytest

from core.web.dashboard.browser import transport
from tests.support.world import World, played_once


@played_once
def running_shop() -> World:
    world = World(members=1, workers=2)
    world.apply(Path(__file__).with_name("shop.yaml"))
    world.run(30)
    return world


@pytest.fixture
def shop(monkeypatch: pytest.MonkeyPatch) -> World:
    world = running_shop()
    world.run(1)
    monkeypatch.setattr(transport, "through_worker", lambda _, seconds, target: transport.inline(world.host, target))
    return world
