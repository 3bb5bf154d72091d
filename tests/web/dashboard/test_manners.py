"""How the stage behaves to whoever comes: names, keys, sizes, first moments, questions, and silence."""

import os
import re
import signal

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.machine import Machine, eventually
from tests.support.web.dashboard.geometry import overlapping_panes
from tests.support.web.dashboard.menus import from_menu
from tests.support.web.dashboard.staging import scripts_held, stage, wait_for_the_demos_plot

NAMES = """() => [...document.querySelectorAll('#picture .hit')].map((hit) => {
  const texts = hit.querySelectorAll('text');
  const written = [...texts].map((text) => text.textContent.trim()).filter(Boolean);
  return [written.join(' ').trim(), hit.getAttribute('aria-label')];
})"""


def test_everything_is_named_by_what_is_written_on_it(open_page: Page) -> None:
    page = open_page
    expect(page.locator("#picture .pod.ok")).to_have_count(6)
    named = page.evaluate(NAMES)
    assert len(named) > 30
    assert [(written, label) for written, label in named if not label.startswith(written)] == []


def test_the_clock_keeps_its_text_node(open_page: Page) -> None:
    """With a new node in each frame, Chromium would restyle every pane."""
    clock = open_page.locator("#clock")
    node = clock.evaluate_handle("(clock) => clock.firstChild")
    expect(clock).not_to_have_text(clock.inner_text())
    assert node.evaluate("(node) => node.isConnected")


@pytest.mark.soak
@pytest.mark.parametrize(("width", "height"), [(1024, 768), (820, 1180)], ids=["across", "upright"])
def test_tablet_shows_a_panel_and_returns_to_the_diagram(page: Page, width: int, height: int) -> None:
    page.set_viewport_size({"width": width, "height": height})
    eventually(lambda: page.evaluate("document.documentElement.scrollWidth") <= width)
    page.locator("#picture .member").first.click()
    expect(page.locator("#inspector h2")).to_be_in_viewport()
    assert not overlapping_panes(page)
    page.keyboard.press("Escape")
    expect(page.locator("#side")).not_to_have_attribute("data-open", "true")
    expect(page.locator("#picture .member").first).to_be_focused()


@pytest.mark.soak
def test_tablet_that_is_turned_has_room_for_its_bars_before_the_picture_is_drawn_anew(page: Page) -> None:
    page.set_viewport_size({"width": 3840, "height": 900})
    page.wait_for_function("() => document.querySelector('.time-hand').offsetLeft > 900", timeout=60_000)
    page.evaluate("() => new Promise((done) => { requestAnimationFrame(done); requestAnimationFrame = () => 0; })")
    page.set_viewport_size({"width": 820, "height": 1180})
    expect(page.locator("#stage")).to_have_css("width", "820px")
    eventually(lambda: page.evaluate("document.documentElement.scrollWidth") == 820)


def test_menu_of_what_is_broken_closes_by_key_and_by_click_elsewhere(open_page: Page) -> None:
    page = open_page
    for close in (lambda: page.keyboard.press("Escape"), lambda: page.locator("#clock").click()):
        page.locator("#faults").click()
        expect(page.locator("#fault-list")).to_be_visible()
        close()
        expect(page.locator("#fault-list")).to_be_hidden()


@pytest.mark.soak
def test_nothing_is_claimed_before_something_is_known(page: Page) -> None:
    page.route("**/snapshot.json?compact", lambda route: None)
    page.route(re.compile(r"/application\.json"), lambda route: None)
    page.reload()
    expect(page.get_by_text("Loading the cluster")).to_be_visible()
    expect(page.get_by_text("Loading the objects")).to_be_hidden()
    expect(page.get_by_text(re.compile("Healthy"))).to_have_count(0)
    page.unroute_all()


@pytest.mark.soak
def test_picture_outlives_the_process_that_serves_it(machine: Machine, browser: Browser) -> None:
    with stage(machine, browser) as (page, _):
        os.kill(machine.children()["web"], signal.SIGKILL)
        expect(page.locator("body")).to_have_attribute("data-link", "lost")
        expect(page.get_by_text("Showing the last known state.", exact=True)).to_be_visible()
        expect(page.locator("#timeline")).to_contain_text("PAST STATE")
        expect(page.locator("body")).to_have_attribute("data-link", "live", timeout=60_000)
        expect(page.locator("#timeline")).to_contain_text("LIVE")
        machine.manage("fault", "demo", "kill", "scheduler")
        expect(page.locator("#faults")).to_contain_text("Incidents · 1")
        machine.cluster("demo").fault("restart", "scheduler")
        expect(page.locator("#faults")).to_contain_text("Healthy")


@pytest.mark.parametrize(
    "tile", ['<rect class="hit tile card" {}/>', '<g class="hit tile"><rect class="area" {}/></g>'], ids=["node", "Pod"]
)
def test_tile_of_a_large_cluster_can_be_clicked_while_the_pointer_is_over_it(open_page, tile):
    wait_for_the_demos_plot(open_page)
    markup = tile.format('id="tile" data-opens="node/worker-1" x="100" y="100" width="40" height="40"')
    open_page.locator("#picture").evaluate("(svg, markup) => svg.insertAdjacentHTML('beforeend', markup)", markup)
    area = open_page.locator("#tile")
    area.hover()
    expect(area).to_have_css("stroke-width", "1.5px")
    open_page.mouse.down()
    open_page.mouse.up()
    area.evaluate("(element) => element.closest('.hit').remove()")
    expect(open_page.locator("#inspector h2")).to_contain_text("worker-1")


