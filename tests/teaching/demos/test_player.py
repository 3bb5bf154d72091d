"""An exported demo in a browser, opened as a file."""

import re
from collections.abc import Iterator
from html import escape
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from core.models.schema import update_schema
from core.teaching.demos.export import page as export
from core.teaching.demos.script import read_script
from tests.support.axe import violations
from tests.support.chromium import chromium
from tests.support.teaching.labs.exports import EVERY_VIEW, open_scene

pytestmark = pytest.mark.system

LAST = len(EVERY_VIEW.acts)
PODS = '#picture [data-inspect^="pod/default/"]'
READY_PODS = f"{PODS} [data-pod-state=ready]"
KEEPS_RUNNING = """# Watch
# The caption appears before the Pod starts.

> cluster --members 1 --workers 1 --pause-scenes no

> speed 1
> layout terminal
> run 5s
> open sharing/
> kubectl run web --image=nginx
> run 0s
> level internals
# Watch the Pod start.

> layout editor
> speed 0
# The clock is paused.
"""
LONG = """# Long
# The output and the panel do not fit.

> cluster --members 1 --workers 1 --pause-scenes yes

> run 0s
> speed 1
> kubectl create deployment web --image=nginx -o yaml
> kubectl get service kubernetes -o yaml
> open node/worker-1
> run 10s
> level internals
# Two objects.

> kill node/worker-1
> kubectl get service kubernetes -o yaml
> open node/worker-1
> run 10s
# The node is off.
"""
QUESTIONS = """# Questions
# Each view appears with a question, and then with its answer.

> cluster --members 1 --workers 1 --release 0.5.0

> level overview
> kubectl create deployment web --image=nginx
> run 10s
> kill node/worker-1
> kubectl set image deployment/web nginx=nginx:1.28
> run 15s
# **When does Kubernetes notice?**

# Soon.

> level application
> focus object/nodes/worker-1#cpu+conditions object/deployments.apps/default/web#
# **When does Kubernetes notice?**

> focus object/nodes/worker-1#cpu+conditions object/deployments.apps/default/web#
# Soon.

> level overview
> parts node/worker-1
# **When does Kubernetes notice?**

# Soon.
"""


