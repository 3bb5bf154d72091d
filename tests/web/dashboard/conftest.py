"""Servers and broadcasts are kept per process; each test starts without."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.machine import Machine, eventually
from tests.support.web.dashboard.fixtures import browser, fresh_process
from tests.support.web.dashboard.staging import stage, watched_page

__all__ = ["browser", "fresh_process"]  # fixtures


@pytest.fixture(scope="module")
def started_demo(machine: Machine) -> Machine:
    """The demo's web Pods are ready, so a test sees the same cluster whether or not it is the first of its file."""
    demo = machine.cluster("demo")
    eventually(lambda: len(demo.ready_pods()) == 4, every=0.5)
    return machine


@pytest.fixture
def page(machine: Machine, started_demo: Machine, browser: Browser) -> Iterator[Page]:
    with stage(machine, browser) as (page, problems):
        yield page
        assert not problems, f"{problems}\n{machine.log()[-4000:]}"


@pytest.fixture
def blank_page(machine: Machine, browser: Browser) -> Iterator[Page]:
    """For a test that starts elsewhere than on the demo's dashboard."""
    with watched_page(browser) as (page, problems):
        yield page
        assert not problems, f"{problems}\n{machine.log()[-4000:]}"


@pytest.fixture(scope="module")
def shared_stage(started_demo: Machine, browser: Browser) -> Iterator[tuple[Page, list[str]]]:
    with stage(started_demo, browser) as opened:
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
