"""What a visitor downloads, and when."""

import json

import pytest
from playwright.sync_api import expect

from tests.support.browser.tab import LAB, START_MS, host, tab
from tests.support.site.play import deferred_part_of, play_folder
from tests.support.web.dashboard.fixtures import browser

__all__ = ["browser", "host", "play_folder", "tab"]
pytestmark = pytest.mark.system

FIRST_STEP = "From Docker to Kubernetes"
FETCH_MANUAL = "fetch('app/manual/').then((response) => (window.manualStatus = response.status)) && null"


@pytest.fixture
def deferred(host) -> list[str]:
    return [part["name"] for part in json.loads((host.folder / "manifest.json").read_bytes())["deferred"]]


@pytest.mark.soak
def test_a_lab_starts_with_few_requests_and_stores_the_deferred_parts_afterward(tab, host, deferred):
    requests, reads = [], []
    tab.page.on("request", lambda request: request.frame != tab.page.main_frame and requests.append(request.url))
    tab.page.on("console", lambda message: "deferred part" in message.text and reads.append(message.text))
    tab.page.goto(LAB)
    tab.expect_step(FIRST_STEP)
    tab.frame.locator("#shell .xterm").wait_for()
    assert len(requests) <= 40, requests
    assert [text for text in reads if not text.endswith(".pyc")] == []

    tab.wait_for_deferred_parts()
    host.statuses = dict.fromkeys(deferred)
    tab.page.evaluate(FETCH_MANUAL)
    tab.page.wait_for_function("window.manualStatus === 200")
    assert [text for text in reads if text.endswith(".md")]


def test_a_deferred_part_is_verified(tab, host):
    part = deferred_part_of(host.folder, "README.md")
    host.replaced[part] = (host.folder / part).read_bytes()[:-1]
    tab.page.goto("#/manual/")
    expect(tab.page.locator("pre:visible")).to_contain_text(f"{part}: wrong checksum", timeout=START_MS)

    host.statuses[part] = None
    tab.press("Try again")
    tab.expect_message("Check your connection")
