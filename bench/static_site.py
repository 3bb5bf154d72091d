"""Builds `dist/site` with all demos, or with those that the arguments name. It prints the figures and keeps the site."""

import subprocess
import sys
import time
from pathlib import Path

from playwright.sync_api import Browser

from tests.support.chromium import chromium
from tests.support.machine import ROOT
from tests.support.site.playing import settled

FOLDER = ROOT / "dist" / "site"
PAINTED = "() => new Promise((done) => requestAnimationFrame(() => setTimeout(() => done(performance.now()))))"


def first_scene_seconds(browser: Browser, demo: Path) -> float:
    """From opening the file with an empty cache until its first scene is painted."""
    with browser.new_page(viewport={"width": 1280, "height": 720}) as page:
        page.goto(demo.as_uri())
        page.wait_for_function("(scene) => document.querySelector(scene)", arg=settled(1))
        return float(page.evaluate(PAINTED)) / 1000


def main() -> None:
    start = time.monotonic()
    subprocess.run([sys.executable, "-m", "tools.site", FOLDER, *sys.argv[1:]], stdout=sys.stderr, check=True)
    print("site_build_s", time.monotonic() - start)
    demos = sorted(FOLDER.rglob("demos/*.html"))
    print("site_demo_max_mb", max(demo.stat().st_size for demo in demos) / 1e6)
    with chromium(full_frame_rate=True, level="") as browser:
        print("site_first_scene_max_s", max(first_scene_seconds(browser, demo) for demo in demos))


if __name__ == "__main__":
    main()
