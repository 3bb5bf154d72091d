"""A page of another site with live figures. `localhost` and `127.0.0.1` are different sites for a browser."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, BrowserContext, FrameLocator, expect

from tests.support.browser.host import Host, hosting
from tests.support.browser.tab import START_MS, Tab

PAGE = '<!DOCTYPE html><meta charset="utf-8"><title>Article</title><body style="width: 720px"><input autofocus>{}'


class Figure(Tab):
    """Has the actions of a tab, for the product's page inside a figure."""

    def __init__(self, article: Article, index: int) -> None:
        self.page = article.page
        self.outer: FrameLocator = self.page.locator("iframe").nth(index).content_frame
        self.frame = self.outer.frame_locator("iframe")

    def press(self, label: str) -> None:
        self.outer.get_by_role("button", name=label, exact=True).click()

    def start(self) -> None:
        self.press("Start the cluster")

    def expect_message(self, text: str) -> None:
        expect(self.outer.get_by_text(text)).to_be_visible(timeout=START_MS)

    def expect_live(self) -> None:
        self.frame.locator('body[data-link="live"]').wait_for()

    def evaluate(self, script: str) -> object:
        """Run the script in the figure's outer page."""
        return self.outer.locator("html").evaluate(script)


class Article:
    def __init__(self, context: BrowserContext, host: Host) -> None:
        self.page = context.new_page()
        self.host = host

    def open(self, *frames: str, hostname: str = "localhost") -> list[Figure]:
        """Show a page with this markup."""
        (self.host.folder / "index.html").write_text(PAGE.format("".join(frames)))
        self.page.goto(self.host.url.replace("127.0.0.1", hostname))
        return [Figure(self, index) for index in range(len(frames))]


def iframe(url: str, attributes: str = "") -> str:
    return f'<iframe src="{url}" width="100%" height="600" {attributes}></iframe>'


@pytest.fixture
def article(browser: Browser, tmp_path: Path) -> Iterator[Article]:
    """A new visitor's. The test fails after an uncaught error."""
    errors: list[str] = []
    with hosting(tmp_path) as host, browser.new_context(viewport={"width": 800, "height": 700}) as context:
        context.set_default_timeout(START_MS)
        context.on("weberror", lambda event: errors.append(str(event.error)))
        yield Article(context, host)
    assert not errors
