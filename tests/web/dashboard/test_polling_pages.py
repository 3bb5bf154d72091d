"""A lab polls for its open part, and a demo for its scene. The pages run on recorded responses."""

from types import SimpleNamespace

import pytest
from django.template.loader import render_to_string
from playwright.sync_api import Route, expect

from core.teaching.demos.script_registry import script_named
from core.teaching.demos.views import caption_context
from tests.support.chromium import chromium
from tests.support.teaching.labs.playing import settle, shown
from tests.support.web.dashboard.recorded_site import responses_of
from tests.support.web.dashboard.scenes import clusters
from tests.support.web.dashboard.scenes.sheet import Scene, opened

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]

PART = "node/worker-2"
NEXT_STEP = """(parts) => {
  document.querySelector('#lab article').dataset.parts = parts;
  document.querySelector('#lab article h3').append('+');
  document.dispatchEvent(new CustomEvent('htmx:after:swap', {detail: {}}));
}"""
COUNT_REQUESTS = """() => {
  const send = fetch;
  window.partRequests = 0;
  window.fetch = (address, options) => {
    window.partRequests += String(address).includes('/part?');
    return send(address, options);
  };
}"""


@pytest.mark.soak
def test_lab_refreshes_a_changed_node_after_two_and_a_half_seconds_until_it_closes() -> None:
    world = clusters.game_day()
    responses = responses_of(world, "lab/", f"part?name={PART}")
    later = responses_of(clusters.after(world, 40), f"part?name={PART}")
    with chromium(level="") as browser, opened(browser, Scene(clusters.game_day, {}, "lab/"), responses) as page:
        page.clock.install(time=0)
        page.clock.pause_at(3600)
        page.evaluate(COUNT_REQUESTS)
        page.evaluate(NEXT_STEP, PART)
        expect(page.locator("#part")).to_contain_text("API: Ready")
        responses |= later
        page.clock.run_for(2400)
        assert page.evaluate("partRequests") == 1
        page.clock.run_for(100)
        expect(page.locator("#part")).to_contain_text("API: NotReady")
        page.evaluate(NEXT_STEP, "")
        page.clock.fast_forward(10_000)
        assert page.evaluate("partRequests") == 2


def test_early_press_takes_effect_when_the_scene_has_finished() -> None:
    play, driver = shown(script_named("rollout"))
    driver.cluster.name = "test"
    driver.cluster.save(update_fields=["name"])
    responses = responses_of(SimpleNamespace(cluster=driver.cluster, now=driver.now()), "showing/")
    captions = [render_to_string("labs/caption.html", caption_context(play))]
    for scene in range(2):
        settle(play, driver)
        captions.append(render_to_string("labs/caption.html", caption_context(play)))
        play.go_on(scene)
    running, finished, second = captions
    responses["/clusters/test/showing/do/follow"] = running.encode()

    def move_on(route: Route) -> None:
        has_finished = responses["/clusters/test/showing/do/follow"] == finished.encode()
        route.fulfill(body=second if has_finished else running)

    with chromium(level="") as browser, opened(browser, Scene(clusters.game_day, {}, "showing/"), responses) as page:
        page.route("**/do/on", move_on)
        with page.expect_response("**/do/follow"):
            page.keyboard.press("ArrowRight")
        responses["/clusters/test/showing/do/follow"] = finished.encode()
        expect(page.locator("#caption")).to_contain_text("You want to update", timeout=30_000)
