"""Every scene of the shipped demos, and the dashboard in presentation mode, at the sizes of a projector and a phone.

The scenes come from exports, which cost a fraction of a live page. One script with every view shows that both agree.
"""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from math import inf
from pathlib import Path
from typing import Any
from unittest.mock import patch
from urllib.parse import urlencode

import pytest
from django.core.management import call_command
from django.template.loader import render_to_string
from django.test import Client
from playwright.sync_api import Browser, Page, expect

from core.simulator.faults import act
from core.teaching.demos.export import capture
from core.teaching.demos.export.page import export_demo
from core.teaching.demos.script_registry import SHIPPED, script_named
from core.teaching.demos.views import caption_context
from core.teaching.demos.virtual import VirtualDemo
from core.web.dashboard.matrices.selection import MATRICES
from tests.support.chromium import PATIENCE, chromium
from tests.support.teaching.labs.exports import EVERY_VIEW, open_scene
from tests.support.web.dashboard.demo import working_world
from tests.support.web.dashboard.geometry import VIEWPORTS, cut_off_labels, overlapping_panes, small_text
from tests.support.web.dashboard.recorded_site import Feed, Responses, recorded_site, responses_of

SMALLEST_CAPTION = 0.036  # of the window's height
TWO_FRAMES = "new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))"
ATTEMPTS = 10
CLUSTER, LIVE = "/clusters/test/", "/clusters/live/"
PANELS = ("service/default/web", "node/worker-1", "member/etcd-0", "object/deployments.apps/default/web")
SHOWN = """() => {
  const all = (selector) => [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility());
  const svg = all('#stage svg text').filter((text) => !text.closest('.part-toggle')).map((text) => text.textContent);
  const html = all('h1, #caption .told, #application-notes, #part-content, #matrix-table, #inspector :is(h2, .why, .facts)');
  const height = document.getElementById('stage').offsetHeight;
  return [height, all('#highlights .highlight, .hit.open').length, ...svg.sort(), ...html.map((each) => each.innerText)];
}"""


@pytest.fixture
def browser() -> Iterator[Browser]:
    """Request it after the fixtures that use the database. Nothing moves, so the full frame rate costs little."""
    with chromium(full_frame_rate=True) as started:
        yield started


@pytest.fixture(scope="module")
def database(django_db_setup: None, django_db_blocker: Any) -> Any:
    with django_db_blocker.unblock():
        call_command("migrate", verbosity=0)
    return django_db_blocker


@pytest.fixture(scope="module")
def live_scenes(database: Any) -> list[Responses]:
    """What the server returns at the end of each scene."""
    found, client = [], Client(headers={"Host": "localhost"})
    with (
        database.unblock(),
        patch("core.teaching.demos.views.script_named", return_value=EVERY_VIEW),
        patch("core.teaching.scripts.virtual_cluster.copy_name", return_value="live"),
        VirtualDemo(EVERY_VIEW) as demo,
    ):
        for _ in filter(None, demo.steps()):
            # A snapshot has no events that the caption could wait for.
            context = caption_context(demo.playback) | {"end": 0}
            level, parts = context["presentation"].level, context["presentation"].parts
            paths = ["showing/", "snapshot.json?compact", "timeline.json", "outlook.json"]
            paths += [f"inspect/{context['opens']}", f"part?name={''.join(parts)}", f"matrix.json?name={level}"]
            query = urlencode({"level": level, "focus": context["presentation"].focus}, doseq=True)
            paths += [f"application.json?{query}"]
            responses = {LIVE + path.partition("?")[0]: client.get(LIVE + path).content for path in paths}
            responses[f"{LIVE}showing/do/on"] = render_to_string("labs/caption.html", context).encode()
            found.append(responses)
    return found


@pytest.fixture
def exported(database: Any, name: str, tmp_path: Path) -> tuple[Path, int]:
    """The file, without most of its motion, and the number of its scenes."""
    script, path = script_named(name) if name else EVERY_VIEW, tmp_path / "demo.html"
    with database.unblock(), patch.object(capture, "FRAME_GAP", inf):
        path.write_bytes(export_demo(script, ["en"])["en"])
    return path, len(script.acts)


@pytest.fixture(scope="module")
def failed_node(database: Any) -> Responses:
    with database.unblock():
        world = working_world("test")
        act(world.cluster, "kill", "node/worker-1", now=world.clock.now)
        world.run(60)
        responses = responses_of(world, "", *(f"inspect/{subject}" for subject in PANELS))
        world.cluster.delete()
    return responses


@contextmanager
def presented(browser: Browser, responses: Responses, path: str, viewport: str) -> Iterator[tuple[Page, Feed]]:
    with (
        recorded_site(responses) as origin,
        browser.new_page(viewport=VIEWPORTS[viewport], reduced_motion="reduce") as page,
    ):
        feed = Feed(page)
        page.goto(origin + path)
        feed.wait_for_connection()
        yield page, feed


def problems_of(page: Page, viewport: str) -> list[str]:
    """After a pane changed its size, the diagram can take some frames to follow."""
    for _ in range(ATTEMPTS):
        page.evaluate(TWO_FRAMES)
        problems = overlapping_panes(page) + cut_off_labels(page)
        if viewport != "phone":
            problems += small_text(page)
        if not problems:
            break
    return problems


