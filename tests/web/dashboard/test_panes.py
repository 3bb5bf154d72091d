"""The panes in a browser. tests/web/dashboard/js/panes.test.mjs tests the layout model."""

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.support.axe import violations
from tests.support.machine import Machine
from tests.support.teaching.labs.column import go_on
from tests.support.web.dashboard.geometry import VIEWPORTS
from tests.support.web.dashboard.menus import from_menu, revealed
from tests.support.web.dashboard.panes import PANES, expect_panes
from tests.support.web.dashboard.staging import wait_for_the_demos_plot

pytestmark = pytest.mark.soak

EDITOR_SIZE = """(scroller) => {
  const line = scroller.querySelector('.cm-line');
  const range = new Range();
  range.selectNodeContents(line);
  const width = scroller.clientWidth - scroller.querySelector('.cm-gutters').offsetWidth;
  const character = range.getBoundingClientRect().width / line.textContent.length;
  return [width / character, scroller.clientHeight / line.offsetHeight];
}"""


def expect_wide_editor(page: Page, lines_min: int = 25, columns_min: int = 80) -> None:
    columns, lines = page.locator("#editor .cm-scroller:visible").evaluate(EDITOR_SIZE)
    assert columns >= columns_min
    assert lines >= lines_min


def width_of(element: Locator) -> float:
    box = element.bounding_box()
    assert box
    return box["width"]


def drag(page: Page, separator: Locator, pixels: int) -> None:
    box = separator.bounding_box()
    assert box
    x, y = box["x"] + box["width"] / 2, box["y"] + 200
    page.mouse.move(x, y)
    page.mouse.down()
    page.mouse.move(x + pixels, y)
    page.mouse.up()


def test_panes_resize_and_collapse_and_are_remembered(page: Page) -> None:
    side, separator = page.locator("#side"), page.get_by_role("separator", name="Inspector width")
    default = width_of(side)
    drag(page, separator, -200)
    assert width_of(side) == pytest.approx(default + 200, abs=2)
    page.keyboard.press("[")
    separator.press("ArrowLeft")
    assert width_of(side) == pytest.approx(default + 320, abs=2)
    expect(separator).to_have_attribute("aria-valuenow", str(round(width_of(side))))

    separator.press("Enter")
    way_back = page.locator("#pane-bar").get_by_role("button", name="Event log")
    expect(way_back).to_be_focused()
    page.get_by_role("button", name="Terminal", exact=True).click()
    page.reload()
    expect_panes(page, "diagram", "terminal")
    way_back.click()
    assert width_of(side) == pytest.approx(default + 320, abs=2)
    separator.dblclick()
    assert width_of(side) == pytest.approx(default, abs=2)

    drag(page, separator, 300)
    revealed(page.locator("#menu [data-pane-toggle=diagram]")).click()
    expect_panes(page, "terminal")
    from_menu(page, "Restore the default layout").click()
    expect_panes(page, "diagram", "inspector")
    assert width_of(side) == pytest.approx(default, abs=2)

    page.evaluate("location.hash = 'edit/deployments.apps/default/web'")
    expect(page.locator("#editor .cm-content")).to_be_focused()
    expect_panes(page, "diagram", "editor")
    page.go_back()
    expect_panes(page, "diagram", "inspector")


def test_a_tooltip_is_accessible(page: Page) -> None:
    wait_for_the_demos_plot(page)
    page.locator("#picture .pod").first.hover()
    expect(page.locator("#tip")).to_be_visible()
    assert violations(page, "#tip") == []


def test_two_incidents_are_in_sight(machine: Machine, page: Page) -> None:
    page.set_viewport_size({"width": 1366, "height": 650})
    cluster = machine.cluster(page.url.split("/")[4])
    services = f"{cluster.url}/api/v1/namespaces/default/services"
    for name in ("one", "two"):
        service = {"metadata": {"name": name}, "spec": {"selector": {"app": name}, "ports": [{"port": 80}]}}
        cluster.session.post(services, json=service).raise_for_status()
    expect(page.locator(".incident-cause").nth(1)).to_be_in_viewport(ratio=1, timeout=60_000)
    page.locator(".incident summary").first.press("Enter")
    duration = page.locator(".incident > .mute").first
    expect(duration).not_to_have_text(duration.inner_text())
    expect(page.locator(".incident .reasons").first).to_be_visible()
    assert violations(page, "#incidents") == []
    for name in ("one", "two"):
        cluster.session.delete(f"{services}/{name}").raise_for_status()


