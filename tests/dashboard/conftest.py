"""Servers and broadcasts are kept per process; each test starts without."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page

from core.dashboard.feed import broadcast
from core.engine import servers
from tests.chromium import chromium
from tests.dashboard.staging import stage
from tests.machine import Machine, eventually


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    """One for all tests of a file, for it starts slowly. Each page of `new_page` remembers nothing of another."""
    with chromium() as started:
        yield started


@pytest.fixture(autouse=True)
def fresh_process() -> Iterator[None]:
    servers._servers.clear()
    broadcast.broadcasts.clear()
    yield
    servers._servers.clear()
    broadcast.broadcasts.clear()


@pytest.fixture(scope="module")
def machine() -> Iterator[Machine]:
    with Machine() as started:
        eventually(lambda: "demo" in started.manage("cluster", "list"), 60)
        yield started


@pytest.fixture
def page(machine: Machine, browser: Browser) -> Iterator[Page]:
    with stage(machine, browser) as (page, problems):
        yield page
        assert not problems, f"{problems}\n{machine.log()[-4000:]}"
