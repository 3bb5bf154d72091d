"""Nothing moves under the pointer when a panel or an incident opens, and a power button undoes its own click."""

import json
from collections.abc import Callable
from urllib.parse import parse_qs

import pytest
from playwright.sync_api import Locator, Route, expect

from tests.support.builders import make_pod
from tests.support.chromium import chromium
from tests.support.web.dashboard.demo import working_world
from tests.support.web.dashboard.geometry import VIEWPORTS, overlapping_panes
from tests.support.web.dashboard.recorded_site import Responses, responses_of
from tests.support.web.dashboard.scenes import clusters
from tests.support.web.dashboard.scenes.activities import PROJECTOR, SMALL_LAPTOP
from tests.support.web.dashboard.scenes.dashboard import CLUSTER, Dashboard, dashboard_of
from tests.support.world import World

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]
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


@pytest.mark.soak
@pytest.mark.parametrize(
    ("viewport", "press"),
    [
        pytest.param(SMALL_LAPTOP, Locator.click, id="mouse"),
        pytest.param(PROJECTOR, Locator.tap, id="touch"),
        pytest.param(VIEWPORTS["desktop"], lambda button: button.press("Enter"), id="keyboard"),
    ],
)
def test_nothing_moves_on_the_dashboard(viewport, press):
    healthy, *states = states_of(clusters.two_tiers(), "")
    with chromium(level="") as browser, dashboard_of(browser, healthy, viewport=viewport) as dashboard:
        expect_steady_incident(dashboard, states, press)
        expect_steady_panels(dashboard, "pod/", "node/worker-3", "component/kubelet/worker-1")


@pytest.mark.soak
def test_nothing_moves_in_the_kubeadm_layout():
    world = clusters.kubeadm()
    healthy = responses_of(world, "")
    failures = [(15, "kill node/worker-2"), (60,), (30, "restart node/worker-2")]
    states = [responses_of(clusters.after(world, *failure)) for failure in failures]
    with chromium(level="") as browser, dashboard_of(browser, healthy) as dashboard:
        expect_steady_panels(dashboard, "pod/default/", "node/worker-3")
        expect_steady_incident(dashboard, states, Locator.click)


@pytest.mark.soak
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


@pytest.mark.soak
def test_nothing_moves_in_a_lab():
    healthy, *states = states_of(clusters.with_game_day(clusters.two_tiers()), "lab/")
    with chromium(level="") as browser:
        for viewport in (SMALL_LAPTOP, VIEWPORTS["desktop"]):
            with dashboard_of(browser, healthy, "lab/", viewport) as dashboard:
                expect_steady_panels(dashboard, "pod/", "node/worker-1")
                expect_steady_incident(dashboard, states, Locator.click)


@pytest.mark.soak
def test_a_panel_moves_nothing_in_the_application_view():
    healthy = responses_of(working_world("test"), "", "application.json")
    with chromium(level="") as browser, dashboard_of(browser, healthy, "?level=application") as dashboard:
        expect_steady_panels(dashboard, "service/default/web")


@pytest.mark.soak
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


@pytest.mark.soak
def test_nothing_moves_while_the_work_of_a_role_changes():
    world, card = clusters.after(clusters.two_tiers(), 2, "take-over scheduler"), "part?name=by-hand/scheduler"
    for name in ("b", "c"):
        world.create("pods", make_pod(name).obj())
    waiting = responses_of(clusters.after(world, 1), "", card)
    world.api("delete", "pods", "default", "b")
    for name in ("a", "d"):
        world.create("pods", make_pod(name).obj())
    changed = responses_of(clusters.after(world, 15, "kill node/worker-2"), card)
    with chromium(level="") as browser, dashboard_of(browser, waiting) as dashboard:
        page, preview = dashboard.page, {"lines": ["POST /binding"], "consequence": "A long text. " * 40}
        page.route("**/by-hand/preview?*", lambda route: route.fulfill(json=preview))
        button = page.locator('[data-action="bind default/c worker-1"]')
        expect(button).to_be_visible()
        before, box = dashboard.places(), button.bounding_box()
        button.hover()
        expect(page.locator("#by-hand-line")).to_contain_text("POST /binding")
        dashboard.show(changed)
        expect(page.locator("[data-work-item]")).to_have_count(3)
        dashboard.expect_places(before)
        assert button.bounding_box() == pytest.approx(box, abs=0.5)
        assert button.evaluate(IS_ON_TOP)
        page.mouse.move(0, 0)
        expect(page.locator("[data-work-item]").first).to_have_attribute("data-work-item", "pod/default/c")
