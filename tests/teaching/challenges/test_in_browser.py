"""The challenge in a browser, on a running instance."""

import re

import pytest
from playwright.sync_api import Browser, Locator, expect

from tests.support.axe import violations
from tests.support.machine import Machine
from tests.support.web.dashboard.fixtures import browser
from tests.support.web.dashboard.role_card import perform

__all__ = ["browser"]
pytestmark = pytest.mark.system

LAPTOP = {"width": 1366, "height": 650}
PATIENCE = 90_000  # milliseconds
CLICK_TWICE = "(button) => { button.click(); setTimeout(() => button.click(), 200); }"
IS_ON_TOP = """(element) => {
  const { x, y, width, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}"""


def scrolls(element: Locator) -> bool:
    return element.evaluate("(element) => element.scrollHeight > element.clientHeight")


def test_a_game_pauses_on_a_reload_and_stops_at_its_end(empty_machine: Machine, browser: Browser) -> None:
    origin = f"http://127.0.0.1:{empty_machine.port}"
    with browser.new_context(base_url=origin, viewport=LAPTOP) as context:
        page = context.new_page()
        form, clock = page.locator("#challenge-form"), page.locator("#challenge-clock strong")
        page.goto("/challenge/?seed=3")
        page.get_by_role("button", name="Open the challenge").click(timeout=PATIENCE)
        expect(page.locator("#by-hand .by-hand")).to_be_visible(timeout=PATIENCE)
        expect(page.locator("#programme")).to_be_hidden()
        assert not violations(page)
        name = page.url.split("/")[4]

        page.get_by_label("Scheduler Give").uncheck()
        page.get_by_role("button", name="Start the clock").click()
        expect(page.locator("#challenge-news")).to_contain_text("crashed", timeout=PATIENCE)
        page.reload()
        expect(form).to_have_attribute("data-phase", "paused", timeout=PATIENCE)
        (pod,) = re.findall(r"web-\S+", page.locator("#challenge-news").inner_text())
        assert "You sent" in perform(page, f"remove-endpoint default/web default/{pod}")
        page.wait_for_timeout(2000)  # long enough for the write to be drawn instead
        expect(page.locator("#by-hand .by-hand")).to_be_visible()

        empty_machine.control("POST", f"/{name}/clock/speed", speed=30)
        page.locator("#challenge-pause").click()
        expect(form).to_have_attribute("data-phase", "finished", timeout=PATIENCE)
        expect(clock).to_have_text("0:00")
        expect(page.get_by_role("heading", name="Kubernetes lost fewer requests")).to_be_focused()
        expect(form).to_contain_text("for a while: Scheduler.")
        assert not violations(page)
        assert not scrolls(page.locator("#challenge-result"))

        page.get_by_role("button", name="Play again").click()
        expect(page.get_by_text("Preparing the cluster")).to_be_visible()
        expect(clock).to_have_text("3:00", timeout=PATIENCE)
        expect(page.locator("#by-hand-line")).not_to_contain_text("You sent", use_inner_text=True)
        empty_machine.control("POST", f"/{name}/clock/speed", speed=60)
        page.get_by_role("button", name="Start the clock").click()
        expect(form).to_have_attribute("data-phase", "finished", timeout=PATIENCE)

        page.get_by_role("button", name="Hand it all back and explore").click()
        expect(page.locator("#challenge")).to_have_count(0, timeout=PATIENCE)
        status = empty_machine.cluster(name).status()
        assert (status.get("manual_roles"), status["clock"]["paused"]) == (None, False)
    empty_machine.delete_clusters()


@pytest.mark.soak
def test_a_game_waits_for_its_player_after_a_restart(browser: Browser) -> None:
    with Machine("--no-demo") as own, browser.new_context(viewport=LAPTOP) as context:
        page = context.new_page()
        form = page.locator("#challenge-form")
        page.goto(f"http://127.0.0.1:{own.port}/challenge/?seed=3")
        page.get_by_role("button", name="Open the challenge").click(timeout=PATIENCE)
        page.get_by_role("button", name="Start the clock").click(timeout=PATIENCE)
        expect(page.locator("#challenge-news")).to_contain_text("crashed", timeout=PATIENCE)

        own.stop()
        expect(page.locator(".veil.lost")).to_be_visible(timeout=PATIENCE)
        assert page.locator(".veil.lost").evaluate(IS_ON_TOP)
        own.start()
        expect(form).to_have_attribute("data-phase", "paused", timeout=PATIENCE)
        expect(page.locator("[data-by-hand-tab]")).to_have_count(4)

        own.control("POST", "/be-the-control-plane/clock/speed", speed=30)
        page.get_by_role("button", name="Resume", exact=True).click()
        expect(form).to_have_attribute("data-phase", "finished", timeout=PATIENCE)
        expect(form).to_contain_text("Kubernetes lost fewer requests")


def test_a_second_click_opens_no_second_game(empty_machine: Machine, browser: Browser) -> None:
    before = len(empty_machine.control("GET")["clusters"])
    with browser.new_page() as page:
        page.goto(f"http://127.0.0.1:{empty_machine.port}/challenge/")
        page.get_by_role("button", name="Open the challenge").evaluate(CLICK_TWICE)
        expect(page.locator("body")).to_have_attribute("data-link", "live", timeout=PATIENCE)
    assert len(empty_machine.control("GET")["clusters"]) == before + 1


def test_a_reset_from_the_menu_on_a_phone_offers_another_game(
    empty_machine: Machine,
    browser: Browser,
) -> None:
    with browser.new_context(viewport={"width": 390, "height": 700}, has_touch=True) as context:
        page = context.new_page()
        page.goto(f"http://127.0.0.1:{empty_machine.port}/challenge/")
        page.get_by_role("button", name="Open the challenge").tap(timeout=PATIENCE)
        expect(page.locator("body")).to_have_attribute("data-link", "live", timeout=PATIENCE)
        page.locator("#menu > summary").tap()
        assert page.locator("#reset").evaluate(IS_ON_TOP)
        page.locator("#reset").tap()
        expect(page.locator("#challenge-lost")).to_contain_text("reset", timeout=PATIENCE)
        page.get_by_role("button", name="Play again").tap()
        expect(page.locator("#challenge-start")).to_be_visible(timeout=PATIENCE)
