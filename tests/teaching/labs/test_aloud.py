"""axe-core finds nothing in the kinds of step that no built-in lab has. `test_geometry.py` checks the others."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Page, expect

from tests.support.hostile.packs import packed
from tests.support.machine import Machine
from tests.support.teaching.labs.custom_lab import CARD, SVG

WRITTEN = "---\nkind: write\ntitle: Explain\nask: Why?\nsetup: '> run 1s'\n---\n![A drawing](a.svg)\n"


@pytest.mark.soak
def test_axe_finds_nothing_in_a_drill(empty_machine: Machine, browser: Browser) -> None:
    empty_machine.manage("drill", "start", "service-unreachable", "--seed", "1")
    page = browser.new_page(viewport={"width": 1280, "height": 800}, reduced_motion="reduce")
    page.goto(f"http://127.0.0.1:{empty_machine.port}/clusters/service-unreachable/lab/")
    page.get_by_text("I cannot repair it").click()
    page.get_by_role("button", name="Continue to the diagnosis").click()
    page.get_by_role("button", name="Check my repair").click()
    expect(page.locator("#verdict .wrong")).to_be_in_viewport()
    expect(page.get_by_role("button", name="Submit diagnosis")).to_be_visible()  # the form stays open through updates
    assert not Axe().run(page, "#lab").response["violations"]
    page.get_by_text("Give up").click()
    page.get_by_role("button", name="Open the debrief").click()
    for part in ("The shortest way to the cause", "How to prevent it", "History"):
        page.locator(".debrief-parts").get_by_text(part, exact=True).click()
    assert not Axe().run(page, "#lab").response["violations"]
    page.close()


def test_a_failed_task_shows_its_feedback_and_what_to_review(empty_machine: Machine, browser: Browser) -> None:
    empty_machine.manage("drill", "start", "save-container-logs", "--seed", "1")
    with browser.new_page(viewport={"width": 1366, "height": 650}, reduced_motion="reduce") as page:
        page.goto(f"http://127.0.0.1:{empty_machine.port}/clusters/save-container-logs/lab/")
        expect(page.get_by_role("button", name="Check my work")).to_be_in_viewport(ratio=1)
        page.get_by_role("button", name="Check my work").dispatch_event("click")  # `click` could scroll
        expect(page.locator("#goals > .wrong")).to_have_count(3, timeout=60_000)
        expect(page.get_by_text("What to review")).to_be_in_viewport()
        expect(page.locator("#repair h4")).to_be_in_viewport(ratio=0.9)


def check(page: Page) -> None:
    found = Axe().run(page)
    assert found.violations_count == 0, f"{page.url}: {found.response['violations']}"


@pytest.mark.soak
def test_axe_finds_nothing_in_a_resilience_step(empty_machine: Machine, browser: Browser) -> None:
    page = browser.new_page(viewport={"width": 1280, "height": 800}, reduced_motion="reduce")
    page.goto(f"http://127.0.0.1:{empty_machine.port}/drills/")
    page.locator("#lab-your-own-application button.button").click()
    page.locator("#lab-on").click()
    expect(page.locator("#experiment")).to_contain_text("Outage limit")
    assert not Axe().run(page, "#lab").response["violations"]
    page.close()


@pytest.mark.soak
def test_axe_finds_nothing_in_a_written_answer(empty_machine: Machine, browser: Browser) -> None:
    page = browser.new_page(viewport={"width": 1280, "height": 800}, reduced_motion="reduce")
    home = f"http://127.0.0.1:{empty_machine.port}"
    content = packed({"lab.yaml": CARD, "lesson.md": WRITTEN, "a.svg": SVG}).read()
    page.goto(f"{home}/own-labs/")
    page.set_input_files("[name=labs]", {"name": "written.zip", "mimeType": "application/zip", "buffer": content})
    page.get_by_role("button", name="Upload labs").click()
    try:
        page.get_by_role("button", name="Start: Mine").click(timeout=60_000)
        expect(page.get_by_label("Why?", exact=True)).to_be_visible()
        check(page)
    finally:
        page.goto(f"{home}/own-labs/")
        page.locator("summary", has_text="Delete: Mine").click()
        page.get_by_role("button", name="Remove").click()
        page.close()
