"""Servers and broadcasts are kept per process; each test starts without."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.machine import Machine
from tests.support.web.dashboard.fixtures import browser, fresh_process
from tests.support.web.dashboard.staging import stage

__all__ = ["browser", "fresh_process"]  # fixtures


@pytest.fixture
def page(machine: Machine, browser: Browser) -> Iterator[Page]:
    with stage(machine, browser) as (page, problems):
        yield page
        assert not problems, f"{problems}\n{machine.log()[-4000:]}"


@pytest.fixture(scope="module")
def shared_stage(machine: Machine, browser: Browser) -> Iterator[tuple[Page, list[str]]]:
    with stage(machine, browser) as opened:
        yield opened


@pytest.fixture
def open_page(machine: Machine, shared_stage: tuple[Page, list[str]]) -> Iterator[Page]:
    """The demo's dashboard with no panel open. It stays loaded between tests: loading costs more than most of them."""
    page, problems = shared_stage
    problems.clear()
    page.locator("#said").evaluate("(message) => message.replaceChildren()")
    if page.locator("#side[data-open=true]").count():
        page.locator("#inspector [data-close]").click()
    expect(page.locator("#inspector h2")).to_have_count(0)
    yield page
    assert not problems, f"{problems}\n{machine.log()[-4000:]}"
