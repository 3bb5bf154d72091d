"""Replays a recording in a browser whose clock moves only between two frames."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime

from playwright.sync_api import Browser, FloatRect, Page

from core.teaching.parsing.text import html
from tests.support.manual_pictures.stories import NAME, Recording
from tests.support.web.dashboard.recorded_site import Feed, recorded_site
from tests.support.web.dashboard.recorder import EVERY

STEP = round(EVERY * 1000)  # milliseconds
START, PAUSE = datetime(2026, 1, 1, tzinfo=UTC), datetime(2026, 1, 2, tzinfo=UTC)
ADD_CAPTION_BAR = """() => {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`
    #outlook { display: none !important; }
    #subtitle {
      position: fixed; z-index: 1000; inset: auto 0; height: 34px; padding: 0 14px;
      display: flex; align-items: center; justify-content: space-between; background: var(--ink);
    }
    #subtitle * { margin: 0; color: var(--panel); font-size: 17px; }
  `);
  document.adoptedStyleSheets = [sheet];
  const bar = Object.assign(document.createElement('div'), { id: 'subtitle' });
  bar.append(document.createElement('div'), document.getElementById('clock'));
  bar.style.top = `${document.getElementById('panes').getBoundingClientRect().top - 34}px`;
  document.body.append(bar);
}"""
SHOW_CAPTION = """async ([text, highlight]) => {
  document.querySelector('#subtitle > div').innerHTML = text;
  (await import(new URL('presentation.js', document.querySelector('[src*=theme]').src))).present({ highlight });
}"""
SET_LEVEL = (
    "async (name) => (await import(new URL('level.js', document.querySelector('[src*=theme]').src))).setLevel(name)"
)


@contextmanager
def opened(
    browser: Browser, recording: Recording, level: str, width: int, height: int, scale: int = 1
) -> Iterator[tuple[Page, Feed]]:
    """The recording's page, at its first moment."""
    options = {"viewport": {"width": width, "height": height}, "device_scale_factor": scale, "color_scheme": "light"}
    with recorded_site(recording.responses) as origin, browser.new_page(**options) as page:
        page.clock.install(time=START)
        page.clock.pause_at(PAUSE)
        feed = Feed(page)
        page.goto(origin + recording.path)
        feed.wait_for_connection()
        page.evaluate(SET_LEVEL, level)
        if recording.captions:
            page.evaluate(ADD_CAPTION_BAR)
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
        if caption or (recording.captions and page.locator("#late:not([hidden])").count()):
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


def area_of(page: Page, selector: str, margin: int = 0) -> FloatRect:
    """Return the rectangle around all elements that match."""
    boxes = page.locator(selector).evaluate_all("(all) => all.map((one) => one.getBoundingClientRect().toJSON())")
    if not boxes:
        raise SystemExit(f"nothing matched {selector}")
    left, top = (min(box[side] for box in boxes) - margin for side in ("left", "top"))
    right, bottom = (max(box[side] for box in boxes) + margin for side in ("right", "bottom"))
    return {"x": left, "y": top, "width": right - left, "height": bottom - top}


def screenshot(page: Page, area: FloatRect | None = None) -> bytes:
    """A PNG. CSS transitions follow the real clock, so they are finished first."""
    return page.screenshot(animations="disabled", clip=area, timeout=300_000)
