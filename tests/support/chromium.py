"""Debian's Chromium, as tests and benchmarks start it."""

import shutil
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from playwright.sync_api import Browser, BrowserContext, Page, sync_playwright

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


@contextmanager
def chromium(
    program: str = HEADLESS_SHELL, *, full_frame_rate: bool = False, level: str = "internals"
) -> Iterator[Browser]:
    """A headless browser without a GPU. Benchmarks need the `full_frame_rate`.

    The browser remembers `level` as its user's choice; with an empty one, it is a new visitor's. `?level=` overrides both.
    """
    assert shutil.which(Path(program).name), (
        "Chromium is not on the PATH. A test that needs it has the marker `system`."
    )
    arguments = ["--disable-gpu", f"--disable-features={','.join(UNWANTED)}"]
    arguments += IN_ONE_PROCESS if program == HEADLESS_SHELL else ()
    scripts = [REMEMBER_LEVEL % level] if level else []
    scripts += [] if full_frame_rate else [TEN_FRAMES_A_SECOND]
    with (
        sync_playwright() as play,
        closing(play.chromium.launch(executable_path=program, args=arguments)) as browser,
    ):
        for name in ("new_page", "new_context"):
            setattr(browser, name, with_scripts(getattr(browser, name), scripts))
        yield browser


def with_scripts(
    create: Callable[..., Page | BrowserContext], scripts: list[str]
) -> Callable[..., Page | BrowserContext]:
    def create_with_scripts(**options: Any) -> Page | BrowserContext:
        created = create(**options)
        for script in scripts:
            created.add_init_script(script)
        return created

    return create_with_scripts
