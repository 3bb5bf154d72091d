"""The main pages of a running instance: what axe-core finds, what is announced, and what has the focus."""

from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect

from tests.support.axe import LABEL_IN_NAME, violations
from tests.support.machine import Machine
from tests.support.manual_pictures.teaching import class_console, drill, post, run_command
from tests.support.web.dashboard.announcements import Announcements
from tests.support.web.dashboard.live_demo import create_demo
from tests.support.web.dashboard.scenes import activities

pytestmark = pytest.mark.system

VIEWS = {
    # level → what it has drawn
    "overview": "#picture .pod",
    "components": "#picture .pod-card",
    "internals": "#picture .lane",
    "application": "#application .app-row",
    "traffic": "#application .app-card",
    "connections": "#matrix td",
    "permissions": "#matrix td",
}


@pytest.fixture
def page(empty_machine: Machine, browser: Browser) -> Iterator[Page]:
    origin, errors = f"http://127.0.0.1:{empty_machine.port}", []
    with browser.new_page(base_url=origin, viewport=activities.SMALL_LAPTOP, reduced_motion="reduce") as page:
        page.on("pageerror", lambda error: errors.append(error))
        page.goto("/labs/")
        yield page
    empty_machine.delete_clusters()
    assert not errors


@pytest.fixture
def cluster_url(empty_machine: Machine, page: Page) -> str:
    create_demo(empty_machine)
    return "/clusters/demo/"


def findings(page: Page) -> list[str]:
    """Return what axe-core finds in both themes."""
    found = []
    for theme in ("light", "dark"):
        page.emulate_media(color_scheme=theme)
        found += [f"{page.url} ({theme}): {each}" for each in violations(page, more_rules=LABEL_IN_NAME)]
    return found


@pytest.mark.soak
def test_axe_finds_nothing_on_the_first_pages_and_in_each_view(page: Page, empty_machine: Machine, cluster_url: str):
    found = []
    for path in ("/", "/learn/"):
        page.goto(path)
        found += findings(page)
    empty_machine.cluster("demo").fault("kill", "node/worker-2")
    for level, drawn in VIEWS.items():
        page.goto(f"{cluster_url}?level={level}")
        expect(page.locator(drawn).first).to_be_attached()
        expect(page.locator("#outlook")).to_contain_text("worker-2")
        found += findings(page)
    for path, drawn in (("history/", "cluster-history .lane"), ("text/", "#twin table")):
        page.goto(f"{cluster_url}{path}")
        expect(page.locator(drawn).first).to_be_attached()
        found += findings(page)
    assert not found, "\n".join(found)


@pytest.mark.soak
@pytest.mark.parametrize("start", [activities.first_lab, drill, activities.demo, class_console])
def test_axe_finds_nothing_in_an_activity(page: Page, start):
    start(page)
    found = findings(page)
    assert not found, "\n".join(found)


@pytest.mark.soak
def test_each_caption_of_a_demo_is_announced_once(page: Page):
    announced = Announcements(page)
    activities.demo(page)
    caption, forward = page.locator("#caption .say"), page.locator('#caption [data-turn="on"]')
    forward.focus()
    for _ in range(2):
        before = caption.inner_text()
        page.keyboard.press("Enter")
        expect(caption).not_to_have_text(before, use_inner_text=True, timeout=60_000)
        text = " ".join((caption.text_content() or "").split())
        announced.wait_for(text)
        expect(forward).to_be_focused(timeout=60_000)
        assert announced.count(text) == 1


@pytest.mark.soak
def test_the_text_view_keeps_the_focus(page: Page, cluster_url: str):
    page.goto(f"{cluster_url}text/")
    page.get_by_role("button", name="Kill node/worker-2").focus()
    for name in ("Restart node/worker-2", "Kill node/worker-2"):
        page.keyboard.press("Enter")
        expect(page.get_by_role("button", name=name)).to_be_focused()
    page.locator("#clock-pause").focus()
    for button in ("#clock-resume", "#clock-pause"):
        page.keyboard.press("Enter")
        expect(page.locator(button)).to_be_focused()

    page.locator("#clock-step").evaluate("(button) => { button.id = 'dropped'; button.focus(); }")
    container = page.locator("#twin > p:has(#clock-step)")
    expect(container).to_be_focused()
    container.evaluate("(element) => element.addEventListener('blur', () => (window.hasBlurred = true))")
    before = container.inner_text()
    expect(container).not_to_have_text(before, use_inner_text=True)
    assert page.evaluate("window.hasBlurred") is None


@pytest.mark.soak
def test_the_text_view_announces_only_what_is_new(page: Page, empty_machine: Machine, cluster_url: str):
    page.goto(f"{cluster_url}text/")
    log = page.get_by_role("list", name="Event log")
    line = log.locator("li:has(a)").first.element_handle()
    text, announced = line.text_content(), Announcements(page)
    empty_machine.cluster("demo").fault("kill", "node/worker-2")
    announced.wait_for("Kubernetes still reports worker-2 as Ready.")
    expect(log).to_contain_text("killed")
    assert line.text_content() == text
    assert announced.count("The machine worker-2 is stopped.") == 1


@pytest.mark.soak
def test_escape_returns_from_the_terminal_to_the_lesson(page: Page):
    url = post(page, "/labs/basics-pods/")
    post(page, f"{url}do/on")
    page.goto(url)
    run_command(page, "kubectl get nodes", "worker-2")
    page.keyboard.press("Escape")
    expect(page.locator("#lab article h3")).to_be_focused()
    run_command(page, "kubectl run web --image=nginx:1.27", "created")
    expect(page.locator("#lab article")).to_have_attribute("data-standing", "passed", timeout=60_000)
    page.keyboard.press("Escape")
    expect(page.get_by_role("button", name="Continue")).to_be_focused()


@pytest.mark.soak
def test_a_panel_keeps_the_focus_after_an_action(page: Page, cluster_url: str):
    page.goto(f"{cluster_url}#node/worker-2")
    panel = page.locator("#inspector")
    panel.get_by_role("button", name="Kill", exact=True).first.press("Enter")
    expect(panel.locator('[data-verb="restart"][data-target="node/worker-2"]').first).to_be_focused()
