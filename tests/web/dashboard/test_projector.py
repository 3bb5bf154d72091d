"""Every scene of the shipped demos, and the dashboard in presentation mode, at the sizes of a projector and a phone."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

import pytest
from django.core.management import call_command
from django.template.loader import render_to_string
from playwright.sync_api import Browser, Page, expect

from core.simulator.faults import act
from core.teaching.labs.demos.script_registry import demo_scripts
from core.teaching.labs.demos.views import told
from tests.support.chromium import chromium
from tests.support.teaching.labs.playing import settle, shown
from tests.support.web.dashboard.demo import working_world
from tests.support.web.dashboard.geometry import VIEWPORTS, cut_off_labels, overlapping_panes
from tests.support.web.dashboard.recorded_site import Feed, Responses, recorded_site, responses_of

pytestmark = pytest.mark.slow

SMALLEST_TEXT = 0.022  # of the window's height, as docs/reference/dashboard.md promises
SMALLEST_CAPTION = 0.036
SMALL_TEXT = Path(__file__).with_name("small_text.js").read_text()
TWO_FRAMES = "new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))"
ATTEMPTS = 10
CLUSTER = "/clusters/test/"
PANELS = ("service/default/web", "node/worker-1", "member/etcd-0", "object/deployments.apps/default/web")


@pytest.fixture(scope="module")
def browser(scenes: dict[str, Responses], failed_node: Responses) -> Iterator[Browser]:
    """It starts after the clusters were recorded. Nothing moves, so the full frame rate costs little and saves waiting."""
    with chromium(full_frame_rate=True) as started:
        yield started


@pytest.fixture(scope="module")
def database(django_db_setup: None, django_db_blocker: Any) -> Any:
    with django_db_blocker.unblock():
        call_command("migrate", verbosity=0)
    return django_db_blocker


@pytest.fixture(scope="module")
def scenes(database: Any) -> dict[str, Responses]:
    """What the server returns at the end of each scene. A scene that leaves the diagram as it is has only a caption."""
    found: dict[str, Responses] = {}
    with database.unblock():
        for script in demo_scripts():
            play, driver = shown(script)
            for number in range(len(script.acts)):
                settle(play, driver)
                context = told(play) | {"end": 0}  # a snapshot has no events that the caption could wait for
                paths = [f"inspect/{context['opens']}"] if context["opens"] else []
                paths += [] if found else ["showing/"]
                paths += [f"part?name={part}" for part in context["presentation"].parts if "/" in part]
                is_changed = any(action.word != "highlight" for action in play.act.actions)
                responses = responses_of(driver.world, *paths) if is_changed else {}
                if (level := context["presentation"].level) in ("application", "traffic"):
                    query = urlencode({"level": level, "focus": context["presentation"].focus}, doseq=True)
                    responses |= responses_of(driver.world, f"application.json?{query}")
                responses[f"{CLUSTER}showing/do/on"] = render_to_string("labs/caption.html", context).encode()
                found[f"{script.name} {number + 1}"] = responses
                driver.world.run(2 * driver.speed)  # the audience reads
                play.go_on(number)
            driver.cluster.delete()
    return found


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
        page.goto(origin + CLUSTER + path)
        feed.wait_for_connection()
        yield page, feed


def problems_of(page: Page, viewport: str) -> list[str]:
    """After a pane changed its size, the diagram can take some frames to follow."""
    for _ in range(ATTEMPTS):
        page.evaluate(TWO_FRAMES)
        problems = overlapping_panes(page) + cut_off_labels(page)
        if viewport != "phone":
            problems += page.evaluate(SMALL_TEXT, SMALLEST_TEXT * VIEWPORTS[viewport]["height"])
        if not problems:
            break
    return problems


@pytest.mark.parametrize("viewport", VIEWPORTS)
def test_every_scene_can_be_read(scenes: dict[str, Responses], browser: Browser, viewport: str) -> None:
    served = dict(next(iter(scenes.values())))
    problems = []
    with presented(browser, served, "showing/?big=yes", viewport) as (page, feed):
        caption = page.locator("#caption .told")
        for name, responses in scenes.items():
            served |= responses
            feed.send({"t": "tick"})
            if snapshot := responses.get(f"{CLUSTER}snapshot.json"):
                feed.reset(json.loads(snapshot))
            page.keyboard.press("PageDown")
            expect(caption).to_have_attribute("data-act", str(int(name.split()[1]) - 1))
            expect(page.locator("#inspector h2")).to_have_count(int(any("/inspect/" in path for path in responses)))
            expect(page.locator("body")).to_have_attribute("data-level", caption.get_attribute("data-level") or "")
            if f"{CLUSTER}part" in responses:
                expect(page.locator("#part .part-card").first).to_be_visible()
            if caption.get_attribute("data-highlight") and viewport != "phone":
                expect(page.locator("#highlights .highlight").first, name).to_be_visible()
            problems += [f"{name}: {problem}" for problem in problems_of(page, viewport)]
        if viewport != "phone":
            size = page.locator("#caption .say").evaluate("(say) => parseFloat(getComputedStyle(say).fontSize)")
            assert size >= SMALLEST_CAPTION * VIEWPORTS[viewport]["height"] - 0.1
    assert not problems, "\n".join(problems)


@pytest.mark.parametrize("viewport", ["laptop", "desktop"])
def test_past_state_and_panels_can_be_read(failed_node: Responses, browser: Browser, viewport: str) -> None:
    with presented(browser, failed_node, "?big=yes&level=overview", viewport) as (page, _):
        expect(page.locator("#timeline .marks")).to_contain_text("worker-1 killed")
        problems = problems_of(page, viewport)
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