@pytest.mark.soak
def test_time_bar_works_without_its_history_and_requests_it_again(machine, browser):
    with stage(machine, browser) as (page, _):
        marks = page.locator("#timeline .marks > span")
        expect(marks.first).to_be_visible()
        page.route("**/timeline.json", lambda route: route.fulfill(status=503))
        with page.expect_response("**/timeline.json"):
            page.reload()
        expect(page.locator("#timeline")).to_contain_text("LIVE")
        expect(marks).to_have_count(0)
        page.unroute("**/timeline.json")
        expect(marks.first).to_be_visible()


def test_cluster_is_deleted_only_after_a_question(machine: Machine, blank_page: Page) -> None:
    page = blank_page
    machine.create_cluster("lab", workers=0, profile="instant")
    page.goto(f"http://127.0.0.1:{machine.port}/")
    page.get_by_role("button", name="Delete cluster lab").click()
    expect(page.get_by_role("dialog")).to_contain_text("Delete lab?")
    page.get_by_role("button", name="Cancel").click()
    expect(page.get_by_role("link", name="lab", exact=True)).to_be_visible()
    page.get_by_role("button", name="Delete cluster lab").click()
    page.get_by_role("button", name="Delete", exact=True).click()
    expect(page.get_by_text("cluster lab was deleted")).to_be_visible()
    expect(page.get_by_role("link", name="lab", exact=True)).to_have_count(0)


@pytest.mark.soak
def test_what_is_pressed_in_the_first_moment_waits_and_is_done(machine: Machine, page: Page) -> None:
    with scripts_held(page):
        page.goto(f"http://127.0.0.1:{machine.port}/clusters/demo/", wait_until="commit")
        moments = from_menu(page, "Checkpoints")
        moments.click()
        expect(moments).to_have_attribute("aria-busy", "true")
    expect(page.locator("#inspector .kick")).to_have_text("cluster history")
    expect(moments).not_to_have_attribute("aria-busy", "true")


def test_nothing_is_deleted_in_the_first_moment_without_a_question(machine: Machine, blank_page: Page) -> None:
    page = blank_page
    with scripts_held(page):
        page.goto(f"http://127.0.0.1:{machine.port}/", wait_until="commit")
        page.get_by_role("button", name="Delete cluster demo").click()
    expect(page.get_by_role("dialog")).to_contain_text("Delete demo?")


def test_click_on_nothing_opens_nothing(open_page: Page) -> None:
    page = open_page
    page.locator("#picture").click(position={"x": 4, "y": 4})
    expect(page.locator("#side")).not_to_have_attribute("data-open", "true")


def test_keyboard_alone_reaches_a_member_and_comes_back(open_page: Page) -> None:
    page = open_page
    expect(page.locator("#picture .member")).to_have_count(3)
    page.locator("#picture .member").first.focus()
    page.keyboard.press("Enter")
    expect(page.locator("#inspector .kick")).to_have_text("etcd member")
    page.keyboard.press("Escape")
    expect(page.locator("#inspector .kick")).to_have_count(0)


@pytest.mark.soak
def test_text_twin_obeys_and_shows_it(page: Page) -> None:
    page.keyboard.press("t")
    expect(page.get_by_role("heading", name="etcd", exact=True)).to_be_visible()
    expect(page.locator("#twin")).to_contain_text("of 3 running")
    page.get_by_role("button", name="Kill scheduler").click()
    expect(page.get_by_role("button", name="Restart scheduler")).to_be_visible()
    expect(page.locator("#said")).not_to_be_empty()
    page.get_by_role("button", name="Restart scheduler").click()
    expect(page.get_by_role("button", name="Kill scheduler")).to_be_visible()


@pytest.mark.soak
def test_answer_to_a_command_does_not_replace_what_was_opened_meanwhile(open_page: Page) -> None:
    page = open_page
    held = []
    page.route("**/do/fault", lambda route: held.append(route))
    page.locator('#picture [data-inspect="scheduler/"]').first.click()
    page.locator("#inspector").get_by_role("button", name="Kill", exact=True).click()
    page.locator("#picture .member").first.click()
    expect(page.locator("#inspector .kick")).to_have_text("etcd member")
    with page.expect_response("**/do/fault"):
        held[0].continue_()
    expect(page.locator("#faults")).to_contain_text("Incidents · 1")
    expect(page.locator("#inspector .kick")).to_have_text("etcd member")
    page.unroute_all()
    page.locator("#faults").click()
    page.locator("#fault-list").get_by_role("button", name="Restart").click()
    expect(page.locator("#faults")).to_contain_text("Healthy")


def test_closed_panel_is_not_filled_by_a_late_response(open_page: Page) -> None:
    page = open_page
    page.locator('#picture [data-inspect="scheduler/"]').first.click()
    expect(page.locator("#inspector h2")).to_be_visible()
    held = []
    page.route("**/inspect/scheduler/", lambda route: held.append(route))
    eventually(lambda: page.title() and held)  # routes are handled only during a call to the page
    page.locator("#inspector [data-close]").click()
    page.evaluate("document.addEventListener('htmx:finally:request', () => { window.isAnswered = true; })")
    page.unroute("**/inspect/scheduler/")  # lets the held request go on
    page.wait_for_function("() => window.isAnswered")
    assert page.locator("#inspector h2").count() == 0


@pytest.mark.soak
def test_the_menu_leads_to_all_objects(open_page: Page) -> None:
    page = open_page
    panel = page.locator("#inspector")
    from_menu(page, "All objects").click()
    panel.get_by_role("button", name="Namespace", exact=True).click()
    panel.get_by_role("button", name="kube-system", exact=True).click()
    expect(panel.locator(".kick")).to_have_text("Namespace")
