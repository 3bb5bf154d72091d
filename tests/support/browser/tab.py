"""A visitor's tab with the outer page, and the fixtures that open one."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, BrowserContext, Locator, expect

from tests.support.browser.host import Host, hosting
from tests.support.machine import eventually
from tests.support.teaching.labs.hands import IS_PROMPT

LAB = "#lab=basics-pods"
START_MS = 120_000
HAS_SAVED = """async (text) => {
  const { readSave } = await import('./storage.js');
  return new TextDecoder().decode(await readSave('latest')).includes(text);
}"""

HAS_DEFERRED_PARTS = """async () => {
  const { deferred } = await (await import('./verify.js')).loadManifest();
  return (await Promise.all(deferred.map(({ name }) => caches.match(name)))).every(Boolean);
}"""


class Tab:
    def __init__(self, context: BrowserContext) -> None:
        self.page = context.new_page()
        self.frame = self.page.frame_locator("iframe")

    @property
    def screen(self) -> Locator:
        return self.frame.locator("#shell .xterm-accessibility-tree")

    def press(self, label: str) -> None:
        self.page.get_by_role("button", name=label, exact=True).click()

    def expect_message(self, text: str) -> None:
        expect(self.page.get_by_text(text)).to_be_visible(timeout=START_MS)

    def expect_step(self, title: str) -> None:
        expect(self.frame.locator("#lab article h3")).to_have_text(title, timeout=START_MS)
        self.frame.locator('body[data-link="live"]').wait_for()

    def enter(self, command: str) -> None:
        button = self.frame.locator('#pane-bar [data-pane-open="terminal"]')
        if button.get_attribute("aria-pressed") == "false":
            button.dispatch_event("click")
        eventually(lambda: self.screen.evaluate(IS_PROMPT), 60)
        self.frame.locator("#shell .xterm:visible textarea").focus()
        self.page.keyboard.insert_text(command)
        eventually(lambda: not self.screen.evaluate(IS_PROMPT), 60)
        self.page.keyboard.press("Enter")

    def run(self, command: str, output: str = "") -> None:
        self.enter(command)
        eventually(lambda: self.screen.evaluate(IS_PROMPT), 60)
        expect(self.screen).to_contain_text(output)

    def write_note(self) -> None:
        """Write a file, and wait until a save has it."""
        self.run("echo kept-$((6*7)) > note")
        eventually(lambda: self.page.evaluate(HAS_SAVED, "kept-42"), 60, 0.3)

    def wait_for_deferred_parts(self) -> None:
        eventually(lambda: self.page.evaluate(HAS_DEFERRED_PARTS), 60, 0.3)

    def expect_note(self) -> None:
        self.frame.locator('body[data-link="live"]').wait_for()
        self.run("cat note", "kept-42")


@pytest.fixture
def host(play_folder: Path) -> Iterator[Host]:
    with hosting(play_folder) as started:
        yield started
    assert not started.missing


@pytest.fixture
def tab(host: Host, browser: Browser) -> Iterator[Tab]:
    """A new visitor's. The test fails after an uncaught error, or a request to another host."""
    errors: list[str] = []
    urls: list[str] = []
    with browser.new_context(viewport={"width": 1366, "height": 650}, base_url=host.url) as context:
        context.set_default_timeout(START_MS)
        context.on("weberror", lambda event: errors.append(str(event.error)))
        context.on("request", lambda request: urls.append(request.url))
        yield Tab(context)
    assert not errors
    assert not [url for url in urls if url.startswith("http") and f"//127.0.0.1:{host.server_port}/" not in url]
