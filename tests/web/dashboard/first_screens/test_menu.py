"""*Menu* is short at first, and *Reset* is in sight after a fault."""

import pytest
from playwright.sync_api import Page, expect

from tests.support.axe import violations
from tests.support.chromium import chromium
from tests.support.soak import in_soak
from tests.support.web.dashboard.geometry import VIEWPORTS
from tests.support.web.dashboard.menus import from_menu
from tests.support.web.dashboard.panes import CONTROLS
from tests.support.web.dashboard.recorded_site import responses_of
from tests.support.web.dashboard.scenes import clusters
from tests.support.web.dashboard.scenes.activities import SMALL_LAPTOP
from tests.support.web.dashboard.scenes.dashboard import dashboard_of

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]
ENTRIES_MAX = 15
WINDOWS = (SMALL_LAPTOP, {"width": 1024, "height": 650}, VIEWPORTS["phone"])


def entries(page: Page) -> list[str]:
    shown = page.locator("#menu .sheet").locator(CONTROLS).filter(visible=True)
    return [text.strip() for text in shown.all_text_contents()]


@pytest.mark.soak
def test_menu_shows_at_most_15_entries_and_the_rest_on_request():
    responses = responses_of(clusters.with_game_day(clusters.two_tiers()), "", "lab/")
    with chromium(level="") as browser:
        for path in ("", "lab/"):
            with dashboard_of(browser, responses, path) as dashboard:
                page, menu = dashboard.page, dashboard.page.locator("#menu > summary")
                for window in WINDOWS:
                    page.set_viewport_size(window)
                    dashboard.places()
                    menu.tap()
                    assert 10 <= len(entries(page)) <= ENTRIES_MAX, entries(page)
                    assert ("Be the control plane…" in entries(page)) == (path == "")
                    assert not [name for name in entries(page) if name.startswith("Save diagram")]
                    page.get_by_text("Save and share").press("Enter")
                    expect(page.get_by_text("Save diagram as PNG")).to_be_in_viewport(ratio=1)
                    assert violations(page, "#menu") == []
                    page.keyboard.press("Escape")
                expect(from_menu(page, "Application")).to_be_in_viewport(ratio=1)


@pytest.mark.parametrize("window", [pytest.param(SMALL_LAPTOP, id="laptop"), in_soak(VIEWPORTS["phone"], id="phone")])
def test_reset_appears_after_a_fault_and_asks_first(window):
    world = clusters.two_tiers()
    healthy = responses_of(world, "")
    failed = responses_of(clusters.after(world, 15, "kill node/worker-2"))
    resets = []
    with chromium(level="") as browser, dashboard_of(browser, healthy, viewport=window) as dashboard:
        page = dashboard.page
        page.route("**/do/reset", lambda route: resets.append(route))
        offer = page.locator("#outlook").get_by_role("button", name="Reset")
        expect(offer).to_be_hidden()
        diagram = page.locator("#stage").bounding_box()
        dashboard.show(failed)
        expect(offer).to_be_in_viewport(ratio=1)
        assert page.locator("#stage").bounding_box() == diagram

        offer.dblclick()
        page.keyboard.press("Escape")
        offer.press("Enter")
        page.keyboard.press("Enter")
        expect(offer).to_be_focused()
        assert resets == []
        offer.tap()
        assert violations(page, "#reset-dialog") == []
        with page.expect_request("**/do/reset"):
            page.get_by_role("dialog").get_by_role("button", name="Reset").tap()
        expect(page.get_by_role("dialog")).to_be_hidden()
        dashboard.show(healthy)
        expect(offer).to_be_hidden()
        expect(page.locator("#menu > summary")).to_be_focused()
        resets.pop().fulfill(status=204)


@pytest.mark.soak
def test_menu_closes_when_tab_leaves_it():
    responses = responses_of(clusters.two_tiers(), "")
    with chromium(level="") as browser, dashboard_of(browser, responses) as dashboard:
        page, sheet = dashboard.page, dashboard.page.locator("#menu .sheet")
        page.locator("#menu > summary").press("Enter")
        page.locator("#menu-help > summary").press("Tab")
        expect(sheet).to_be_visible()
        page.keyboard.press("Tab")
        expect(sheet).to_be_hidden()


@pytest.mark.soak
def test_an_incident_links_to_its_impact_report_beside_reset():
    world = clusters.after(clusters.two_tiers(), 15, "kill node/worker-2")
    responses = responses_of(world, "")
    with chromium(level="") as browser, dashboard_of(browser, responses) as dashboard:
        dashboard.show(responses)
        page = dashboard.page
        expect(page.locator("#offer-reset")).to_be_visible()
        expect(page.locator("#incidents").get_by_text("Show the impact report")).to_be_visible()
