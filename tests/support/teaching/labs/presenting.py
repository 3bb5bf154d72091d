"""Presents a demo in a browser, on a running instance."""

from collections.abc import Iterator
from contextlib import contextmanager

from playwright.sync_api import Browser, Page

from tests.support.machine import Machine
from tests.support.manual_pictures.teaching import post

PATIENCE = 120_000  # milliseconds
DETOUR = '#caption [data-detour="yes"]'


@contextmanager
def presented(browser: Browser, machine: Machine, script: str) -> Iterator[Page]:
    """Yield the demo's page at the end of its first scene."""
    origin = f"http://127.0.0.1:{machine.port}"
    with browser.new_context(base_url=origin, viewport={"width": 1366, "height": 650}) as context:
        context.set_default_timeout(PATIENCE)
        page = context.new_page()
        page.goto("/demos/")
        page.goto(post(page, f"/scripts/{script}/"))
        wait_for_scene(page, 1)
        yield page
    machine.delete_clusters()


def wait_for_scene(page: Page, number: int) -> None:
    """Wait for the caption of a scene, counted from 1. The scene must not fail."""
    finished = f'#caption [data-act="{number - 1}"][data-detour=""]:not([data-waits]), #caption [role=alert]'
    page.wait_for_function("(selector) => document.querySelector(selector)", arg=finished, polling=20)
    assert not page.locator("#caption [role=alert]").count(), page.locator("#caption").inner_text()


def scene_count(page: Page) -> int:
    return page.locator("#scenes li").count()


def jump(page: Page, number: int) -> None:
    page.locator("#caption [popovertarget]").click()
    page.locator("#scenes button").nth(number - 1).click()


def type_line(page: Page, line: str) -> None:
    """Open the terminal with its key if it is closed, and enter a line."""
    if page.locator("#shell").is_hidden():
        page.keyboard.press("`")
    page.locator("#shell .xterm-rows", has_text="$").wait_for()
    page.keyboard.insert_text(line)
    page.keyboard.press("Enter")
