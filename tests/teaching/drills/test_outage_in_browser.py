"""On a small laptop, an outage opens with its failures, and each link of its debrief has its diagram."""

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Page, expect

from tests.support.machine import Machine
from tests.support.manual_pictures.teaching import run_command
from tests.support.web.dashboard.scenes.activities import SMALL_LAPTOP

NAME = "sessions-no-longer-start"
TIMEOUT = 60_000  # milliseconds


def start_drill(page: Page, machine: Machine, name: str) -> None:
    """Use the drill's start page: `manage.py drill start` would start a job server of its own."""
    page.goto(f"http://127.0.0.1:{machine.port}/drills/{name}/?seed=1")
    page.locator(".drill-card button.first").click(timeout=TIMEOUT)
    page.wait_for_url(f"**/clusters/{name}/lab/", timeout=TIMEOUT)


@pytest.mark.soak
def test_failures_are_in_sight_and_the_chain_shows_the_leaked_pods(empty_machine: Machine, browser: Browser) -> None:
    with browser.new_page(viewport={"width": 1366, "height": 650}, reduced_motion="reduce") as page:
        start_drill(page, empty_machine, NAME)
        expect(page.locator("#users strong")).to_contain_text("100 % fail", timeout=TIMEOUT)
        for part in ("#users strong", "#users .failed", "#ticket", "#shell"):
            expect(page.locator(part).first).to_be_in_viewport()
        assert not Axe().run(page, "#users").response["violations"]

        page.get_by_text("Give up").click()
        page.get_by_role("button", name="Open the debrief").click()
        links, rings = page.locator(".outage-chain button"), page.locator("#highlights .highlight")
        expect(links.first).to_have_attribute("aria-current", "true", timeout=TIMEOUT)
        expect(rings).to_have_count(1)
        expect(page.locator("#worked-repair pre")).to_be_in_viewport()

        links.nth(2).click()
        page.keyboard.press("ArrowDown")
        expect(page.locator("#link-text")).to_contain_text("an abandoned Pod")
        expect(rings).to_have_count(5)
        for part in ("#lab", "#link-caption"):
            assert not Axe().run(page, part).response["violations"]

        page.get_by_role("button", name="Back to the present").click()
        expect(page.locator("#link-caption")).to_be_hidden()
        expect(page.locator("#application-graph")).to_contain_text("launcher", timeout=TIMEOUT)

        links.first.click()
        expect(page.locator("#link-caption")).to_be_visible()
        page.locator("#worked-repair").get_by_role("button", name="Run in terminal").click()
        expect(page.locator("#shell")).to_be_visible()
        expect(page.locator("#link-caption")).to_be_hidden()
    empty_machine.delete_clusters()


def test_the_bar_appears_when_users_start_after_the_opening(empty_machine: Machine, browser: Browser) -> None:
    with browser.new_page(viewport=SMALL_LAPTOP) as page:
        start_drill(page, empty_machine, "service-unreachable")
        run_command(page, "kubectl run late --image=nginx:1.27 --port=80 --expose", "pod/late created")
        expect(page.locator("#users")).to_be_hidden()
        run_command(page, "kubectl annotate service late cluster-viz.dev/users=10", "annotated")
        expect(page.locator("#users")).to_be_in_viewport(timeout=TIMEOUT)
        expect(page.locator("#users")).to_contain_text("Requests to late")
    empty_machine.delete_clusters()
