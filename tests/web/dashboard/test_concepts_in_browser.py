"""A concept that you select in Find opens its section of a panel."""

from typing import Any

import pytest
from django.core.management import call_command
from playwright.sync_api import expect

from tests.support.chromium import chromium
from tests.support.web.dashboard.demo import working_world
from tests.support.web.dashboard.recorded_site import IDLE_FEED, Responses, recorded_site, responses_of

pytestmark = pytest.mark.system


@pytest.fixture(scope="module")
def responses(django_db_setup: None, django_db_blocker: Any) -> Responses:
    with django_db_blocker.unblock():
        call_command("migrate", verbosity=0)
        world = working_world(has_users=False)
        recorded = responses_of(world, "", "find?q=admission", "inspect/apiserver/")
        world.cluster.delete()
    return recorded


@pytest.mark.soak
def test_enter_and_a_link_of_the_text_view_unfold_the_section(responses: Responses) -> None:
    with chromium() as browser, recorded_site(responses) as origin, browser.new_page() as page:
        page.add_init_script(IDLE_FEED)
        page.goto(f"{origin}/clusters/demo/")
        expect(page.locator("#picture .hit").first).to_be_visible()
        page.keyboard.press("/")
        page.keyboard.type("admission")
        page.keyboard.press("Enter")
        expect(page.locator("[data-section=admission]")).to_be_focused()
        expect(page.get_by_text("NamespaceLifecycle")).to_be_in_viewport()
        expect(page).to_have_url(f"{origin}/clusters/demo/#apiserver/")

        page.goto(f"{origin}/clusters/demo/?section=admission#apiserver/")
        expect(page.get_by_text("NamespaceLifecycle")).to_be_in_viewport()
        expect(page).to_have_url(f"{origin}/clusters/demo/#apiserver/")
