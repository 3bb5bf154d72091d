"""A user does a role's work on its card in the diagram, with a mouse, the keyboard and a finger."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from xml.etree import ElementTree

import pytest
from playwright.sync_api import Browser, Locator, Page, Route, expect

from tests.support.builders import make_pod
from tests.support.machine import ClusterClient, Machine, eventually
from tests.support.web.dashboard.menus import from_menu
from tests.support.web.dashboard.role_card import button_of, center_of, perform, preview_line

PODS = "/api/v1/namespaces/default/pods"
LAPTOP, PHONE = {"width": 1366, "height": 650}, {"width": 390, "height": 760}


class Visit:
    """A dashboard, and the requests that it has sent."""

    def __init__(self, page: Page, cluster: ClusterClient) -> None:
        self.page, self.cluster, self.line = page, cluster, preview_line(page)
        self.urls: list[str] = []
        page.on("request", lambda request: self.urls.append(request.url))

    def count(self, text: str) -> int:
        return sum(text in url for url in self.urls)

    def add_pod(self, name: str, cpu: str = "100m") -> Locator:
        """Create a Pod, and return its item."""
        assert self.cluster.post(PODS, make_pod(name).image("nginx:1.27").asks(cpu=cpu).obj()).ok
        item = self.page.locator(f'[data-work-item="pod/default/{name}"]')
        expect(item).to_be_attached()
        return item

    def node_of(self, name: str) -> str:
        return str(self.cluster.get(f"{PODS}/{name}")["spec"].get("nodeName", ""))

    def node(self, name: str) -> Locator:
        return self.page.locator(f'#picture .room[data-opens="node/{name}"]')

    def drag(self, item: Locator, target: Locator) -> None:
        expect(item).to_be_visible()
        self.page.mouse.move(*center_of(item.locator(".work-shape")))
        self.page.mouse.down()
        self.page.mouse.move(*center_of(target), steps=3)


@pytest.fixture
def cluster(empty_machine: Machine) -> Iterator[ClusterClient]:
    created = empty_machine.create_cluster("roles", workers=2)
    eventually(lambda: len(nodes := created.get("/api/v1/nodes")["items"]) == 2 and not tainted(nodes))
    yield created
    created.delete()


def tainted(nodes: list[dict[str, Any]]) -> bool:
    return any(node["spec"].get("taints") for node in nodes)


@contextmanager
def visiting(browser: Browser, cluster: ClusterClient, **options: Any) -> Iterator[Visit]:
    with browser.new_page(**{"viewport": LAPTOP} | options) as page:
        problems: list[str] = []
        page.on("pageerror", lambda error: problems.append(str(error.stack)))
        page.on("console", lambda message: "Content Security" in message.text and problems.append(message.text))
        visit = Visit(page, cluster)
        page.goto(f"http://127.0.0.1:{cluster.machine.port}/clusters/{cluster.name}/?level=components")
        expect(page.locator("body")).to_have_attribute("data-link", "live")
        yield visit
        assert problems == []


def test_a_mouse_drags_or_selects_a_pod_and_sends_once(browser: Browser, cluster: ClusterClient) -> None:
    with visiting(browser, cluster) as visit:
        page = visit.page
        expect(page.locator('#picture [data-inspect="scheduler/"]')).to_be_visible()
        assert visit.count("by-hand") == 0
        cluster.fault("take-over", "scheduler")
        item = visit.add_pod("big", cpu="4500m")
        expect(
            page.locator('#picture :is([data-inspect="scheduler/"], [data-inspect^="pod/"], .broken)')
        ).to_have_count(0)

        visit.drag(item, visit.node("worker-2"))
        expect(visit.line).to_contain_text(f"POST {PODS}/big/binding")
        expect(page.locator("#by-hand-marks")).to_contain_text("0.5 CPUs too few")
        expect(page.locator(".drop-target")).to_have_count(2)
        page.keyboard.press("Escape")
        page.mouse.up()
        expect(page.locator(".drop-target")).to_have_count(0)
        assert visit.count("do/by-hand") == 0

        visit.drag(item, visit.node("worker-2"))
        page.mouse.up()
        expect(page.locator('#picture [data-inspect="pod/default/big"]')).to_contain_text("OutOfcpu")
        expect(item).to_have_count(0)

        visit.add_pod("small").locator(".work-shape").click()
        page.locator('.power[data-fault-target="node/worker-1"]').dblclick()
        expect(visit.line).to_contain_text("You sent")
        assert visit.node_of("small") == "worker-1"
        assert (visit.count("do/by-hand"), visit.count("do/fault"), visit.count("/inspect/")) == (2, 0, 0)

        page.get_by_role("button", name="Hand it back").click()
        expect(page.locator('#picture [data-inspect="scheduler/"]')).to_be_visible()
        expect(page.locator("#by-hand-line")).to_be_hidden()


@pytest.mark.soak
def test_the_keyboard_alone_does_the_work_and_reads_a_refusal(browser: Browser, cluster: ClusterClient) -> None:
    def bind_b_first(route: Route) -> None:
        binding = {"metadata": {"name": "b"}, "target": {"kind": "Node", "name": "worker-2"}}
        if "%2Fb+" in (route.request.post_data or ""):
            assert cluster.post(f"{PODS}/b/binding", {"apiVersion": "v1", "kind": "Binding", **binding}).ok
        route.continue_()

    cluster.fault("take-over", "scheduler")
    with visiting(browser, cluster) as visit:
        page, focused = visit.page, visit.page.locator(":focus")
        page.route("**/do/by-hand", bind_b_first)
        for name in ("a", "b", "c"):
            visit.add_pod(name)
        page.get_by_role("button", name="Hand it back").focus()
        for key in ("Tab", "ArrowRight"):
            page.keyboard.press(key)
        expect(visit.line).to_have_attribute("data-previewed", "bind default/a worker-2")
        page.keyboard.press("Enter")
        expect(page.locator("#said")).to_contain_text("worker-2")
        expect(focused).to_have_attribute("data-action", "bind default/b worker-1")
        expect(visit.line).to_have_attribute("data-previewed", "bind default/b worker-1")

        page.keyboard.press("Enter")
        expect(page.locator('#said[data-tone="bad"]')).to_contain_text("already assigned")
        assert [visit.node_of(name) for name in "abc"] == ["worker-2", "worker-2", ""]

        expect(focused).to_have_attribute("data-action", "bind default/c worker-1")
        page.get_by_role("button", name="What would Kubernetes do?").press("Enter")
        expect(focused).to_have_text("Do this")
        expect(page.locator(".drop-target[data-aim]")).to_have_attribute("data-target", "node/worker-1")
        page.get_by_role("button", name="Whole request").press("Enter")
        expect(page.locator("#by-hand-body-text")).to_contain_text('"kind": "Binding"')
        page.get_by_role("button", name="Send", exact=True).press("Enter")
        expect(page.locator("#by-hand")).to_contain_text("Nothing to do")
        expect(page.locator("#by-hand output")).to_be_empty()
        assert page.evaluate("Boolean(document.activeElement.closest('#by-hand, #by-hand-line'))")


@pytest.mark.soak
def test_a_finger_sees_the_request_before_it_sends_it(browser: Browser, cluster: ClusterClient) -> None:
    cluster.fault("take-over", "scheduler")
    with visiting(browser, cluster, viewport=PHONE, has_touch=True, is_mobile=True) as visit:
        page = visit.page
        visit.add_pod("tapped").get_by_role("button", name="worker-1").tap()
        expect(visit.line).to_have_attribute("data-previewed", "bind default/tapped worker-1")
        assert visit.count("do/by-hand") == 0
        page.get_by_role("button", name="Send", exact=True).tap()
        expect(page.locator("#by-hand")).to_contain_text("Nothing to do")

        shape = visit.add_pod("dragged").locator(".work-shape")
        visit.node("worker-2").evaluate("(node) => node.scrollIntoView({ block: 'end' })")
        session = page.context.new_cdp_session(page)
        start, end = center_of(shape), center_of(visit.node("worker-2"))
        for kind, (x, y) in (("touchStart", start), ("touchMove", (start[0], start[1] + 30)), ("touchMove", end)):
            session.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": [{"x": x, "y": y}]})
        expect(visit.line).to_have_attribute("data-previewed", "bind default/dragged worker-2")
        session.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})
        expect(visit.line).to_contain_text("You sent")
        assert [visit.node_of(name) for name in ("tapped", "dragged")] == ["worker-1", "worker-2"]


@pytest.mark.soak
def test_the_card_follows_the_tab_the_view_and_the_time(browser: Browser, cluster: ClusterClient) -> None:
    for target in ("scheduler", "controller/endpoint-slice"):
        cluster.fault("take-over", target)
    service = {"metadata": {"name": "web"}, "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}}
    assert cluster.post("/api/v1/namespaces/default/services", {"apiVersion": "v1", "kind": "Service", **service}).ok
    assert cluster.post(PODS, make_pod("web").image("nginx:1.27").label("app", "web").obj()).ok
    with visiting(browser, cluster) as visit:
        page = visit.page
        assert "You sent" in perform(page, "bind default/w* worker-1")
        button = button_of(page, "add-endpoint default/web default/w*")
        expect(visit.line).to_contain_text("Drag an item")
        page.locator('[data-clock="pause"]').click()
        page.reload()
        expect(button).to_be_visible()

        page.get_by_role("button", name="Application").click()
        page.get_by_role("button", name="Show your work").click()
        item = page.locator('#by-hand-body [data-work-item="pod/default/web"]')
        visit.drag(item, page.locator('#picture [data-inspect="service/default/web"]'))
        page.mouse.up()
        expect(page.locator('#picture [data-inspect="service/default/web"]')).to_contain_text("1 endpoint")
        expect(page.locator("#by-hand")).to_contain_text("Nothing to do")

        before = visit.count("part?name=by-hand")
        page.wait_for_timeout(2500)
        assert visit.count("part?name=by-hand") <= before + 1  # the last change can still be on its way

        page.goto(re.sub(r"\?.*", "?level=components&at=9999", page.url))
        expect(page.locator(".by-hand[data-read-only]")).to_be_visible()
        expect(visit.line).to_contain_text("Return to the present")


@pytest.mark.soak
def test_each_quick_click_creates_a_pod_but_none_hits_another_item(browser: Browser, cluster: ClusterClient) -> None:
    for target in ("controller/replicaset", "scheduler"):
        cluster.fault("take-over", target)
    cluster.kubectl("create", "deployment", "web", "--image=nginx:1.27", "--replicas=4")
    with visiting(browser, cluster) as visit:
        page, held = visit.page, []
        page.route("**/do/by-hand", lambda route: held.append(route), times=1)
        button = button_of(page, "create-pod default/web-*")
        button.click(click_count=3)
        expect(visit.line).to_contain_text("You are sending")
        while not held:
            page.wait_for_timeout(50)
        held[0].continue_()
        expect(visit.line).to_contain_text("You sent")
        assert len(cluster.pods()) == 3

        page.mouse.move(0, 0)
        button.hover()
        expect(visit.line).to_contain_text("You would send")
        button_of(page, "bind default/web-* worker-1").click()
        expect(visit.line).to_contain_text("You sent")
        following = button_of(page, "bind default/web-* worker-2")
        expect(page.locator("#by-hand-body [data-work-item]")).to_have_count(2)
        following.hover()
        expect(visit.line).to_contain_text("You would send")
        page.mouse.down(click_count=2)
        page.mouse.up(click_count=2)
        expect(visit.line).to_contain_text("You would send")
        assert visit.count("do/by-hand") == 4


@pytest.mark.soak
def test_a_response_leaves_the_line_with_its_step(browser: Browser, cluster: ClusterClient) -> None:
    cluster.fault("take-over", "scheduler")
    with visiting(browser, cluster) as visit:
        visit.add_pod("tea")
        assert "You sent" in perform(visit.page, "bind default/tea worker-1")
        visit.page.evaluate("document.dispatchEvent(new Event('step:changed'))")
        expect(visit.line).to_have_attribute("data-phase", "idle")


@pytest.mark.soak
def test_the_choices_that_you_unfold_come_into_sight(browser: Browser, empty_machine: Machine) -> None:
    cluster = empty_machine.create_cluster("wide", workers=8)
    cluster.fault("take-over", "scheduler")
    with visiting(browser, cluster) as visit:
        *_, item = [visit.add_pod(name) for name in "abc"]
        item.get_by_text("5 more").click()
        expect(item.get_by_role("button", name="worker-8")).to_be_in_viewport(ratio=0.9)
    cluster.delete()


@pytest.mark.soak
def test_a_saved_picture_has_the_work(browser: Browser, cluster: ClusterClient) -> None:
    cluster.fault("take-over", "scheduler")
    with visiting(browser, cluster) as visit:
        visit.add_pod("tea")
        with visit.page.expect_download() as download:
            from_menu(visit.page, "Save diagram as SVG").click()
        picture = ElementTree.parse(download.value.path())
        texts = {text.text for text in picture.iterfind(".//{*}text")}
        assert {"You are the scheduler", "tea", "0.1 CPUs"} <= texts
