"""Replays a recording in a browser whose clock moves only between two frames."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime

from playwright.sync_api import Browser, Page

from core.teaching.labs.parsing.text import html
from tests.support.manual_pictures.stories import NAME, Recording
from tests.support.web.dashboard.recorded_site import Feed, recorded_site
from tests.support.web.dashboard.recorder import EVERY

STEP = round(EVERY * 1000)  # milliseconds
START, PAUSE = datetime(2026, 1, 1, tzinfo=UTC), datetime(2026, 1, 2, tzinfo=UTC)
SHOW_CAPTION = """async ([text, highlight]) => {
  document.querySelector('#caption .say').innerHTML = text;
  document.querySelector('#caption nav')?.remove();
  (await import(new URL('presentation.js', document.querySelector('[src*=theme]').src))).present({ highlight });
}"""
SET_LEVEL = (
    "async (name) => (await import(new URL('level.js', document.querySelector('[src*=theme]').src))).setLevel(name)"
)


@contextmanager
def opened(browser: Browser, recording: Recording, level: str, width: int, height: int) -> Iterator[tuple[Page, Feed]]:
    """The recording's page, at its first moment."""
    size = {"width": width, "height": height}
    with recorded_site(recording.responses) as origin, browser.new_page(viewport=size, color_scheme="light") as page:
        page.clock.install(time=START)
        page.clock.pause_at(PAUSE)
        feed = Feed(page)
        page.goto(origin + recording.path)
        feed.wait_for_connection()
        page.evaluate(SET_LEVEL, level)
        for _ in range(3):  # text that is drawn loads its font, and the diagram is then drawn again
            page.clock.run_for(20)
            page.wait_for_load_state("networkidle")
            page.evaluate("document.fonts.ready.then(() => null)")
        yield page, feed


def replay(page: Page, feed: Feed, recording: Recording) -> Iterator[int]:
    """Advance the page in steps, and yield the recording's milliseconds after each."""
    for milliseconds in range(0, recording.milliseconds, STEP):
        if outlook := recording.outlooks.get(milliseconds):
            recording.responses[f"/clusters/{NAME}/outlook.json"] = outlook
            feed.send({"t": "report", "report": json.loads(outlook)})
        for message in recording.batches.get(milliseconds, [{"t": "tick"}]):
            feed.send(message)
        page.clock.run_for(STEP // 2)
        caption = recording.captions.get(milliseconds)
        if caption:
            page.evaluate(SHOW_CAPTION, [str(html(caption.text)), caption.highlight])
        if caption or (recording.captions and page.locator("#late").is_visible()):
            catch_up(page)  # so that the diagram agrees with the caption
        page.clock.run_for(STEP // 2)
        if caption and caption.shows not in (drawn := page.locator("#picture").text_content() or ""):
            raise SystemExit(f"{caption.shows!r} is missing at the caption {caption.text!r}; the diagram has: {drawn}")
        wait_for_outlook(page)
        yield milliseconds


def wait_for_outlook(page: Page) -> None:
    """The request for the line above the diagram takes real time, during which the page's clock must not move."""
    while page.evaluate("document.querySelector('#incidents[data-loading]') !== null"):
        page.wait_for_timeout(5)


def catch_up(page: Page) -> None:
    """Skip the messages that the diagram has yet to animate."""
    page.locator("#late").dispatch_event("click")


def screenshot(page: Page) -> bytes:
    """A PNG. CSS transitions follow the real clock, so they are finished first."""
    return page.screenshot(animations="disabled", timeout=300_000)
