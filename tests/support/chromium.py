"""Debian's Chromium, as tests and benchmarks start it."""

import asyncio
import atexit
import shutil
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from copy import copy
from functools import cache, partial
from pathlib import Path
from typing import Any
from unittest.mock import patch

from playwright.sync_api import Browser, BrowserContext, Error, Page, sync_playwright

BROWSER = shutil.which("chromium") or "chromium"
HEADLESS_SHELL = shutil.which("chromium-headless-shell") or "chromium-headless-shell"
"""The same engine without the browser's windows, which cost more to open than most tests do to run."""

UNWANTED = (
    # Even without a head, each window loads the pages of its address bar: two seconds of a processor, beside ours.
    "WebUIOmniboxPopup",
    "WebUIOmniboxAimPopup",
    # This list replaces Playwright's own, of which these bear on navigation and input, or call other hosts.
    "AimEnabled",
    "AvoidCorsURLLoaderRestartOnRedirect",
    "AvoidUnnecessaryBeforeUnloadCheckSync",
    "DestroyProfileOnBrowserClose",
    "HttpsFirstBalancedModeAutoEnable",
    "HttpsUpgrades",
    "LensOverlay",
    "MediaRouter",
    "NetworkTimeServiceQuerying",
    "OptimizationHints",
    "PaintHolding",
    "PreconnectToSearch",
)


IN_ONE_PROCESS = ("--in-process-gpu", "--enable-features=NetworkServiceInProcess2")
"""Compositing and networking without their own processes, which saves a quarter of a page load."""

TEN_FRAMES_A_SECOND = """{
  const request = requestAnimationFrame;
  const waiting = new Map();
  let last = 0;
  let isScheduled = false;
  const run = (time) => {
    isScheduled = false;
    for (const [id, callback] of [...waiting]) {
      try {
        if (waiting.delete(id)) callback(time);
      } catch (error) {
        reportError(error);
      }
    }
  };
  window.requestAnimationFrame = (callback) => {
    if (!isScheduled) setTimeout(() => request(run), 100 - (performance.now() % 100));
    isScheduled = true;
    waiting.set(++last, callback);
    return last;
  };
  window.cancelAnimationFrame = (id) => waiting.delete(id);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('#picture * { transition: none !important; animation: none !important; }');
  document.adoptedStyleSheets = [sheet];
}"""
"""Without a GPU, an open dashboard takes half a core at the full frame rate, and half of that with this script."""


REMEMBER_LEVEL = "try { localStorage['cluster-viz.level'] ??= '%s'; } catch { /* a blank page has no storage */ }"

PATIENCE = 30_000  # milliseconds, as long as a click waits; a test of a promised time names its own


class Launcher:
    """Playwright's driver and its browsers. They run until the process exits, because a start costs a CPU second."""

    def __init__(self) -> None:
        self.playwright = sync_playwright().start()
        self.loop = asyncio.get_running_loop()
        self.loop.set_exception_handler(report_unless_abandoned)
        self.browsers: dict[str, Browser] = {}
        self.users = 0
        atexit.register(self.stop)

    @contextmanager
    def in_use(self) -> Iterator[None]:
        """Mark Playwright's event loop as running only while it has a user.

        While a loop is marked, Django refuses database queries, and asyncio starts no other loop.
        """
        self.users += 1
        asyncio._set_running_loop(self.loop)
        try:
            yield
        finally:
            self.users -= 1
            if not self.users:
                asyncio._set_running_loop(None)

    def browser(self, program: str) -> Browser:
        """Return the program's browser. Start it if it has not started yet, or if it has ended."""
        is_running = program in self.browsers and responds(self.browsers[program])
        if not is_running:
            arguments = ["--disable-gpu", f"--disable-features={','.join(UNWANTED)}"]
            arguments += IN_ONE_PROCESS if program == HEADLESS_SHELL else ()
            self.browsers[program] = self.playwright.chromium.launch(executable_path=program, args=arguments)
        return self.browsers[program]

    def stop(self) -> None:
        with self.in_use():
            for browser in self.browsers.values():
                browser.close()
            self.playwright.stop()


def report_unless_abandoned(loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
    """A request that a test holds back leaves a task behind. asyncio would log it as an error during a later test."""
    if not context["message"].startswith("Task was destroyed"):
        loop.default_exception_handler(context)


def responds(browser: Browser) -> bool:
    """Send a request, because Playwright notices that a browser has ended only during a call."""
    try:
        browser.new_browser_cdp_session().detach()
    except Error:
        return False
    return True


@cache
def launcher() -> Launcher:
    return Launcher()


@contextmanager
def chromium(
    program: str = HEADLESS_SHELL, *, full_frame_rate: bool = False, level: str = "internals"
) -> Iterator[Browser]:
    """A headless browser without a GPU. Benchmarks need the `full_frame_rate`.

    The browser remembers `level` as its user's choice; with an empty one, it is a new visitor's. `?level=` overrides both.
    All blocks of a process share one browser. At its end, a block closes the pages and contexts that it has opened.
    """
    assert shutil.which(Path(program).name), (
        "Chromium is not on the PATH. A test that needs it has the marker `system`."
    )
    scripts = [REMEMBER_LEVEL % level] if level else []
    scripts += [] if full_frame_rate else [TEN_FRAMES_A_SECOND]
    with launcher().in_use(), ExitStack() as opened:
        shared = launcher().browser(program)
        browser = copy(shared)
        for name in ("new_page", "new_context"):
            create = with_scripts(partial(getattr(Browser, name), shared), scripts, opened)
            setattr(browser, name, create)
            opened.enter_context(patch.object(shared, name, create))  # for `page.context.browser`
        yield browser


def with_scripts(
    create: Callable[..., Page | BrowserContext], scripts: list[str], opened: ExitStack
) -> Callable[..., Page | BrowserContext]:
    def create_with_scripts(**options: Any) -> Page | BrowserContext:
        created = create(**options)
        opened.callback(created.close)
        for script in scripts:
            created.add_init_script(script)
        return created

    return create_with_scripts
