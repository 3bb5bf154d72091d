"""In a browser, a workload's row scales it, opens its panel, keeps its place, and can be highlighted."""

from collections.abc import Iterator
from typing import Any
from urllib.parse import parse_qs

import pytest
from django.core.management import call_command
from playwright.sync_api import Page, Route, expect

from tests.support.axe import violations
from tests.support.chromium import chromium
from tests.support.web.dashboard.scenes.sheet import SCENES, opened, record, resize

pytestmark = pytest.mark.system

SCENE = "stopped-controllers"
WEB = "object/deployments.apps/default/web"
FOUND = """async (subject) => {
  const { elementsFor } = await import(new URL('spotlight.js', document.querySelector('[src*="stage-page"]').src));
  return elementsFor([subject]).map(({ classList }) => (classList.contains('workload-row') ? 'row' : 'pod'));
}"""


@pytest.fixture(scope="module")
def page(django_db_setup: None, django_db_blocker: Any) -> Iterator[Page]:
    with django_db_blocker.unblock():
        call_command("migrate", verbosity=0)
        responses = record([SCENE])[SCENE]
    with chromium(full_frame_rate=True, level="") as browser, opened(browser, SCENES[SCENE], responses) as shown:
        resize(shown, "low")
        yield shown


def test_quick_steps_by_pointer_and_keyboard_are_all_sent_in_order(page: Page) -> None:
    held: list[Route] = []
    page.route("**/do/deed", lambda route: held.append(route))
    page.get_by_role("button", name="Scale web up").click(click_count=3)
    page.get_by_role("button", name="Scale web down").press("Enter")
    sent = []
    for _ in range(4):
        for _ in range(500):
            if not held:
                page.wait_for_timeout(10)
        route = held.pop()
        fields = parse_qs(str(route.request.post_data))
        sent.append((*fields["verb"], *fields["target"], *fields["to"]))
        route.fulfill(status=204)
    assert sent == [("scale", "deployments.apps/default/web", step) for step in ("+1", "+1", "+1", "-1")]


def test_folded_rows_are_reached_by_keyboard_and_fold_when_the_focus_leaves(page: Page) -> None:
    rows = page.locator(".workload-row")
    page.mouse.move(0, 0)
    page.locator("[data-next-rows]").press("Enter")
    expect(rows).to_contain_text(["wants 4, has 3", "client"])
    page.keyboard.press("Shift+Tab")
    expect(rows).to_contain_text(["wants 7, has 3", "Deployment controller", "still lists a deleted Pod"])
    assert violations(page, "#drawing") == []


def test_a_highlight_finds_the_row_and_a_click_opens_the_panel(page: Page) -> None:
    assert page.evaluate(FOUND, WEB) == ["pod", "pod", "pod", "row"]
    assert page.evaluate(FOUND, f"{WEB}#replicas") == ["row"]
    page.locator(f'.workload-row[data-inspect="{WEB}"]').click()
    assert page.url.endswith(f"#{WEB}")
