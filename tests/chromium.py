"""Debian's Chromium, as tests and benchmarks start it."""

from collections.abc import Iterator
from contextlib import closing, contextmanager

from playwright.sync_api import Browser, sync_playwright

BROWSER = "/usr/bin/chromium"
HEADLESS_SHELL = "/usr/bin/chromium-headless-shell"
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


@contextmanager
def chromium(program: str = HEADLESS_SHELL) -> Iterator[Browser]:
    """A browser without a head and without a GPU."""
    arguments = ["--disable-gpu", f"--disable-features={','.join(UNWANTED)}"]
    with (
        sync_playwright() as play,
        closing(play.chromium.launch(executable_path=program, args=arguments)) as browser,
    ):
        yield browser
