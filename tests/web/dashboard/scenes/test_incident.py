"""The whole screen follows the report that the feed delivers."""

import json

import pytest
from playwright.sync_api import expect

from tests.support.chromium import chromium
from tests.support.web.dashboard.recorded_site import Feed, recorded_site, responses_of
from tests.support.web.dashboard.scenes import clusters
from tests.support.web.dashboard.scenes.activities import SMALL_LAPTOP
from tests.support.web.dashboard.scenes.sheet import FROZEN_TIME

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]
REPORT = "/clusters/test/outlook.json"


def test_a_report_opens_the_workload_once_and_gives_all_views_its_figures():
    responses = responses_of(clusters.slow_release(), "", "part?name=workload/default/storefront")
    report = json.loads(responses[REPORT])
    responses |= {REPORT: b"{}", "/clusters/test/do/find-fix": b"A result"}
    with (
        chromium(level="") as browser,
        recorded_site(responses) as origin,
        browser.new_page(viewport=SMALL_LAPTOP) as page,
    ):
        page.add_init_script(FROZEN_TIME)
        feed = Feed(page)
        page.goto(f"{origin}/clusters/test/")
        feed.wait_for_connection()
        page.wait_for_selector("#incidents:not([data-pending])", state="attached")

        def send(percent: int) -> None:
            report["failures"]["service/default/storefront"]["percent"] = percent
            feed.send({"t": "report", "report": report})

        send(7)
        expect(page.locator(".part-summary p").first).to_have_text("7 % of requests fail")
        expect(page.locator(".chart-mark")).to_have_text("storefront:1.1")
        expect(page.locator("#timeline .marks")).to_contain_text("Deployment storefront")
        page.locator("#part-close").click()
        page.get_by_role("button", name="Find a fix").click()
        expect(page.get_by_text("A result")).to_be_in_viewport()

        feed.send({"t": "report", "report": {}})
        expect(page.locator("#incidents")).to_be_hidden()
        send(13)
        for view in ("#picture", "#plots"):
            expect(page.locator(view)).to_contain_text("13 % fail")
        expect(page.locator("#part")).to_be_hidden()
        expect(page.get_by_text("A result")).to_be_visible()

        responses[REPORT] = json.dumps(report).encode()
        page.goto(f"{origin}/clusters/test/")
        expect(page.locator(".part-summary")).to_be_visible()
