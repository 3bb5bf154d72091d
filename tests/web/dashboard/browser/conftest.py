"""A small shop in virtual time, whose Browser pane loads pages inline."""

import pytest

from core.web.dashboard.browser import transport
from tests.support.web.dashboard.browsed_shop import running_shop
from tests.support.world import World


@pytest.fixture
def shop(monkeypatch: pytest.MonkeyPatch) -> World:
    world = running_shop()
    world.run(1)
    monkeypatch.setattr(transport, "through_worker", lambda _, seconds, target: transport.inline(world.host, target))
    return world
