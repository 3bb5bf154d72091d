"""A dashboard in a browser that shows recorded states of a cluster."""

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager

from playwright.sync_api import Browser, Error, Locator, Page, ViewportSize

from tests.support.web.dashboard.recorded_site import Feed, Responses, recorded_site
from tests.support.web.dashboard.scenes.activities import SMALL_LAPTOP
from tests.support.web.dashboard.scenes.sheet import FROZEN_TIME, REDRAWN

CLUSTER = "/clusters/test/"
PLACES = """() => {
  const controls = '#picture :is(.power, .node-part), #application .app-card, .top > :is(#pace, #speed, .button, #menu)';
  const shown = [...document.querySelectorAll(controls)].filter((each) => each.checkVisibility());
  return Object.fromEntries(shown.map((each, index) => {
    const { x, y, width, height } = each.getBoundingClientRect();
    const name = each.dataset.faultTarget ?? each.dataset.inspect ?? (each.id || index);
    return [name, [Math.round(x + width / 2), Math.round(y + height / 2)]];
  }));
}"""


class Dashboard:
    """A page whose cluster the test moves from one recorded state to the next."""

    def __init__(self, page: Page, responses: Responses) -> None:
        self.page, self.responses, self.feed = page, responses, Feed(page)
        page.route_web_socket(re.compile(r"/ws/clusters/test/\w"), lambda socket: None)  # a terminal is not the feed

    def show(self, state: Responses) -> None:
        self.responses |= state
        self.feed.reset(json.loads(state[f"{CLUSTER}snapshot.json"]))
        self.feed.send({"t": "report", "report": json.loads(state[f"{CLUSTER}outlook.json"])})
        self.page.evaluate(REDRAWN)

    def places(self) -> dict[str, list[int]]:
        """Return the center of each control in the diagram and the top bar."""
        self.page.evaluate(REDRAWN)
        places: dict[str, list[int]] = self.page.evaluate(PLACES)
        return places

    def expect_places(self, before: dict[str, list[int]]) -> None:
        after = self.places()
        moved = {name: (before.get(name), after.get(name)) for name in before | after}
        assert {name: places for name, places in moved.items() if places[0] != places[1]} == {}

    def power(self, target: str) -> Locator:
        return self.page.locator(f'.power[data-fault-target="{target}"]')

    def subject(self, start: str) -> Locator:
        return self.page.locator(f'#stage .hit[data-inspect^="{start}"]:visible').last


@contextmanager
def dashboard_of(
    browser: Browser, state: Responses, path: str = "", viewport: ViewportSize = SMALL_LAPTOP
) -> Iterator[Dashboard]:
    responses = dict(state)
    with recorded_site(responses) as origin, browser.new_page(viewport=viewport, has_touch=True) as page:
        page.emulate_media(reduced_motion="reduce")
        page.add_init_script(FROZEN_TIME)
        errors: list[Error] = []
        page.on("pageerror", lambda error: errors.append(error))
        dashboard = Dashboard(page, responses)
        page.goto(f"{origin}{CLUSTER}{path}")
        dashboard.feed.wait_for_connection()
        page.wait_for_selector("#incidents:not([data-pending])", state="attached")
        page.wait_for_selector("#stage .hit:visible")
        try:
            yield dashboard
        finally:
            assert not errors, errors[0].stack
