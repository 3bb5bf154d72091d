"""Nothing moves under the pointer when a panel or an incident opens, and a power button undoes its own click."""

import json
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from urllib.parse import parse_qs

import pytest
from playwright.sync_api import Browser, Error, Locator, Page, Route, ViewportSize, expect

from tests.support.chromium import chromium
from tests.support.web.dashboard.demo import working_world
from tests.support.web.dashboard.geometry import VIEWPORTS, overlapping_panes
from tests.support.web.dashboard.recorded_site import Feed, Responses, recorded_site, responses_of
from tests.support.web.dashboard.scenes import clusters
from tests.support.web.dashboard.scenes.activities import PROJECTOR, SMALL_LAPTOP
from tests.support.web.dashboard.scenes.sheet import FROZEN_TIME, REDRAWN
from tests.support.world import World

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]
CLUSTER = "/clusters/test/"
PLACES = """() => {
  const controls = '#picture :is(.power, .node-part), #application .app-card, .top > :is(#pace, #speed, .button, #menu)';
  const shown = [...document.querySelectorAll(controls)].filter((each) => each.checkVisibility());
  return Object.fromEntries(shown.map((each, index) => {
    const { x, y, width, height } = each.getBoundingClientRect();
    const name = each.dataset.faultTarget ?? each.dataset.inspect ?? (each.id || index);
    return [name, [Math.round(x + width / 2), Math.round(y + height / 2)]];
  }));
}"""
IS_ON_TOP = """(element) => {
  const { x, y, width, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}"""
FAILURES = (
    (15, "kill node/worker-2"),
    (60, "kill etcd-1", "kill kubelet/worker-1"),
    (300, "kill scheduler"),
    (60, "restart node/worker-2", "restart etcd-1", "restart kubelet/worker-1", "restart scheduler"),
)


class Dashboard:
    """A page whose cluster the test moves from one recorded state to the next."""

    def __init__(self, page: Page, responses: Responses) -> None:
        self.page, self.responses, self.feed = page, responses, Feed(page)
        page.route_web_socket(re.compile(r"/ws/clusters/test/\w"), lambda socket: None)  # a terminal is not the feed

    def show(self, state: Responses) -> None:
        self.responses |= state
        self.feed.reset(json.loads(state[f"{CLUSTER}snapshot.json"]))
        self.feed.send({"t": "report", "report": json.loads(state[f"{CLUSTER}outlook.json"])})
        self.page.evaluate(REDRAWN)

    def places(self) -> dict[str, list[int]]:
        """Return the center of each control in the diagram and the top bar."""
        self.page.evaluate(REDRAWN)
        places: dict[str, list[int]] = self.page.evaluate(PLACES)
        return places

    def expect_places(self, before: dict[str, list[int]]) -> None:
        after = self.places()
        moved = {name: (before.get(name), after.get(name)) for name in before | after}
        assert {name: places for name, places in moved.items() if places[0] != places[1]} == {}

    def power(self, target: str) -> Locator:
        return self.page.locator(f'.power[data-fault-target="{target}"]')

    def subject(self, start: str) -> Locator:
        return self.page.locator(f'#stage .hit[data-inspect^="{start}"]:visible').last


@contextmanager
def dashboard_of(
    browser: Browser, state: Responses, path: str = "", viewport: ViewportSize = SMALL_LAPTOP
) -> Iterator[Dashboard]:
    responses = dict(state)
    with recorded_site(responses) as origin, browser.new_page(viewport=viewport, has_touch=True) as page:
        page.emulate_media(reduced_motion="reduce")
        page.add_init_script(FROZEN_TIME)
        errors: list[Error] = []
        page.on("pageerror", lambda error: errors.append(error))
        dashboard = Dashboard(page, responses)
        page.goto(f"{origin}{CLUSTER}{path}")
        dashboard.feed.wait_for_connection()
        page.wait_for_selector("#incidents:not([data-pending])", state="attached")
        page.wait_for_selector("#stage .hit:visible")
        try:
            yield dashboard
        finally:
            assert not errors, errors[0].stack


def states_of(world: World, *paths: str) -> list[Responses]:
    """Record the healthy cluster, and its state after each of FAILURES."""
    healthy = responses_of(world, *paths)
    return [healthy, *(responses_of(clusters.after(world, *failure)) for failure in FAILURES)]


def expect_steady_incident(dashboard: Dashboard, states: list[Responses], press: Callable[[Locator], None]) -> None:
    before = dashboard.places()
    button = dashboard.power("node/worker-2")
    element = button.element_handle()
    press(button)
    for state in states:
        dashboard.show(state)
        if state is states[0]:
            expect(button).to_have_attribute("data-fault-verb", "restart")
            expect(dashboard.page.locator("#outlook")).to_contain_text("worker-2 is stopped")
        dashboard.expect_places(before)
        assert element.evaluate(IS_ON_TOP)


def expect_steady_panels(dashboard: Dashboard, *subjects: str) -> None:
    before = dashboard.places()
    for subject in subjects:
        element = dashboard.subject(subject)
        box = element.bounding_box()
        element.click()
        expect(dashboard.page.locator("#side[data-open]")).to_be_visible()
        dashboard.expect_places(before)
        assert element.bounding_box() == pytest.approx(box, abs=5), subject  # it gets an outline
        assert element.evaluate(IS_ON_TOP), subject
        assert overlapping_panes(dashboard.page) == []
        dashboard.page.keyboard.press("Escape")
        expect(dashboard.page.locator("#side[data-open]")).to_have_count(0)
        dashboard.expect_places(before)


