"""In the demo, requests are visible, and you can open a shell and find the file that you wrote in it."""

import re

import pytest
from playwright.sync_api import Page, expect

from tests.support.axe import violations
from tests.support.machine import Machine

PATIENCE = 60_000  # milliseconds


@pytest.mark.soak
def test_traffic_shell_and_files(page: Page, machine: Machine) -> None:
    plots = page.locator("#plots")
    expect(plots).to_contain_text(re.compile(r"last minute\s*success \d+ %"), timeout=PATIENCE)
    expect(page.locator("#picture [data-flow] .mark-dots")).to_have_count(4)

    page.locator('#picture .pod.ok[data-inspect^="pod/default/web"]').first.click()
    page.get_by_role("button", name="Shell", exact=True).press("Enter")
    terminal = page.locator("#shell .screen")
    expect(terminal.locator(".xterm-rows")).to_contain_text("#", timeout=PATIENCE)
    page.keyboard.type("x='<b>kept'\n")
    page.get_by_role("button", name="Files", exact=True).press("Enter")
    expect(page.locator("#inspector .files")).to_contain_text("etc/")
    terminal.click()
    page.keyboard.type("echo $x > /note\n")  # the same shell, although the panel has changed
    row = page.locator("#inspector .files tr", has_text="note")
    expect(row).to_contain_text("writable layer")
    page.keyboard.press("Escape")
    expect(page.locator("#shell [data-leave]")).to_be_focused()
    assert violations(page) == []
    row.get_by_role("button").press("Enter")
    expect(page.locator("#inspector pre")).to_have_text("<b>kept")
    page.locator("#shell [data-leave]").press("Enter")

    machine.cluster("demo").fault("kill", "node/worker-1")
    machine.control("POST", "/demo/faults", verb="load", target="service/default/web", peer="100")
    expect(plots).to_contain_text(re.compile(r"\d+ of \d+ failed in|\d failed so far"), timeout=PATIENCE)
    plots.get_by_role("button").first.press("Enter")
    expect(page.locator("#inspector")).to_contain_text("timed out")
    assert violations(page) == []
