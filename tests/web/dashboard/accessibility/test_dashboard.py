"""A node's failure on the dashboard: what is announced, what has the focus, and what is in sight."""

import re
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from playwright.sync_api import ViewportSize, expect

from tests.support.chromium import chromium
from tests.support.web.dashboard.announcements import Announcements
from tests.support.web.dashboard.menus import revealed
from tests.support.web.dashboard.recorded_site import Responses, responses_of
from tests.support.web.dashboard.scenes import clusters
from tests.support.web.dashboard.scenes.activities import SMALL_LAPTOP
from tests.support.web.dashboard.scenes.dashboard import Dashboard, dashboard_of

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]

DOUBLE_ZOOM: ViewportSize = {"width": 683, "height": 325}  # of SMALL_LAPTOP
TICKS = 500  # milliseconds in which the page has checked its report several times


def recorded(*periods: tuple) -> list[Responses]:
    """Return the healthy cluster, and its state after each period: seconds, and the faults at their start."""
    world = clusters.two_tiers()
    return [responses_of(world, ""), *(responses_of(clusters.after(world, *period)) for period in periods)]


@contextmanager
def opened(state: Responses, viewport: ViewportSize = SMALL_LAPTOP) -> Iterator[Dashboard]:
    with chromium(level="") as browser, dashboard_of(browser, state, viewport=viewport) as dashboard:
        yield dashboard


@pytest.mark.soak
def test_each_stage_of_a_failure_is_announced_once():
    healthy, *states = recorded((3, "kill node/worker-2"), (10,), (45,), (20,), (300,), (5, "restart node/worker-2"))
    with opened(healthy) as dashboard:
        announced = Announcements(dashboard.page)
        for state in states:
            dashboard.show(state)
            dashboard.page.wait_for_timeout(TICKS)
        announced.wait_for("No problems remain.")
        assert announced.all() == [
            "The machine worker-2 is stopped.",
            "Kubernetes still reports worker-2 as Ready.",
            "Requests to default/web fail.",
            "Requests to default/api fail.",
            "Requests to default/web no longer fail.",
            "Requests to default/api no longer fail.",
            "Kubernetes reports worker-2 as NotReady.",
            "Kubernetes has evicted Pods from worker-2.",
            "The Pods that were evicted from worker-2 have ready replacements.",
            "No problems remain.",
        ]


def test_a_failure_is_announced_only_after_a_prediction():
    healthy, failed = recorded((3, "kill node/worker-2"))
    with opened(healthy) as dashboard:
        page, announced = dashboard.page, Announcements(dashboard.page)
        page.evaluate("document.body.dataset.prediction = ''")
        dashboard.show(failed)
        page.wait_for_timeout(TICKS)
        assert announced.all() == []
        page.evaluate("delete document.body.dataset.prediction")
        announced.wait_for("Requests to default/web fail.")


@pytest.mark.soak
def test_character_shortcuts_can_be_turned_off():
    with opened(recorded()[0]) as dashboard:
        page = dashboard.page
        page.keyboard.press("?")
        page.get_by_label("Use single-character shortcuts").uncheck()
        page.keyboard.press("Escape")
        page.reload()
        dashboard.feed.wait_for_connection(2)
        address = page.url
        for key in "tbvh/?":
            page.keyboard.press(key)
        assert page.url == address
        expect(page.locator("dialog[open], :popover-open, #history:visible")).to_have_count(0)

        page.locator("#menu > summary").press("Enter")
        page.keyboard.press("Escape")
        expect(page.locator("#menu[open]")).to_have_count(0)

        revealed(page.locator("#menu [data-help]")).click()
        page.get_by_label("Use single-character shortcuts").check()
        page.get_by_role("button", name="Done").click()
        page.keyboard.press("b")
        expect(page.locator("body")).to_have_attribute("data-big", "true")


@pytest.mark.soak
def test_the_focus_stays_near_a_control_that_disappears():
    healthy, failed, drained = recorded((3, "kill node/worker-2"), (400,))
    with opened(healthy | failed) as dashboard:
        page = dashboard.page
        page.locator("#skip-ahead").focus()
        dashboard.show(drained)
        expect(page.locator("#skip-ahead")).to_be_hidden()
        expect(page.locator("#outlook")).to_be_focused()

        new_pods = f".pod-card[data-inspect]{''.join(f':not([data-inspect$={name!r}])' for name in pod_names(healthy))}"
        page.locator(new_pods).first.focus()
        dashboard.show(healthy)
        expect(page.locator(new_pods)).to_have_count(0)
        expect(page.locator('[data-region="nodes"] .hit[data-inspect]:focus')).to_be_visible()


def pod_names(state: Responses) -> set[str]:
    snapshot = next(body for path, body in state.items() if path.endswith("snapshot.json"))
    return set(re.findall(r"(?:web|api)-\w+-\w{5}\b", snapshot.decode()))


@pytest.mark.soak
def test_a_name_does_not_repeat_its_text():
    healthy, failed = recorded((60, "kill node/worker-2"))
    with opened(healthy | failed) as dashboard:
        names = dashboard.page.locator("#picture .hit").evaluate_all("(hits) => hits.map((hit) => hit.ariaLabel)")
    assert "API server running" in names
    assert [name for name in names if re.search(r"(?<![\w/-])(\w[\w ]+)\b.*, \1(,|$)", name)] == []


@pytest.mark.soak
def test_a_failed_node_is_in_sight_at_double_zoom():
    healthy, failed, later = recorded((3, "kill node/worker-2"), (60,))
    with opened(healthy, DOUBLE_ZOOM) as dashboard:
        page = dashboard.page
        node, drawing = page.locator('#picture .head[data-inspect="node/worker-2"]'), page.locator("#drawing")
        expect(node).not_to_be_in_viewport()
        dashboard.show(failed)
        expect(node).to_be_in_viewport(ratio=0.99)

        drawing.evaluate("(drawing) => drawing.scrollTo(0, 0)")
        dashboard.show(later)
        page.wait_for_timeout(TICKS)
        expect(drawing).to_have_js_property("scrollTop", 0)

        page.reload()
        expect(node).to_be_in_viewport(ratio=0.99)
