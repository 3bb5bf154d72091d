"""Fixtures that start a browser, and clear the caches of the web process."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser

from core.simulator.engine.lifecycle import servers
from core.web.dashboard.feed import broadcast
from tests.support.chromium import chromium


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    """Its pages close after the last test of a file. Each page of `new_page` remembers nothing of another."""
    with chromium() as started:
        yield started


@pytest.fixture(autouse=True)
def fresh_process() -> Iterator[None]:
    servers._servers.clear()
    broadcast.broadcasts.clear()
    yield
    servers._servers.clear()
    broadcast.broadcasts.clear()
