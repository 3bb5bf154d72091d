"""The far distance in a browser, on recorded pages."""

import pytest
from playwright.sync_api import expect

from tests.support.axe import violations
from tests.support.chromium import chromium
from tests.support.traffic.clusters import blocked_database
from tests.support.web.dashboard.geometry import VIEWPORTS, cut_off_labels, overlapping_panes
from tests.support.web.dashboard.recorded_site import IDLE_FEED, recorded_site, responses_of

pytestmark = [pytest.mark.django_db, pytest.mark.system]


@pytest.mark.soak
def test_the_keyboard_leads_from_a_blocked_edge_to_its_policy() -> None:
    policy = "inspect/object/networkpolicies.networking.k8s.io/default/deny-all"
    responses = responses_of(blocked_database(), "", "application.json?level=traffic", policy)
    with recorded_site(responses) as origin, chromium() as browser:
        page = browser.new_page(viewport=VIEWPORTS["laptop"])
        page.add_init_script(IDLE_FEED)
        page.goto(f"{origin}/clusters/demo/?level=objects")
        with page.expect_request("**/application.json?level=traffic"):
            page.locator("#application-bar").get_by_role("button", name="Workloads").click()
        expect(page.locator(".app-card")).to_have_count(5)
        assert overlapping_panes(page) == []
        assert violations(page, "#application") == []
        page.locator('#application [data-inspect="pod/default/api"]').focus()
        for key in ("ArrowRight", "Enter"):
            page.keyboard.press(key)
        expect(page.locator("#inspector h2")).to_have_text("deny-all")
        page.locator("#inspector [data-close]").click()
        page.set_viewport_size(VIEWPORTS["phone"])
        assert cut_off_labels(page, "#levels") == []
