"""The diagram's levels of detail in a browser. `js/levels.test.mjs` checks their layouts in many more panes."""

import re

import pytest
from playwright.sync_api import Browser, Page, Route, expect

from tests.support.axe import violations
from tests.support.machine import Machine, eventually
from tests.support.web.dashboard.geometry import VIEWPORTS, cut_off_labels
from tests.support.web.dashboard.menus import choose_level

DRAWN = {
    # level → an element that only this level draws
    "Overview": "#picture [data-inspect='apiserver/'][data-contains]",
    "Components": "#picture .process[data-inspect='scheduler/']",
    "Internals": "#picture .lane",
}
READY = "[data-pod-state=ready]"
NEW_VISITOR = """
if (!sessionStorage.visited) localStorage.removeItem('cluster-viz.level');
sessionStorage.visited = 'yes';
"""
FITS_ITS_PANE = """() => {
  const [pane, stage, picture] = ['drawing', 'stage', 'picture'].map((id) => document.getElementById(id));
  const [box, drawn] = [pane, picture].map((one) => one.getBoundingClientRect());
  const { width, height } = picture.viewBox.baseVal;
  const isFilled = Math.abs(drawn.width - box.width) < 1 && Math.abs(width / height - drawn.width / drawn.height) < 0.01;
  return isFilled && box.bottom <= stage.getBoundingClientRect().bottom + 0.5;
}"""


def choose(page: Page, level: str) -> None:
    choose_level(page, level.lower())
    expect(page.locator(DRAWN[level]).first).to_be_visible()


@pytest.mark.soak
def test_a_new_visitor_starts_at_components_and_every_level_fits(machine: Machine, browser: Browser) -> None:
    demo, address = machine.cluster("demo"), f"http://127.0.0.1:{machine.port}/clusters/demo/"
    eventually(lambda: len(demo.ready_pods()) == 4)
    page = browser.new_page(viewport=VIEWPORTS["laptop"])
    page.add_init_script(NEW_VISITOR)
    page.goto(address)
    expect(page.locator(DRAWN["Components"])).to_be_visible()
    for pod in demo.pods():
        expect(page.locator("#picture .pod", has_text=pod["metadata"]["name"]).locator(READY)).to_be_visible()
    expect(page.locator("#picture .part", has_text="kubelet")).to_have_count(3)
    expect(page.locator("#first-command")).to_be_hidden()
    assert violations(page, "#stage") == []

    page.keyboard.press("V")
    expect(page).to_have_url(re.compile("level=overview"))
    page.goto(address)
    expect(page.locator(DRAWN["Overview"])).to_be_visible()
    expect(page.locator("#picture .part")).to_have_count(0)
    assert violations(page, "#stage") == []

    for level in ("Internals", "Components", "Overview"):
        choose(page, level)
        for size in VIEWPORTS.values():
            page.set_viewport_size(size)
            page.wait_for_function(FITS_ITS_PANE)
            assert cut_off_labels(page, "#stage") == [], (level, size)
    page.close()


@pytest.mark.soak
def test_two_clicks_kill_a_member_or_a_node_at_every_level(machine: Machine, page: Page) -> None:
    cluster = machine.create_cluster("empty", profile="instant")
    page.set_viewport_size(VIEWPORTS["laptop"])
    page.goto(f"http://127.0.0.1:{machine.port}/clusters/empty/")
    for level in DRAWN:
        choose(page, level)
        for subject, target in (("member/etcd-2", "etcd-2"), ("node/worker-3", "node/worker-3")):
            thing = page.locator(f"#stage [data-inspect='{subject}']:visible")
            kill = page.locator(f"#inspector [data-verb=kill][data-target='{target}']")
            for button in (thing, kill):
                expect(button).to_be_in_viewport(ratio=0.99)
                button.click()
            status = re.compile("powered off" if target.startswith("node/") else "stopped")
            expect(thing).to_have_accessible_name(status)
            cluster.fault("restart", target)
            expect(thing).not_to_have_accessible_name(status)

    choose(page, "Overview")
    page.locator("#first-command").get_by_role("button", name="kubectl run web").click()
    expect(page.locator("#picture [data-inspect='pod/default/web']").locator(READY)).to_be_visible(timeout=60_000)
    expect(page.locator("#first-command")).to_be_hidden()


def test_what_a_lab_hides_is_hidden_at_every_level(page: Page) -> None:
    def with_fog(route: Route) -> None:
        snapshot = route.fetch().json()
        for row in snapshot["status"]["components"]:
            if row["kind"] in ("scheduler", "kubelet"):
                row["fog"] = "hidden until you diagnose the fault"
        route.fulfill(json=snapshot)

    page.route("**/snapshot.json*", with_fog)
    page.route_web_socket("**/ws/**", lambda socket: None)  # the server's own status has no fog
    page.reload()
    veils = page.locator("#fog text")
    expect(veils).to_have_count(4)
    choose(page, "Components")
    expect(veils).to_contain_text(["scheduler", "kubelet", "kubelet", "kubelet"])
    choose(page, "Overview")
    expect(veils).to_have_count(0)
    expect(page.locator(DRAWN["Overview"])).to_contain_text("some components are hidden")
