"""What the browser adds to an open node: a moving pull, folding, power buttons, selection and highlights."""

import json
from collections.abc import Iterator
from typing import Any

import pytest
from django.core.management import call_command
from playwright.sync_api import Browser, Page, expect

from tests.support.axe import violations
from tests.support.chromium import chromium
from tests.support.web.dashboard.geometry import cut_off_labels, scrolling_views
from tests.support.web.dashboard.open_node import PART, on_node, pulling
from tests.support.web.dashboard.recorded_site import Responses, responses_of
from tests.support.web.dashboard.scenes.sheet import Scene, opened, resize

SCENE = Scene(pulling, {}, part=PART)
SNAPSHOT = "/clusters/test/snapshot.json"
FIRST_LAYER = "document.querySelector('#part [data-row=pull] progress').value"
NEXT_PAUSE = """new Promise((resolve) => {
  const set = setTimeout;
  window.setTimeout = (run, pause) => {
    if (String(run).includes('shownAt')) resolve(pause);
    return set(run, pause);
  };
})"""
HIGHLIGHTED = """async (pattern) => {
  const { src } = document.querySelector('script[src$="/stage-page.js"]');
  const { elementsFor } = await import(new URL('spotlight.js', src));
  const found = elementsFor([pattern]).filter((element) => element.closest('#part'));
  return found.map((element) => element.dataset.row ?? element.dataset.contains);
}"""


@pytest.fixture(scope="module")
def recorded(django_db_setup: None, django_db_blocker: Any) -> Responses:
    """A node with a pull, and with more Pods than a low window can unfold."""
    with django_db_blocker.unblock():
        call_command("migrate", verbosity=0)
        world = pulling()
        for number in range(4):
            on_node(world, f"other-{number}", containers=[{"name": "nginx", "image": "nginx:1.27"}])
        world.run(0.01)
        responses = responses_of(world, "", f"part?name={PART}&show=pod/default/hello")
        world.cluster.delete()
    return responses


@pytest.fixture(scope="module")
def browser(recorded: Responses) -> Iterator[Browser]:
    with chromium(full_frame_rate=True, level="") as started:
        yield started


def filled_after(page: Page, milliseconds: int) -> float:
    """Move the page's frozen clock, and return how full the first missing layer is after two of its ticks."""
    page.evaluate("(later) => { performance.now = () => 1000 + later; }", milliseconds)
    page.evaluate("new Promise((resolve) => setTimeout(() => setTimeout(resolve, 110), 110))")
    return page.evaluate(FIRST_LAYER)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("is_paused", "motion"), [(False, "no-preference"), (True, "no-preference"), (False, "reduce")]
)
def test_pull_follows_the_clusters_clock(recorded: Responses, browser: Browser, is_paused: bool, motion: Any) -> None:
    snapshot = json.loads(recorded[SNAPSHOT])
    snapshot["status"]["clock"] |= {"paused": is_paused, "speed": 1}
    with opened(browser, SCENE, recorded | {SNAPSHOT: json.dumps(snapshot).encode()}) as page:
        page.emulate_media(reduced_motion=motion)
        first, second, last = (filled_after(page, milliseconds) for milliseconds in (0, 150, 900))
    assert first < 1
    assert (second > first) == (not is_paused and motion != "reduce")
    assert last == (first if is_paused else 1)


@pytest.mark.soak
def test_the_pause_after_a_changed_node_is_a_quarter_longer(recorded: Responses, browser: Browser) -> None:
    with opened(browser, SCENE, recorded) as page:
        assert page.evaluate(NEXT_PAUSE) == 875


@pytest.mark.soak
def test_node_fits_and_offers_buttons_selection_and_highlights(recorded: Responses, browser: Browser) -> None:
    with opened(browser, SCENE, recorded) as page:
        resize(page, "low")
        assert scrolling_views(page) + cut_off_labels(page, "#part") + violations(page, "#part") == []
        expect(page.locator("#part [data-row=pull]")).to_be_in_viewport()
        expect(page.locator("#part [data-fit]").first).to_be_attached()

        runtime = "component/runtime/worker-1"
        patterns = [runtime, f"{runtime}#pull", "component/kube-proxy/worker-1#rules", "pod/default/hello#steps"]
        assert [page.evaluate(HIGHLIGHTED, each) for each in patterns] == [[runtime], ["pull"], ["rules"], ["steps"]]

        with page.expect_request("**/do/fault") as sent:
            page.locator("#part").get_by_role("button", name="Kill runtime/worker-1").press("Enter")
        assert "verb=kill&target=runtime%2Fworker-1" in str(sent.value.post_data)

        with page.expect_request(lambda request: "show=service%2Fdefault%2Fkubernetes" in request.url) as sent:
            page.locator("#part .node-kernel > a", has_text="kubernetes").press("Enter")
        assert page.locator(".open-node").get_attribute("data-version") in sent.value.url


def test_prediction_hides_the_containers_and_rules(recorded: Responses, browser: Browser) -> None:
    with opened(browser, SCENE, recorded) as page:
        facts = [page.locator(f"#part .node-{name}").first for name in ("container", "steps", "service")]
        for fact in facts:
            expect(fact).to_be_visible()
        page.evaluate("document.body.toggleAttribute('data-prediction')")
        for fact in facts:
            expect(fact).to_be_hidden()


@pytest.mark.soak
def test_a_lab_can_omit_the_details_of_containers(recorded: Responses, browser: Browser) -> None:
    with opened(browser, SCENE, recorded) as page:
        details = page.locator("#part :is(.node-limits, .writable-layer, .node-sandbox[data-exists] > p span)")
        hidden = "(all) => all.every((each) => !each.checkVisibility())"
        assert not details.evaluate_all(hidden)
        page.evaluate("document.body.dataset.omit = 'system-pods container-details'")
        assert details.evaluate_all(hidden)
        expect(page.locator("#part [data-row=pull]").first).to_be_visible()