def scene_problems(page: Page, number: int, viewport: str) -> list[str]:
    caption, name = page.locator(f'#caption .told[data-act="{number - 1}"]'), f"scene {number} on a {viewport}"
    scene = caption.evaluate("(caption) => ({ ...caption.dataset })")
    expect(page.locator(f'body[data-level="{scene["level"]}"]'), name).to_be_attached()
    expect(page.locator("#inspector h2"), name).to_have_count(int(bool(scene["opens"])))
    if scene["level"] in MATRICES:
        expect(page.locator("#matrix td, #matrix-note:not(:empty)").first, name).to_be_visible()
    if scene["parts"].startswith("by-hand/"):
        expect(page.locator("section.by-hand"), name).to_be_visible()
    elif "/" in scene["parts"]:
        expect(page.locator("#part .part-card").first, name).to_be_visible()
    if viewport != "phone":
        if scene["highlight"]:
            expect(page.locator("#highlights .highlight").first, name).to_be_visible()
        size = page.evaluate("parseFloat(getComputedStyle(document.querySelector('#caption .say')).fontSize)")
        assert size >= SMALLEST_CAPTION * VIEWPORTS[viewport]["height"] - 0.1
    return [f"{name}: {problem}" for problem in problems_of(page, viewport)]


@pytest.mark.soak
@pytest.mark.parametrize("name", sorted(path.stem for path in SHIPPED.glob("*.txt")))
def test_every_scene_can_be_read(exported: tuple[Path, int], browser: Browser) -> None:
    path, count = exported
    page, problems = browser.new_page(reduced_motion="reduce"), []
    for viewport, size in VIEWPORTS.items():
        page.set_viewport_size(size)
        for number in range(1, count + 1):
            open_scene(page, path, number)
            problems += scene_problems(page, number, viewport)
    assert not problems, "\n".join(problems)


@pytest.mark.soak
@pytest.mark.parametrize("viewport", VIEWPORTS)
@pytest.mark.parametrize("name", [""], ids=["views"])
def test_live_scenes_can_be_read_and_agree_with_the_export(
    live_scenes: list[Responses], exported: tuple[Path, int], browser: Browser, viewport: str
) -> None:
    served, export = dict(live_scenes[0]), browser.new_page(viewport=VIEWPORTS[viewport], reduced_motion="reduce")
    with presented(browser, served, f"{LIVE}showing/?big=yes", viewport) as (page, feed):
        for number, responses in enumerate(live_scenes, 1):
            served |= responses
            feed.send({"t": "tick"})
            feed.reset(json.loads(responses[f"{LIVE}snapshot.json"]))
            page.keyboard.press("PageDown")
            if viewport != "phone":  # there, only the live page has tabs
                open_scene(export, exported[0], number)
                expected = export.evaluate(SHOWN)
                for _ in range(PATIENCE // 100):
                    if page.evaluate(SHOWN) == expected:
                        break
                    feed.send({"t": "tick"})
                    page.wait_for_timeout(100)
                assert page.evaluate(SHOWN) == expected, f"scene {number}"
            assert not scene_problems(page, number, viewport)


@pytest.mark.soak
def test_second_click_of_a_double_click_skips_nothing(live_scenes: list[Responses], browser: Browser) -> None:
    running = live_scenes[1][f"{LIVE}showing/do/on"].replace(b'data-turn="on"', b'data-turn="skip"')
    served = live_scenes[0] | {f"{LIVE}showing/do/on": running}
    with presented(browser, served, f"{LIVE}showing/?big=yes", "laptop") as (page, _):
        page.locator("[data-turn=on]").click()
        with page.expect_request("**/showing/do/*") as request:
            page.locator("[data-turn=skip]").dispatch_event("click", {"detail": 2})
            page.locator("[data-turn=back]").click()
        assert request.value.url.endswith("/back")


@pytest.mark.soak
@pytest.mark.parametrize("viewport", ["laptop", "desktop"])
def test_past_state_and_panels_can_be_read(failed_node: Responses, browser: Browser, viewport: str) -> None:
    with presented(browser, failed_node, f"{CLUSTER}?big=yes&level=overview", viewport) as (page, _):
        problems = problems_of(page, viewport)
        page.locator("#timeline-toggle").click()
        expect(page.locator("#timeline .marks")).to_contain_text("worker-1 killed")
        problems += problems_of(page, viewport)
        for subject in PANELS:
            page.evaluate("(subject) => { location.hash = subject; }", subject)
            expect(page.locator("#inspector h2")).to_contain_text(subject.rpartition("/")[2])
            expect(page.locator("#picture")).to_contain_text("NotReady")
            problems += [f"{subject}: {problem}" for problem in problems_of(page, viewport)]
        page.locator("#inspector [data-close]").click()
        page.locator("#timeline .marks > span").last.click()
        expect(page.locator("#was")).to_be_visible()
        problems += problems_of(page, viewport)
    assert not problems, "\n".join(problems)
