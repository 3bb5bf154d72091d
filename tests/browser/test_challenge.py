"""The challenge in `play/`, where a second worker runs the copy."""

import re

import pytest
from playwright.sync_api import expect

from tests.support.browser.tab import START_MS, host, tab
from tests.support.site.play import play_folder
from tests.support.web.dashboard.fixtures import browser

__all__ = ["browser", "host", "play_folder", "tab"]
pytestmark = [pytest.mark.system, pytest.mark.soak]


def test_a_visitor_plays_the_challenge_to_its_end_and_starts_another(tab):
    frame = tab.frame
    form, clock = frame.locator("#challenge-form"), frame.locator("#challenge-clock strong")
    tab.page.goto("#/challenge/")
    frame.get_by_role("button", name="Open the challenge").click()
    frame.get_by_role("button", name="Start the clock").click()
    expect(frame.locator("#challenge-news")).to_contain_text("scaled", timeout=START_MS)

    frame.get_by_role("button", name="Pause", exact=True).click()
    frame.locator('[data-by-hand-tab="replicaset"]').click()
    frame.locator('#by-hand-body [data-action^="create-pod"]').first.hover()
    expect(frame.locator("#by-hand-line")).to_contain_text("POST", timeout=START_MS)
    frame.locator('#by-hand-body [data-action^="create-pod"]').first.click()
    expect(frame.locator("#by-hand-line")).to_contain_text("You created", timeout=START_MS)

    frame.locator('[data-clock="speed"][data-speed="10"]').dispatch_event("click")
    frame.get_by_role("button", name="Resume", exact=True).click()
    expect(form).to_have_attribute("data-phase", "finished", timeout=2 * START_MS)
    expect(form).to_contain_text("Kubernetes lost fewer requests")
    expect(frame.locator("#challenge-kubernetes")).to_have_text(re.compile(r"^\s*[1-9]\d+ in"))

    frame.get_by_role("button", name="Play with a new seed").click()
    expect(clock).to_have_text("3:00", timeout=START_MS)
