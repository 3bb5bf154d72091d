"""The level `objects`, which shows the Application view, and a lab step's level and highlights, in a browser."""

import re

import pytest
from playwright.sync_api import Page, expect

from core.teaching.exercise_format.loading.registry import lab_named
from tests.support.axe import violations
from tests.support.machine import Machine, eventually
from tests.support.web.dashboard.geometry import VIEWPORTS, cut_off_labels

LOADED = "performance.getEntriesByType('resource').some((entry) => entry.name.includes('/application/view'))"
IS_RINGED = """(subject) => {
  const boxes = (selector) => [...document.querySelectorAll(selector)].map((one) => one.getBoundingClientRect());
  const [shown, rings] = [boxes(`#stage [data-inspect="${subject}"]`), boxes('#highlights .highlight')];
  const isAround = (ring, box) => ['left', 'top'].every((side) => Math.abs(ring[side] - box[side]) < 16);
  return shown.some((box) => box.width && rings.some((ring) => isAround(ring, box)));
}"""


@pytest.mark.soak
def test_the_object_view_follows_the_cluster_and_opens_its_panels(page: Page, machine: Machine) -> None:
    demo, graph = machine.cluster("demo"), page.locator("#application-graph")
    assert not page.evaluate(LOADED)
    page.goto(f"http://127.0.0.1:{machine.port}/clusters/demo/?level=objects")
    expect(graph.locator('[data-contains~="object/deployments.apps/default/web"]')).to_be_visible(timeout=60_000)
    assert page.evaluate(LOADED)

    graph.locator('[data-inspect^="pod/default/web-"]').first.press("Enter")
    expect(page.locator("#inspector h2")).to_have_text(re.compile(r"web-\w+"))

    service = {"metadata": {"name": "typo"}, "spec": {"selector": {"app": "wbe"}, "ports": [{"port": 80}]}}
    demo.post("/api/v1/namespaces/default/services", service).raise_for_status()
    expect(graph.locator('.app-row[data-tone="bad"]', has_text="app=wbe")).to_be_attached()
    graph.locator('[data-inspect="service/default/typo"]').first.press("Enter")
    expect(page.locator("#inspector")).to_contain_text("No Pod matches the selector app=wbe")

    page.locator("#application-bar select").select_option("kube-public")
    expect(graph.locator('[data-inspect^="pod/clients/"]')).to_have_count(0)
    page.locator("#application-bar select").select_option("")
    expect(graph.locator('[data-inspect^="pod/clients/"]').first).to_be_attached()
    assert violations(page) == []
    page.locator("#inspector [data-close]").click()
    for size in VIEWPORTS.values():
        page.set_viewport_size(size)
        eventually(lambda: not cut_off_labels(page, "#application"))
    demo.kubectl("delete", "service", "typo")  # its incident would take the focus in the other tests


@pytest.mark.soak
def test_the_overview_shows_the_field_at_the_editors_cursor(page: Page, machine: Machine) -> None:
    page.goto(f"http://127.0.0.1:{machine.port}/clusters/demo/?level=objects")
    for path, field in (("services", "targetPort"), ("deployments.apps", "replicas")):
        page.evaluate(f"location.hash = 'edit/{path}/default/web'")
        page.locator("#editor .cm-line", has_text=f" {field}: ").first.click()
        expect(page.locator(".app-row.is-selected")).to_contain_text(field)


@pytest.mark.soak
def test_a_double_click_opens_a_card_and_a_new_scope_starts_at_the_top(page: Page, machine: Machine) -> None:
    page.set_viewport_size({"width": 1366, "height": 450})
    page.goto(f"http://127.0.0.1:{machine.port}/clusters/demo/?level=objects")
    toggle = page.locator('[data-card^="stack/default/"] .app-toggle').first
    for count in (1, 2):
        toggle.dispatch_event("click", {"detail": count})
    expect(page.locator(".app-row", has_text="podIP")).to_be_attached()
    pane = page.locator("#application > [data-scrolls]")
    assert pane.evaluate("(pane) => { pane.scrollTop = 9999; return pane.scrollTop; }") > 0
    scroll_after_change = """(select) => {
      select.dispatchEvent(new Event('change'));
      return document.querySelector('#application > [data-scrolls]').scrollTop;
    }"""
    assert page.locator("#application-bar select").evaluate(scroll_after_change) == 0


@pytest.mark.soak
def test_a_step_sets_its_level_once_and_its_highlights_follow_the_learners_level(page: Page, machine: Machine) -> None:
    lab = lab_named("a-rollout-gone-wrong")
    page.goto(f"http://127.0.0.1:{machine.port}/labs/")
    page.get_by_role("button", name=f"Start lab: {lab.title}").click()
    body, first = page.locator("body"), lab.steps[0].presentation
    expect(body).to_have_attribute("data-level", first.level)
    expect(page.locator("#highlights .highlight").first).to_be_attached()

    page.evaluate(
        "import(new URL('presentation.js', document.querySelector('[src*=theme]').src))"
        ".then((it) => it.present({highlight: ['component/kubelet/*-1']}))"
    )
    page.locator("#show-cluster").click()
    page.wait_for_function(IS_RINGED, arg="component/kubelet/worker-1")
    expect(page.locator('#picture [data-inspect="service/default/kubernetes"]')).to_have_count(0)
    page.keyboard.press("V")
    page.wait_for_function(IS_RINGED, arg="node/worker-1")
    page.evaluate("htmx.ajax('GET', lab.dataset.step, {source: lab, target: lab, swap: 'innerMorph'})")
    expect(body).to_have_attribute("data-level", "overview")

    page.locator("#lab-on").click()
    expect(page.locator("#lab h3").first).to_have_text(lab.steps[1].title)
    expect(body).to_have_attribute("data-level", "overview")  # the learner has left the Application view
    page.locator("#show-application").click()
    expect(body).to_have_attribute("data-level", lab.steps[1].presentation.level)


@pytest.mark.soak
def test_an_incident_does_not_hide_the_edited_object(page: Page, machine: Machine) -> None:
    demo = machine.cluster("demo")
    service = {"metadata": {"name": "other"}, "spec": {"selector": {"app": "wbe"}, "ports": [{"port": 80}]}}
    demo.post("/api/v1/namespaces/default/services", service).raise_for_status()
    page.goto(f"http://127.0.0.1:{machine.port}/clusters/demo/?level=objects")
    expect(page.locator("#application-bar")).to_contain_text("the objects of this incident", timeout=120_000)
    for path, field in (("services", "targetPort"), ("deployments.apps", "replicas")):
        page.evaluate(f"location.hash = 'edit/{path}/default/web'")
        page.locator("#editor .cm-line", has_text=f" {field}: ").first.click()
        expect(page.locator(".app-row.is-selected")).to_contain_text(field)
    demo.kubectl("delete", "service", "other")
