"""The timeline leaves its room to the diagram, which moves only while you can watch time pass."""

import json
import re
from contextlib import contextmanager

import pytest
from django.conf import settings
from playwright.sync_api import expect

from tests.support.chromium import chromium
from tests.support.web.dashboard.panes import expect_panes
from tests.support.web.dashboard.recorded_site import Feed, recorded_site, responses_of
from tests.support.web.dashboard.scenes import clusters
from tests.support.web.dashboard.scenes.activities import SMALL_LAPTOP
from tests.support.world import World

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]
REPORT, SNAPSHOT = "/clusters/test/outlook.json", "/clusters/test/snapshot.json"
HIDE_TAB = """() => {
  Object.defineProperty(document, 'hidden', { value: true });
  window.requestAnimationFrame = () => 1; // a browser gives a hidden tab no frames
  document.dispatchEvent(new Event('visibilitychange'));
}"""
DRAWN = "document.querySelector('#panes').innerHTML + document.querySelector('#overlay').toDataURL()"
FLOWS_MOVE = "document.getAnimations().some((one) => one.animationName === 'mark-flow' && one.playState === 'running')"


@contextmanager
def dashboard_of(responses, *, has_animations=False):
    """Yield the page, its feed, and a function that lets seconds pass in the browser."""
    with (
        chromium(level="", full_frame_rate=has_animations) as browser,
        recorded_site(responses) as origin,
        browser.new_page(viewport=SMALL_LAPTOP) as page,
    ):
        page.clock.install(time=0)
        page.clock.pause_at(3600)
        feed = Feed(page)
        page.goto(f"{origin}/clusters/test/")
        feed.wait_for_connection()

        def run(seconds=1):
            for _ in range(seconds):
                feed.send({"t": "tick"})
                page.clock.run_for(1000)

        with page.expect_response("**/timeline.json"):
            run()
        page.wait_for_selector("#incidents:not([data-loading])", state="attached")
        run()
        yield page, feed, run


@pytest.mark.soak
def test_an_incident_replaces_the_log_and_the_timeline_starts_closed():
    responses = responses_of(clusters.lost_node(), "", "inspect/node/worker-1")
    report = json.loads(responses[REPORT])
    with dashboard_of(responses | {REPORT: b"{}"}) as (page, feed, run):
        expect_panes(page, "diagram", "inspector")
        assert page.locator("#timebar").bounding_box()["height"] == 46
        election = page.locator("#story-list").get_by_text("won the election")
        expect(election).to_be_hidden()
        expect(page.locator("#story-list > .story-fault").first).to_contain_text("worker-2")
        expect(page.locator("#story-list .fold[aria-expanded=true]")).to_have_count(0)
        page.get_by_role("button", name="startup events").press("Enter")
        expect(election).to_be_visible()
        page.get_by_role("button", name="Collapse the inspector").press("Enter")
        expect_panes(page, "diagram")

        report["failures"]["service/default/web"]["percent"] = 7
        feed.send({"t": "report", "report": report})
        run()
        expect_panes(page, "diagram")
        page.locator("#pane-bar").get_by_role("button", name="Inspector").press("Enter")
        expect_panes(page, "diagram", "inspector")
        page.evaluate("location.hash = 'node/worker-1'")
        page.locator("#inspector [data-close]").press("Enter")
        expect(page.locator(".incident").first).to_be_visible()

        toggle = page.locator("#timeline-toggle")
        expect(toggle).to_have_accessible_name("Timeline, Requests to web, 7 % fail")
        expect(page.locator("#timeline .plot-failure")).to_be_visible()
        toggle.press("Enter")
        run(2)
        expect(page.locator("#plots")).to_be_visible()
        expect(page.locator("#timeline .marks")).to_contain_text("worker-2 killed")
        toggle.press("Enter")
        feed.send({"t": "report", "report": {}})
        run()
        expect_panes(page, "diagram", "inspector")
        expect(page.locator("#story-list")).to_be_visible()

        run()
        bar = page.locator("#timeline .plot-track").bounding_box()  # it spans a minute
        page.mouse.click(bar["x"] + bar["width"] * 20.25 / 60, bar["y"] + 10)
        expect(page.locator("#was-words")).to_have_text("00:00:20")


@pytest.mark.soak
def test_the_diagram_moves_only_while_the_clock_runs_and_the_tab_is_visible():
    responses = responses_of(clusters.lost_node(), "")
    snapshot = json.loads(responses[SNAPSHOT])
    with dashboard_of(responses, has_animations=True) as (page, feed, run):

        def set_clock(number, *, paused):
            position = {"at": snapshot["at"], "status_at": snapshot["at"], "now": snapshot["now"]}
            feed.send({"n": number, **position, "status": {"clock": {"speed": 1, "paused": paused}}})
            run(2)

        def changes():
            before = page.evaluate(DRAWN)
            run(2)
            return page.evaluate(DRAWN) != before

        set_clock(0, paused=True)
        assert (changes(), page.evaluate(FLOWS_MOVE)) == (False, False)
        set_clock(1, paused=False)
        assert (changes(), page.evaluate(FLOWS_MOVE)) == (True, True)

        page.evaluate(HIDE_TAB)
        run()
        assert not changes()

        page.locator("#late").evaluate("(notice) => Object.assign(notice, {hidden: false, textContent: 'behind'})")
        notice = page.locator("#late").bounding_box()
        assert notice["y"] + notice["height"] <= page.locator("#drawing").bounding_box()["y"]


@pytest.mark.soak
def test_the_legend_has_every_state_of_a_pod_and_every_mark():
    styles = (settings.BASE_DIR / "static/css/marks.css").read_text()
    states = {*re.findall(r'\[data-pod-state="\w+"]', styles), "[data-pod-state=unready]", ".is-old"}
    marks = {"path.mark-track", ".mark-segment", ".mark-tick", ".mark-ring", ".mark-dots"}
    with dashboard_of(responses_of(World("test", members=1, workers=1), "")) as (page, _, _):
        page.keyboard.press("?")
        for selector in {*states, *marks, "[data-tone=bad]", "[data-tone=wait]"}:
            expect(page.locator(f"#legend li:has({selector})").first).to_have_text(re.compile(r"\w"))
