"""The demo's stage in a browser, for tests of what a person does there."""

import re
from collections.abc import Iterator
from contextlib import contextmanager

from playwright.sync_api import Browser, Page, Route, expect

from tests.support.machine import Machine

OPEN_LOG_AND_TIMELINE = """
  if (origin !== 'null') localStorage['cluster-viz.log-details'] = localStorage['cluster-viz.timeline-open'] = 'true';
"""


@contextmanager
def watched_page(browser: Browser) -> Iterator[tuple[Page, list[str]]]:
    """A blank page that opens the timeline and the detailed event log, and the errors that the browser reports."""
    page = browser.new_page(viewport={"width": 1440, "height": 900})
    page.add_init_script(OPEN_LOG_AND_TIMELINE)
    problems: list[str] = []
    page.on("pageerror", lambda error: problems.append(str(error)))
    page.on(
        "console", lambda message: message.type == "error" and problems.append(f"{message.text} {message.location}")
    )
    try:
        yield page, problems
    finally:
        page.close()


@contextmanager
def stage(machine: Machine, browser: Browser) -> Iterator[tuple[Page, list[str]]]:
    """The demo's dashboard in a `watched_page`."""
    with watched_page(browser) as (page, problems):
        page.goto(f"http://127.0.0.1:{machine.port}/clusters/demo/")
        expect(page.locator("body")).to_have_attribute("data-link", "live")
        yield page, problems


@contextmanager
def scripts_held(page: Page) -> Iterator[None]:
    """The first moment of a page: its scripts are still on their way, but for those that come before all else."""
    held: list[Route] = []
    meet = held.append
    page.route(re.compile(r"/static/(?!.*/js/(theme|early)\b).*\.js"), lambda route: meet(route))
    yield
    meet = Route.continue_  # of those that the scripts import
    for route in held:
        route.continue_()


def wait_for_the_demos_plot(page: Page) -> None:
    """The demo's first requests add a plot to the time bar, which moves the diagram below a resting pointer."""
    expect(page.locator("#plots")).to_be_visible()
    page.evaluate("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))")


def keep_event_log_open(page: Page) -> None:
    """An incident of an earlier test on the same cluster can open its pane in place of the event log."""
    tab = page.locator("#incidents").get_by_role("button", name="Event log", pressed=False)
    page.add_locator_handler(tab, lambda: tab.dispatch_event("click"))
