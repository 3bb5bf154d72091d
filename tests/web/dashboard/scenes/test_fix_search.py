"""A notice can be found without opening its object, and a panel keeps its search for a fix."""

import json

import pytest
from django.template.loader import render_to_string
from playwright.sync_api import expect

from core.analysis.incidents.fixes.model import Fix, ObjectDiff
from core.journal.events import Written
from core.web.dashboard.views.fixes import TEMPLATE
from tests.support.analysis.why.fix_offers import CLAIM, ignored_volume
from tests.support.axe import violations
from tests.support.chromium import chromium
from tests.support.web.dashboard.recorded_site import Feed, recorded_site, responses_of
from tests.support.web.dashboard.scenes.activities import SMALL_LAPTOP
from tests.support.web.dashboard.scenes.sheet import FROZEN_TIME

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]
CLUSTER = "/clusters/demo/"
FIX = Fix("It works.", (ObjectDiff("Recreate data", (("spec.storageClassName", "standard", ""),)),))


@pytest.fixture
def dashboard():
    """Yield the Application view of a cluster with a notice, its feed, and the responses that it gets."""
    responses = responses_of(ignored_volume(), "", "application.json", f"inspect/{CLAIM}")
    result = render_to_string(TEMPLATE, {"cluster": {"name": "demo"}, "fix": FIX, "token": "abc"})
    responses |= {f"{CLUSTER}do/find-fix": result.encode(), f"{CLUSTER}do/apply-fix": b"Applied"}
    with (
        chromium(level="") as browser,
        recorded_site(responses) as origin,
        browser.new_page(viewport=SMALL_LAPTOP) as page,
    ):
        page.add_init_script(FROZEN_TIME)
        feed = Feed(page)
        page.goto(f"{origin}{CLUSTER}?level=application")
        feed.wait_for_connection()
        yield page, feed, responses


@pytest.mark.soak
def test_a_notice_is_quiet_moves_nothing_and_leads_to_its_panel(dashboard):
    page, feed, responses = dashboard
    mark = page.get_by_role("button", name="PersistentVolumeClaim default/data has a notice")
    expect(mark).to_be_visible()
    expect(page.locator("#faults")).to_have_text("Healthy")
    expect(page.locator("#outlook-why")).to_be_hidden()
    boxes = [each.bounding_box() for each in page.locator(".app-card, #faults").all()]
    feed.send({"t": "report", "report": {}})
    expect(mark).to_have_count(0)
    assert [each.bounding_box() for each in page.locator(".app-card, #faults").all()] == boxes

    feed.send({"t": "report", "report": json.loads(responses[f"{CLUSTER}outlook.json"])})
    page.locator("#faults").press("Enter")
    entry = page.locator("#fault-list").get_by_role("button", name="PersistentVolumeClaim default/data")
    expect(entry).to_be_visible()
    page.locator("#faults").press("Enter")
    mark.press("Enter")
    shown = [page.locator(".object-notice"), page.get_by_role("button", name="Find a fix")]
    for each in shown:
        expect(each).to_be_in_viewport(ratio=1)
    assert not violations(page)

    page.evaluate("document.body.toggleAttribute('data-prediction')")
    page.locator("#faults").press("Enter")
    for each in (mark, entry, *shown):
        expect(each).to_be_hidden()


@pytest.mark.soak
def test_a_search_outlasts_refreshes_and_other_panels_until_its_fix_is_applied(dashboard):
    page, _, responses = dashboard
    panel, path, held = page.locator("#inspector"), f"{CLUSTER}inspect/{CLAIM}", []
    mark, button = page.locator(".app-notice"), page.get_by_role("button", name="Find a fix")

    def refresh(old: bytes, new: bytes) -> None:
        responses[path] = responses[path].replace(old, new)
        page.locator("[data-clock=pause]").dispatch_event("click")  # any command refreshes the open panel
        expect(panel).to_contain_text(new.decode())

    def reopen() -> None:
        panel.get_by_role("button", name="Close").click()
        expect(panel).to_be_empty()
        mark.click()
        expect(button).to_be_visible()

    page.route("**/do/find-fix", lambda route: held.append(route))
    mark.click()
    button.press("Enter")
    refresh(b"No Pod uses", b"First refresh")
    expect(button).to_have_attribute("aria-busy", "true")
    expect(button).to_be_focused()
    reopen()
    expect(button).to_have_attribute("aria-busy", "true")
    button.press("Enter")
    refresh(b"First refresh", b"Second refresh")
    (request,) = held
    assert "subject=claim%2Fdefault%2Fdata" in request.request.post_data
    request.continue_()
    expect(panel.locator(".plus")).to_have_text('+ ""')
    expect(panel.locator(".plus")).to_be_in_viewport()
    expect(button).not_to_have_attribute("aria-busy", "true")

    refresh(b"Second refresh", b"Third refresh")
    expect(panel).to_contain_text("It works.")
    reopen()
    page.get_by_role("button", name="Apply the fix").press("Enter")
    expect(panel.locator(".fix-result")).to_have_text("Applied")
    expect(panel.locator(".fix-result")).to_be_focused()

    responses[path] = b'<h2 tabindex="-1">Bound</h2>'
    refresh(b"Bound", b"Bound")
    expect(panel.locator("h2")).to_be_focused()


@pytest.mark.soak
def test_a_result_stays_on_the_screen_after_a_write_but_does_not_return(dashboard):
    page, _, _ = dashboard
    result = page.locator("#inspector .fix-result")
    page.locator(".app-notice").click()
    page.get_by_role("button", name="Find a fix").click()
    expect(result).to_contain_text("It works.")
    batch = {"journal": [{"k": Written.kind}], "now": 0}
    page.evaluate("(detail) => document.dispatchEvent(new CustomEvent('feed:batch', { detail }))", batch)
    expect(result).to_contain_text("It works.")
    page.keyboard.press("Escape")
    expect(result).to_have_count(0)
    page.locator(".app-notice").click()
    expect(result).to_be_empty()
