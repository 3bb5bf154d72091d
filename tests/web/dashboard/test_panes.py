"""The panes in a browser. tests/web/dashboard/js/panes.test.mjs tests the layout model."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.support.axe import violations
from tests.support.machine import Machine
from tests.support.web.dashboard.geometry import VIEWPORTS
from tests.support.web.dashboard.panes import PANES, expect_panes
from tests.support.web.dashboard.staging import stage

pytestmark = pytest.mark.slow

EDITOR_SIZE = """(scroller) => {
  const line = scroller.querySelector('.cm-line');
  const range = new Range();
  range.selectNodeContents(line);
  const width = scroller.clientWidth - scroller.querySelector('.cm-gutters').offsetWidth;
  const character = range.getBoundingClientRect().width / line.textContent.length;
  return [width / character, scroller.clientHeight / line.offsetHeight];
}"""


def expect_wide_editor(page: Page, lines_min: int = 25) -> None:
    columns, lines = page.locator("#editor .cm-scroller:visible").evaluate(EDITOR_SIZE)
    assert columns >= 80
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
    way_back = page.locator("#pane-bar").get_by_role("button", name="Inspector")
    expect(way_back).to_be_focused()
    page.get_by_role("button", name="Terminal", exact=True).click()
    page.reload()
    expect_panes(page, "diagram", "terminal")
    way_back.click()
    assert width_of(side) == pytest.approx(default + 320, abs=2)
    separator.dblclick()
    assert width_of(side) == pytest.approx(default, abs=2)

    drag(page, separator, 300)
    page.get_by_role("button", name="Collapse the diagram").click()
    expect_panes(page, "terminal")
    page.locator("#menu summary").click()
    page.get_by_role("button", name="Restore the default layout").click()
    expect_panes(page, "diagram", "inspector")
    assert width_of(side) == pytest.approx(default, abs=2)

    page.evaluate("location.hash = 'edit/deployments.apps/default/web'")
    expect(page.locator("#editor .cm-content")).to_be_focused()
    expect_panes(page, "diagram", "editor")
    page.go_back()
    expect_panes(page, "diagram", "inspector")


@pytest.fixture
def first_visit(machine: Machine, browser: Browser) -> Iterator[Page]:
    with stage(machine, browser, has_hints=True) as (page, problems):
        yield page
        assert not problems, problems


def test_hints_come_one_at_a_time_at_every_level(first_visit: Page) -> None:
    page = first_visit
    hints = page.locator("#pointers p:visible")
    for level in ("Overview", "Components", "Objects", "Internals"):
        page.locator("#levels").get_by_role("button", name=level).click()
        expect(hints).to_have_text(
            ["Click anything in the diagram to see what it is doing and why, or to make it fail."]
        )
    expect(page.locator("#picture .lane").first).to_be_visible()
    page.locator("#picture .pod").first.hover()  # the hint is beside the last one
    expect(page.locator("#tip")).to_be_visible()
    assert violations(page, "#tip, #pointers") == []

    page.set_viewport_size(VIEWPORTS["phone"])
    for text in ("Choose how much detail", "Open the terminal", "Pause the clock"):
        page.get_by_role("button", name="Next hint").click()
        expect(hints).to_contain_text(text)
        expect(page.locator("#pointers")).to_be_in_viewport(ratio=1)
    page.get_by_role("button", name="Got it").click()
    expect(hints).to_have_count(0)
    assert page.evaluate("localStorage.getItem('cluster-viz.pointers')")


def test_two_incidents_are_in_sight_and_no_hint_covers_them(machine: Machine, first_visit: Page) -> None:
    page = first_visit
    page.set_viewport_size({"width": 1366, "height": 650})
    expect(page.locator("#pointers")).to_be_visible()
    cluster = machine.cluster(page.url.split("/")[4])
    services = f"{cluster.url}/api/v1/namespaces/default/services"
    for name in ("one", "two"):
        service = {"metadata": {"name": name}, "spec": {"selector": {"app": name}, "ports": [{"port": 80}]}}
        cluster.session.post(services, json=service).raise_for_status()
    expect(page.locator(".incident-cause").nth(1)).to_be_in_viewport(ratio=1, timeout=60_000)
    expect(page.locator("#pointers")).to_be_hidden()
    page.locator(".incident summary").first.press("Enter")
    duration = page.locator(".incident > .mute").first
    expect(duration).not_to_have_text(duration.inner_text())
    expect(page.locator(".incident .reasons").first).to_be_visible()
    assert violations(page, "#incidents") == []
    for name in ("one", "two"):
        cluster.session.delete(f"{services}/{name}").raise_for_status()
    expect(page.locator("#pointers")).to_be_visible()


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
    expect_wide_editor(page, lines_min=10)
    expect_panes(page, "lesson", "diagram", "editor", "inspector")
    page.get_by_role("button", name="Close the editor").click()

    page.get_by_role("button", name="Terminal", exact=True).click()
    page.get_by_role("separator", name="Lesson width").press("ArrowRight")
    resized = width_of(page.locator("#lab"))
    page.reload()  # the same step does not undo the learner's changes
    expect_panes(page, "lesson", "diagram", "inspector")
    title = page.locator("#lab article h3")
    while (before := title.inner_text()) != "Write a controller":
        page.locator("#lab-on").click()
        expect(title).not_to_have_text(before)
    expect_wide_editor(page)
    expect_panes(page, "lesson", "editor")
    assert width_of(page.locator("#lab")) == resized

    page.set_viewport_size(VIEWPORTS["phone"])
    for name in PANES:
        page.locator("#pane-bar").get_by_role("button", name=name).click()
        expect_panes(page, name)
    assert page.locator(".top").evaluate("(bar) => bar.scrollHeight < 60 && bar.scrollWidth <= bar.clientWidth")
    page.locator("#menu summary").click()
    speed = page.locator("#menu").get_by_role("button", name="¼×")
    speed.click()
    expect(speed).to_have_attribute("aria-pressed", "true")
    assert not problems
    page.close()