def test_nothing_moves_on_the_dashboard():
    healthy, *states = states_of(clusters.two_tiers(), "")
    inputs = [
        (SMALL_LAPTOP, Locator.click),
        (PROJECTOR, Locator.tap),
        (VIEWPORTS["desktop"], lambda button: button.press("Enter")),
    ]
    with chromium(level="") as browser:
        for viewport, press in inputs:
            with dashboard_of(browser, healthy, viewport=viewport) as dashboard:
                expect_steady_incident(dashboard, states, press)
                expect_steady_panels(dashboard, "pod/", "node/worker-3", "component/kubelet/worker-1")


def test_nothing_moves_in_the_kubeadm_layout():
    world = clusters.kubeadm()
    healthy = responses_of(world, "")
    failures = [(15, "kill node/worker-2"), (60,), (30, "restart node/worker-2")]
    states = [responses_of(clusters.after(world, *failure)) for failure in failures]
    with chromium(level="") as browser, dashboard_of(browser, healthy) as dashboard:
        expect_steady_panels(dashboard, "pod/default/", "node/worker-3")
        expect_steady_incident(dashboard, states, Locator.click)


def test_an_incident_opens_no_part_under_the_pointer():
    responses = responses_of(clusters.slow_release(), "", "part?name=workload/default/storefront")
    report = {"t": "report", "report": json.loads(responses[f"{CLUSTER}outlook.json"])}
    with (
        chromium(level="") as browser,
        dashboard_of(browser, responses | {f"{CLUSTER}outlook.json": b"{}"}) as dashboard,
    ):
        before = dashboard.places()
        dashboard.power("node/worker-1").hover()
        dashboard.feed.send(report)
        expect(dashboard.page.locator(".incident").first).to_be_visible()
        dashboard.expect_places(before)
        dashboard.page.locator("#side").hover()
        dashboard.feed.send(report)
        expect(dashboard.page.locator("#part")).to_be_visible()


def test_nothing_moves_in_a_lab():
    healthy, *states = states_of(clusters.with_game_day(clusters.two_tiers()), "lab/")
    with chromium(level="") as browser:
        for viewport in (SMALL_LAPTOP, VIEWPORTS["desktop"]):
            with dashboard_of(browser, healthy, "lab/", viewport) as dashboard:
                expect_steady_panels(dashboard, "pod/", "node/worker-1")
                expect_steady_incident(dashboard, states, Locator.click)


def test_a_panel_moves_nothing_in_the_application_view():
    healthy = responses_of(working_world("test"), "", "application.json")
    with chromium(level="") as browser, dashboard_of(browser, healthy, "?level=application") as dashboard:
        expect_steady_panels(dashboard, "service/default/web")


def test_without_a_column_the_drawing_waits_until_the_pointer_leaves():
    world = clusters.two_tiers()
    healthy = responses_of(world, "")
    failed = responses_of(clusters.after(world, 15, "kill node/worker-3"))
    with chromium(level="") as browser, dashboard_of(browser, healthy, "?big=yes", PROJECTOR) as dashboard:
        expect_steady_panels(dashboard, "node/worker-1", "node/worker-3")
        dashboard.subject("node/worker-3").click()
        dashboard.page.locator("#side").hover()
        dashboard.places()
        assert all(button.evaluate(IS_ON_TOP) for button in dashboard.page.locator(".power").all())

        dashboard.page.keyboard.press("Escape")
        dashboard.places()
        dashboard.subject("node/worker-1").click()
        expect(dashboard.page.locator("#side[data-open]")).to_be_visible()
        assert not dashboard.power("node/worker-3").evaluate(IS_ON_TOP)
        dashboard.show(failed)
        dashboard.places()
        assert dashboard.power("node/worker-3").evaluate(IS_ON_TOP)


def test_a_second_press_undoes_the_first_before_the_feed_confirms_it():
    healthy = responses_of(working_world("test"), "")
    with chromium(level="") as browser, dashboard_of(browser, healthy) as dashboard:
        page = dashboard.page
        requests: list[Route] = []
        page.route("**/do/fault", lambda route: requests.append(route))

        def respond(status: int = 204) -> str:
            """Answer the only open request, and return its fault."""
            dashboard.places()
            [route] = requests
            requests.clear()
            form = parse_qs(route.request.post_data)
            route.fulfill(status=status)
            return f"{form['verb'][0]} {form['target'][0]}"

        dashboard.power("node/worker-2").dblclick()
        dashboard.power("etcd-1").tap()
        assert [respond(), respond(), respond()] == ["kill node/worker-2", "restart node/worker-2", "kill etcd-1"]
        dashboard.power("etcd-1").press("x")
        assert respond() == "restart etcd-1"

        for _ in range(2):  # a refused press leaves nothing to undo
            dashboard.power("scheduler").press("Enter")
            assert respond(409) == "kill scheduler"
            dashboard.places()