def test_a_notification_is_visible_with_reduced_motion(page: Page) -> None:
    page.emulate_media(reduced_motion="reduce")
    page.evaluate("document.dispatchEvent(new CustomEvent('said', { detail: { message: 'Refused', tone: 'wait' } }))")
    expect(page.locator("#said")).to_have_css("opacity", "1")


def test_lab_fits_a_laptop_a_desktop_and_a_phone(machine: Machine, browser: Browser) -> None:
    page = browser.new_page(viewport=VIEWPORTS["laptop"], reduced_motion="reduce")
    problems: list[str] = []
    page.on("pageerror", lambda error: problems.append(str(error)))
    page.goto(f"http://127.0.0.1:{machine.port}/labs/")
    page.get_by_role("button", name="Start lab: Controllers and desired state").click()
    expect_panes(page, "lesson", "diagram", "terminal")  # the first step has a command
    page.evaluate("location.hash = 'node/worker-1'")
    expect(page.locator("#inspector h2")).to_have_text("worker-1")
    for viewport in ("desktop", "laptop"):
        page.set_viewport_size(VIEWPORTS[viewport])
        expect(page.get_by_role("separator", name="Inspector width")).to_have_count(int(viewport == "desktop"))
        expect_panes(page, "lesson", "diagram", "terminal", "inspector")
        assert width_of(page.locator("#stage")) >= 836
    assert violations(page) == []

    page.evaluate("location.hash = 'edit/deployments.apps/default/web'")
    expect_wide_editor(page, columns_min=49)  # with `editor: nano`, it is beside the diagram
    expect_panes(page, "lesson", "diagram", "editor", "inspector")
    page.get_by_role("button", name="Close the editor").click()

    from_menu(page, "Terminal").click()
    page.get_by_role("separator", name="Lesson width").press("ArrowRight")
    resized = width_of(page.locator("#lab"))
    page.reload()  # the same step does not undo the learner's changes
    expect_panes(page, "lesson", "diagram", "inspector")
    title = page.locator("#lab article h3")
    while (before := title.inner_text()) != "Write a controller":
        go_on(page)
        expect(title).not_to_have_text(before)
    expect_wide_editor(page)
    expect_panes(page, "lesson", "editor")
    assert width_of(page.locator("#lab")) == resized

    page.set_viewport_size(VIEWPORTS["phone"])
    for name in PANES:
        page.locator("#pane-bar").get_by_role("button", name=name).click()
        expect_panes(page, name)
    bar, steps = page.locator(".top").bounding_box(), page.locator("#step-bar").bounding_box()
    assert steps["y"] - bar["y"] < 60  # one row, and below it the lab's steps
    assert page.locator(".top").evaluate("(bar) => bar.scrollHeight < 90 && bar.scrollWidth <= bar.clientWidth")
    speed = page.locator("#speeds").get_by_role("button", name="¼×", include_hidden=True)
    revealed(speed).click()
    expect(speed).to_have_attribute("aria-pressed", "true")

    page.set_viewport_size(VIEWPORTS["laptop"])
    page.goto(f"http://127.0.0.1:{machine.port}/labs/")
    page.locator("form[action$='who-talks-to-etcd/'] button").first.click()
    expect(title).to_be_visible()
    page.evaluate("location.hash = 'edit/services/default/kubernetes'")
    expect_wide_editor(page, lines_min=10)  # without `editor: nano`, it is below the diagram
    assert not problems
    page.close()


def test_link_to_a_manifest_opens_the_editor_in_a_step_that_closes_it(machine: Machine, browser: Browser) -> None:
    with browser.new_page(viewport=VIEWPORTS["laptop"]) as page:
        page.goto(f"http://127.0.0.1:{machine.port}/labs/")
        page.locator("form[action$='who-talks-to-etcd/'] button").first.click()
        expect(page.locator("body")).to_have_attribute("data-link", "live")
        link = f"{page.url}#edit/services/default/kubernetes"
        page.goto(f"http://127.0.0.1:{machine.port}/labs/")
        page.evaluate("localStorage.clear()")  # the step arranges its panes only on the first visit
        page.goto(link)
        expect_wide_editor(page, lines_min=10)
        assert page.url == link