@pytest.fixture(scope="module")
def folder(django_db_setup: None, django_db_blocker: Any, tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("exports")
    (folder / "watch.txt").write_text(KEEPS_RUNNING)
    (folder / "long.txt").write_text(LONG)
    (folder / "questions.txt").write_text(QUESTIONS)
    with django_db_blocker.unblock(), pytest.MonkeyPatch.context() as patch:
        update_schema()
        files = export.export_demo(EVERY_VIEW, ["en", "de"], home="../index.html")
        files["watch"] = export.export_demo(read_script(folder / "watch.txt"), ["en"])["en"]
        files["long"] = export.export_demo(read_script(folder / "long.txt"), ["en"])["en"]
        files["questions"] = export.export_demo(read_script(folder / "questions.txt"), ["en"])["en"]
        patch.setattr(export, "BYTES_MAX", len(files["watch"]) - 1000)
        files["small"] = export.export_demo(read_script(folder / "watch.txt"), ["en"])["en"]
        patch.setattr(export, "BYTES_MAX", 1000)
        files["large"] = export.export_demo(read_script(folder / "watch.txt"), ["en"])["en"]
    for name, content in files.items():
        (folder / f"{name}.html").write_bytes(content)
    return folder


@pytest.fixture
def page(folder: Path) -> Iterator[Page]:
    """Its time passes only when the test says so. Any error or request fails the test."""
    problems, urls = [], []
    with chromium(full_frame_rate=True) as browser:
        page = browser.new_page()
        page.clock.install(time=0)
        page.clock.pause_at(3600)
        page.on("pageerror", lambda error: problems.append(error.stack))
        page.on("console", lambda message: problems.append(message.text))
        page.on("request", lambda request: request.is_navigation_request() or urls.append(request.url))
        yield page
    assert not problems
    assert not [url for url in urls if not url.startswith(("blob:", "data:"))]


def settled(page: Page) -> int:
    """Return the number of the scene, or 0 while it moves."""
    return int(page.evaluate("'settled' in document.body.dataset && document.body.dataset.scene"))


def test_scene_shows_its_command_then_its_changes_then_its_caption(page: Page, folder: Path) -> None:
    open_scene(page, folder / "en.html", 1)
    page.keyboard.press("ArrowRight")
    expect(page.locator(".typed b")).to_have_text("kubectl scale deployment web --replicas=2")
    expect(page.locator(PODS)).to_have_count(1)
    page.clock.run_for(3600)
    expect(page.locator(PODS)).to_have_count(2)
    expect(page.locator("#caption .say")).to_contain_text("One Pod")
    page.clock.run_for(3500)
    expect(page.locator("#caption .say")).to_have_text("Two Pods run.")
    assert settled(page) == 2
    expect(page.locator("#stage[data-running]")).to_have_count(0)


def test_question_hides_timers_and_gauges(page: Page, folder: Path) -> None:
    answers = {1: ["Ready for", "CPUs"], 3: ["NotReady in", "requested", "min. 1 available"], 5: ["NotReady in"]}
    for question, texts in answers.items():
        for number in (question, question + 1):
            open_scene(page, folder / "questions.html", number)
            shown = [text for text in texts if page.locator("#stage").get_by_text(text).filter(visible=True).count()]
            assert shown == ([] if number == question else texts), f"scene {number}"


@pytest.mark.soak
def test_caption_does_not_wait_for_a_picture_that_stays_the_same(page: Page, folder: Path) -> None:
    open_scene(page, folder / "en.html", 2)
    page.keyboard.press("ArrowRight")
    page.clock.run_for(1500)
    assert settled(page) == 3


@pytest.mark.soak
def test_keys_buttons_and_addresses(page: Page, folder: Path) -> None:
    page.goto(f"{folder.as_uri()}/en.html#nonsense")
    presses = [("ArrowLeft", 1), ("Space", 0), ("PageDown", 2), ("End", LAST), ("ArrowRight", LAST)]
    for key, scene in [*presses, ("PageUp", LAST - 1), ("Home", 1)]:
        page.keyboard.press(key)
        assert settled(page) == scene, key
    page.emulate_media(reduced_motion="reduce")
    page.get_by_role("button", name="Next").click()
    assert settled(page) == 2
    page.reload()
    assert settled(page) == 2


def test_text_stays_text_and_every_control_works(page: Page, folder: Path) -> None:
    open_scene(page, folder / "en.html", 3)
    for selector in ("h1", "#caption .say", "#caption samp", "#application-graph"):
        expect(page.locator(selector)).to_contain_text("<u>")
    expect(page.get_by_text("Recording of a simulated cluster")).to_be_visible()
    expect(page.get_by_role("link")).to_have_attribute("href", "../index.html")
    for number in range(1, LAST + 1):
        open_scene(page, folder / "en.html", number)
        controls = page.get_by_role("button").or_(page.get_by_role("link")).or_(page.locator("input:visible"))
        assert controls.all_inner_texts() == ["Demos", "Licenses", "←", "→"], number
    page.clock.resume()
    assert not violations(page)


@pytest.mark.soak
def test_few_cards_are_enlarged(page: Page, folder: Path) -> None:
    open_scene(page, folder / "en.html", 7)
    assert page.locator("#application-graph").evaluate("(svg) => svg.getScreenCTM().a") > 2


@pytest.mark.soak
def test_one_run_gives_each_language(page: Page, folder: Path) -> None:
    open_scene(page, folder / "de.html", 4)
    expect(page.locator("#application-graph")).to_contain_text("iptables-Regeln")
    expect(page.get_by_role("button", name="Weiter")).to_be_visible()
    expect(page.get_by_role("button", name="Lizenzen")).to_be_visible()


@pytest.mark.soak
def test_autoplay_loops_until_you_pause_it(page: Page, folder: Path) -> None:
    page.goto(f"{folder.as_uri()}/en.html?autoplay#{LAST}")
    page.clock.run_for(3000)
    assert settled(page) == 1
    page.get_by_role("button", name="Pause").click()
    page.clock.run_for(9000)
    assert settled(page) == 1


@pytest.mark.soak
def test_plays_in_a_frame_without_an_address(page: Page, folder: Path) -> None:
    source = escape((folder / "en.html").read_text())
    (folder / "frame.html").write_text(
        f'<meta charset="utf-8"><iframe width="960" height="540" srcdoc="{source}"></iframe>'
    )
    page.goto(f"{folder.as_uri()}/frame.html")
    page.frame_locator("iframe").get_by_role("button", name="Next").dblclick()
    expect(page.frame_locator("iframe").locator("#caption .say")).to_have_text("Two Pods run.")


@pytest.mark.soak
def test_prints_one_landscape_page_for_each_scene(page: Page, folder: Path) -> None:
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto(f"{folder.as_uri()}/en.html#2")
    sizes = re.findall(rb"/MediaBox \[0 0 ([\d.]+) ([\d.]+)\]", page.pdf())
    assert [float(width) > float(height) for width, height in sizes] == [True] * LAST
    assert page.evaluate("document.querySelector('#caption .say').innerText") == "Two Pods run."
    page.emulate_media(media="print")
    pages = page.locator(".printed-page")
    expect(pages.nth(0).locator(PODS)).to_have_count(1)
    for selector in ("#caption .say", "#caption samp", "#application-graph"):
        expect(pages.nth(2).locator(selector).filter(has_text="<u>")).to_be_visible()
    expect(pages.nth(2).locator("#caption .say")).to_have_css("font-family", re.compile("^Inter"))


@pytest.mark.soak
def test_cluster_keeps_running_below_a_caption(page: Page, folder: Path) -> None:
    open_scene(page, folder / "watch.html", 1)
    expect(page.locator(READY_PODS)).to_have_count(0)
    expect(page.locator("#side")).to_be_hidden()
    page.clock.run_for(9000)
    expect(page.locator(READY_PODS)).to_be_visible()


@pytest.mark.soak
def test_file_that_is_too_large_loses_motion_but_no_scene(page: Page, folder: Path) -> None:
    assert (folder / "small.html").stat().st_size <= (folder / "watch.html").stat().st_size - 1000
    open_scene(page, folder / "small.html", 2)
    expect(page.locator(READY_PODS)).to_be_visible()


@pytest.mark.soak
def test_fault_is_labeled_as_an_action_of_the_simulator(page: Page, folder: Path) -> None:
    open_scene(page, folder / "long.html", 2)
    commands = ["Simulator action: kill node/worker-1", "kubectl get service kubernetes -o yaml"]
    expect(page.locator(".typed b")).to_have_text(commands)


@pytest.mark.soak
def test_long_output_scrolls_and_leaves_room_for_the_diagram(page: Page, folder: Path) -> None:
    open_scene(page, folder / "long.html", 1)
    assert page.evaluate("document.querySelector('#caption').offsetHeight / innerHeight") < 0.5
    panes = page.locator(".scene-commands, #side")
    assert (
        panes.evaluate_all("(panes) => panes.map((pane) => (pane.scrollTo(0, 90), pane.scrollTop > 0))") == [True] * 2
    )
    page.keyboard.press("End")
    assert panes.evaluate_all("(panes) => panes.map((pane) => pane.scrollTop)") == [0, 0]


@pytest.mark.soak
def test_print_shrinks_long_output_and_panels(page: Page, folder: Path) -> None:
    page.set_viewport_size({"width": 1366, "height": 650})
    open_scene(page, folder / "long.html", 1)
    page.pdf()
    page.emulate_media(media="print")
    panes = page.locator(".printed-page").first.locator(".scene-commands, #side")
    hidden = "(pane) => [pane.scrollWidth - pane.clientWidth, pane.scrollHeight - pane.clientHeight]"
    assert [pane.evaluate(hidden) for pane in panes.all()] == [[0, 0], [0, 0]]


@pytest.mark.soak
def test_space_goes_forward_after_a_click_on_back(page: Page, folder: Path) -> None:
    open_scene(page, folder / "en.html", 3)
    page.get_by_role("button", name="Back").click()
    page.keyboard.press("Space")
    assert page.get_attribute("body", "data-scene") == "3"


def test_file_has_a_warning_about_its_size(folder: Path) -> None:
    assert 'name="warning"' not in (folder / "long.html").read_text()
    assert "some scenes have no motion" in (folder / "small.html").read_text()
    assert "even without motion" in (folder / "large.html").read_text()


@pytest.mark.soak
def test_policy_of_a_host_leaves_only_the_title_and_advice(folder: Path) -> None:
    def visit(policy: str, body: str) -> Page:
        page = browser.new_page()
        headers = {"Content-Type": "text/html", "Content-Security-Policy": policy}
        page.route("http://127.0.0.1/**", lambda route: route.fulfill(body=body, headers=headers))
        page.goto("http://127.0.0.1/watch.html")
        return page

    text = (folder / "watch.html").read_text()
    blocking = "script-src 'self'", "script-src 'unsafe-inline'", "default-src 'self' 'unsafe-inline' data:", "sandbox"
    documented = "default-src data:; script-src 'unsafe-inline' blob:; style-src blob:"
    advice = re.compile(r"^Watch\s+This recording cannot play here\. Download the file[^.]+\.$")
    with chromium() as browser:
        for policy in blocking:
            page = visit(policy, text)
            assert advice.match(page.inner_text("body")), policy
            assert page.locator("svg:visible, button:visible").count() == 0
        expect(visit(documented, text).locator("#caption .say")).to_have_text("Watch the Pod start.", timeout=60_000)
        expect(visit(documented, text.replace('"payload">', '"payload">AAAA')).locator("body")).to_contain_text(
            "damaged"
        )
