"""In a browser, the card keeps its controls in sight in every box that the diagram gives it."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from urllib.parse import urlsplit

import pytest
from django.test import Client
from playwright.sync_api import Page, Route

from core.lib.instance.paths import STATIC
from core.lib.kube.manual_roles import ManualRole
from tests.support.analysis.manual_roles import do
from tests.support.chromium import chromium
from tests.support.web.dashboard.by_hand import BASE, run, world_with
from tests.support.web.dashboard.hand import kubectl

pytestmark = [pytest.mark.system, pytest.mark.django_db(transaction=True)]

BESIDE_A_PANE = ((524, 190), (597, 200))  # the event log, and a lesson
IN_THE_CHALLENGE = (790, 188)  # on a screen of 1366×650
BOXES = ((330, 230), (480, 170), (580, 156), (700, 156), (830, 200), *BESIDE_A_PANE)
SHEETS = "".join(f'<link rel="stylesheet" href="/static/css/{name}.css">' for name in ("tokens", "marks", "by-hand"))
CUT_OFF = """() => [...document.querySelectorAll('.by-hand')].flatMap((card) => {
  const first = card.querySelector('.by-hand-body .work-item');
  const pairs = [
    ...[...card.querySelectorAll(':scope > header > *, :scope > footer > *')].map((each) => [each, card]),
    ...[...first.querySelectorAll('.work-choices > button, .work-name, .timer')].map((each) => [each, first]),
    [first, card],
  ];
  const isInside = (inner, outer) =>
    inner.left >= outer.left && inner.right <= outer.right && inner.top >= outer.top && inner.bottom <= outer.bottom;
  return pairs
    .filter(([each]) => each.checkVisibility() || !each.matches('.by-hand-instruction')) // it gives way to the tabs
    .filter((pair) => !isInside(...pair.map((each) => each.getBoundingClientRect())))
    .map(([each]) => `${card.offsetWidth} px, ${card.dataset.role}: ${each.textContent.trim().slice(0, 40)}`);
})"""
HIDDEN_ITEMS = """(count) => [...document.querySelectorAll('.by-hand-body > .work-items')].flatMap((list) => {
  const { right, bottom } = list.getBoundingClientRect();
  const isHidden = (box) => box.right > right + 0.5 || box.bottom > bottom + 0.5;
  const hidden = [...list.children].slice(0, count).filter((item) => isHidden(item.getBoundingClientRect()));
  return hidden.map((item) => `${list.offsetWidth} px: ${item.innerText}`);
})"""
SHORTENED_NAMES = """() => [...document.querySelectorAll('.by-hand-body .work-name b')]
  .filter((name) => name.clientWidth < name.scrollWidth)
  .map((name) => name.textContent)"""
UNREADABLE_TABS = """() => [...document.querySelectorAll('[data-by-hand-tab] span')]
  .filter((name) => name.clientWidth < Math.max(1, 0.9 * name.scrollWidth))
  .map((name) => `${name.closest('.by-hand').offsetWidth} px: ${name.textContent}`)"""


def cards(client: Client) -> Iterator[str]:
    world = world_with(*ManualRole)
    kubectl(world, f"run {'long-name-' * 6}x --image nginx:1.27")
    kubectl(world, "run tea --image nginx:1.27")
    kubectl(world, f"delete pod {world.all('pods')[-1]['metadata']['name']} --wait=false")
    kubectl(world, "scale deployment web --replicas 6")
    do(world, "kill node/worker-2", wait=None)
    run(world, 25)
    for language in ("en", "de"):
        for role in ManualRole:
            yield client.get(f"{BASE}part?name=by-hand/{role}", headers={"Accept-Language": language}).text


def serve_static_file(route: Route) -> None:
    *_, folder, name = urlsplit(route.request.url).path.split("/")
    route.fulfill(path=STATIC / folder / name)


@contextmanager
def showing(cards: Iterable[str], sizes: Sequence[tuple[int, int]]) -> Iterator[Page]:
    boxes = [f'<div style="width: {w}px; height: {h}px">{card}</div>' for card in cards for w, h in sizes]
    html = f'<!DOCTYPE html><meta charset="utf-8">{SHEETS}{"".join(boxes)}'
    with chromium() as browser, browser.new_page() as page:
        page.route("**/page", lambda route: route.fulfill(body=html, content_type="text/html"))
        page.route("**/static/**", serve_static_file)
        page.goto("http://127.0.0.1/page")
        page.evaluate("document.fonts.ready")
        assert page.locator(".by-hand").count() == len(boxes)
        yield page


@pytest.mark.soak
def test_no_control_is_cut_off_and_each_tab_has_its_name(client: Client) -> None:
    with showing(cards(client), BOXES) as page:
        assert page.evaluate(CUT_OFF) == []
        assert page.evaluate(UNREADABLE_TABS) == []


def test_three_items_are_in_sight_beside_a_pane(client: Client) -> None:
    world = world_with(*ManualRole)
    for name in ("tea", "coffee", "milk"):
        kubectl(world, f"run {name} --image nginx:1.27")
    card = client.get(f"{BASE}part?name=by-hand/scheduler").text
    with showing([card], BESIDE_A_PANE) as page:
        assert page.locator("[data-work-item]").count() == 3 * len(BESIDE_A_PANE)
        assert page.evaluate(HIDDEN_ITEMS, 3) == []

        page.locator(".work-choices").first.evaluate("(choices) => choices.remove()")  # as for a viewer
        title, detail = (page.locator(part).first for part in (".work-title", ".work-detail"))
        assert title.bounding_box()["x"] == detail.bounding_box()["x"]


def test_four_pods_that_have_waited_for_minutes_are_in_sight_with_their_names(client: Client) -> None:
    world = world_with(ManualRole.SCHEDULER, ManualRole.NODE_LIFECYCLE)
    kubectl(world, "create deployment shop --image nginx:1.27 --replicas 4")
    run(world, 136)
    cards = [
        client.get(f"{BASE}part?name=by-hand/scheduler", headers={"Accept-Language": language}).text
        for language in ("en", "de")
    ]
    with showing(cards, [IN_THE_CHALLENGE]) as page:
        assert page.locator("#by-hand-body [data-work-item]").count() == 4 * len(cards)
        assert page.evaluate(HIDDEN_ITEMS, 4) == []
        assert page.evaluate(SHORTENED_NAMES) == []

        page.locator(".work-item:nth-child(n + 4)").evaluate_all("(items) => items.forEach((each) => each.remove())")
        assert page.evaluate(SHORTENED_NAMES) == []
