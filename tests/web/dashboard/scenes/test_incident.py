"""The whole screen follows the report that the feed delivers."""

import json
from contextlib import contextmanager

import pytest
from django.template.loader import render_to_string
from playwright.sync_api import expect

from core.analysis.incidents.fixes.model import Fix
from core.web.dashboard.views.fixes import TEMPLATE
from tests.support.analysis.incidents.fix_cases import base, play
from tests.support.analysis.why.typed_calls import EXEC, typed, with_client
from tests.support.chromium import chromium
from tests.support.web.dashboard.recorded_site import Feed, recorded_site, responses_of
from tests.support.web.dashboard.scenes import clusters
from tests.support.web.dashboard.scenes.activities import SMALL_LAPTOP
from tests.support.web.dashboard.scenes.sheet import FROZEN_TIME

pytestmark = [pytest.mark.soak, pytest.mark.system, pytest.mark.django_db(transaction=True)]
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

        page.locator("#timeline-toggle").click()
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


@contextmanager
def dashboard_of(responses):
    with (
        chromium(level="") as browser,
        recorded_site(responses) as origin,
        browser.new_page(viewport=SMALL_LAPTOP) as page,
    ):
        page.add_init_script(FROZEN_TIME)
        Feed(page)
        page.goto(f"{origin}/clusters/demo/")
        yield page


def test_the_plot_of_a_deleted_service_has_no_success_rate():
    responses = responses_of(world := base(), "")
    with dashboard_of(responses) as page:
        expect(page.locator("#timeline")).to_contain_text("all succeed")
        page.locator("#timeline-toggle").click()
        expect(page.locator("#plots")).to_contain_text("success 100 %")
    with dashboard_of(responses_of(play(world, "delete service web", 10), "")) as page:
        expect(page.locator("#timeline .tone-bad")).to_have_text("deleted")
        page.locator("#timeline-toggle").click()
        expect(page.locator("#plots .tone-bad")).to_have_text("deleted")
        expect(page.locator("#plots")).not_to_contain_text("100 %")


def test_a_found_fix_survives_a_reload_until_it_is_applied():
    responses = responses_of(play(base(), "delete service web", 40), "")
    fix = render_to_string(TEMPLATE, {"cluster": {"name": "demo"}, "fix": Fix("It works.", ()), "token": "abc"})
    responses |= {"/clusters/demo/do/find-fix": fix.encode(), "/clusters/demo/do/apply-fix": b"Applied"}
    with dashboard_of(responses) as page:
        result = page.locator(".incident > output")
        page.get_by_role("button", name="Find a fix").click()
        expect(result).to_contain_text("It works.")
        page.reload()
        expect(result).to_contain_text("It works.")
        with page.expect_request("**/do/apply-fix") as sent:
            page.get_by_role("button", name="Apply the fix").click()
        assert "fix=abc" in sent.value.post_data
        expect(result).to_have_text("Applied")
        page.reload()
        expect(result).to_have_text("Applied")
        page.goto(f"{page.url}?lang=en")
        expect(result).to_be_empty()


def test_why_above_the_diagram_returns_to_the_incident_pane():
    responses = responses_of(play(base(), "delete service web", 40), "", "inspect/scheduler/")
    with dashboard_of(responses) as page:
        why, title = page.locator("#outlook-why"), page.locator(".incident h3 a")
        page.locator("#incidents").get_by_role("button", name="Event log").click()
        why.click()
        expect(title).to_be_focused()
        page.evaluate("location.hash = 'scheduler/'")
        expect(page.locator("#inspector h2")).to_be_focused()
        why.press("Enter")
        expect(title).to_be_focused()
        expect(page.locator("#inspector")).to_be_empty()


def test_why_above_the_terminal_draws_and_explains_a_typed_call():
    world = typed(with_client(), f"{EXEC} curl wbe")
    with dashboard_of(responses_of(world, "", "inspect/call/", "application.json?focus=call/")) as page:
        button, body = page.locator("#shell").get_by_role("button", name="Why?"), page.locator("body")
        page.keyboard.press("`")
        expect(page.locator("#shell .xterm-helper-textarea")).to_be_focused()
        button.press("Enter")
        expect(page.get_by_role("heading", name="Your DNS lookup failed")).to_be_focused()
        expect(page.locator("#inspector")).to_contain_text("closest match is web")
        expect(page.locator("#application-graph")).to_contain_text("NXDOMAIN")
        expect(page.locator("#application-back")).to_be_visible()
        page.keyboard.press("Escape")
        expect(button).to_be_focused()
        expect(body).to_have_attribute("data-level", "components")

        button.click()
        expect(body).to_have_attribute("data-level", "application")
        body.evaluate("body => body.toggleAttribute('data-prediction')")
        expect(button).to_be_hidden()
        expect(page.locator("#inspector")).to_be_empty()
