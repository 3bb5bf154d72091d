"""The diagram marks each incident, keeps its shapes and words apart, and leaves out what would answer a question."""

from contextlib import contextmanager
from dataclasses import replace

import pytest
from playwright.sync_api import expect

from tests.support.chromium import chromium
from tests.support.web.dashboard.recorded_site import responses_of
from tests.support.web.dashboard.scenes import clusters
from tests.support.web.dashboard.scenes.sheet import SCENES, opened, record

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]
HIGHLIGHT = """async (subject) => {
  const script = document.querySelector('script[src*=stage-page]');
  (await import(new URL('presentation.js', script.src))).present({ highlight: [subject] });
  document.getElementById('highlights').style.pointerEvents = 'all';
}"""
IS_COVERED = """(element) => {
  const { x, y, width, height } = element.getBoundingClientRect();
  return Boolean(document.elementFromPoint(x + width / 2, y + height / 2).closest('#highlights'));
}"""


@contextmanager
def page_of(world, level):
    responses = responses_of(world, "", f"application.json?level={level}")
    scene = replace(SCENES["lost-node"], path=f"?level={level}")
    with chromium(full_frame_rate=True, level="") as browser, opened(browser, scene, responses) as page:
        yield page


@pytest.mark.soak
@pytest.mark.parametrize(("target", "name"), [("node/worker-2", "worker-2"), ("scheduler", "scheduler")])
def test_the_application_view_names_a_broken_node_or_component(target, name):
    with page_of(clusters.after(clusters.two_tiers(), 5, f"kill {target}"), "traffic") as page:
        expect(page.locator("#application-incident:visible")).to_contain_text(name, ignore_case=True)


def test_an_open_part_hides_its_marks_during_a_question():
    responses = record(["open-node"])["open-node"]
    with chromium(full_frame_rate=True, level="") as browser, opened(browser, SCENES["open-node"], responses) as page:
        marks = page.locator("#part :is(.mark-tick, .mark-segment, .mark-ring):visible")
        expect(marks).not_to_have_count(0)
        page.evaluate("document.body.toggleAttribute('data-prediction')")
        expect(marks).to_have_count(0)


@pytest.mark.soak
def test_the_name_of_a_pod_keeps_its_distance_from_the_suffix():
    world = clusters.two_tiers()
    clusters.deploy(world, "little-filter", 1)
    with page_of(clusters.after(world, 10), "components") as page:
        name = page.locator(".pod-card > text", has_text="little-filter")
        gap = name.evaluate("(name) => name.nextSibling.getBBox().x - name.getBBox().x - name.getBBox().width")
        assert gap == pytest.approx(4, abs=1)


@pytest.mark.soak
def test_a_highlight_passes_behind_a_badge_and_a_port():
    with page_of(clusters.lost_node(), "traffic") as page:
        page.wait_for_selector(".app-incident")
        page.evaluate(HIGHLIGHT, "service/default/*")
        expect(page.locator("#highlights .highlight").first).to_be_visible()
        selectors = (".app-card > .room", ".app-incident > circle", ".app-port")
        assert [page.locator(each).first.evaluate(IS_COVERED) for each in selectors] == [True, False, False]


@pytest.mark.soak
def test_the_highlight_of_a_pod_keeps_clear_of_the_text_above_it():
    with page_of(clusters.two_tiers(), "components") as page:
        page.evaluate(HIGHLIGHT, "pod/default/web-*")
        ring = page.locator("#highlights .highlight").first.bounding_box()
        text = page.locator("#picture text", has_text="CPUs requested").first.bounding_box()
        assert ring["y"] > text["y"] + text["height"] + 4
