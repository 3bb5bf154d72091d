"""Draws the scenes into a folder: a PNG file for each scene and window size, and a sheet of all scenes for each size."""

import os
from argparse import ArgumentParser
from pathlib import Path

import django

os.environ["DJANGO_SETTINGS_MODULE"] = "tests.settings"  # a temporary data folder
django.setup()

# ruff: noqa: E402
from django.core.management import call_command
from playwright.sync_api import Browser, expect

from tests.support.chromium import chromium
from tests.support.machine import Machine
from tests.support.web.dashboard.scenes.activities import ACTIVITIES, started
from tests.support.web.dashboard.scenes.sheet import SCENES, WINDOWS, opened, record, resize

NAMES = [*SCENES, *ACTIVITIES]
MARKER = ".scenes"  # an empty file in each folder that this command has drawn into
SHEET = """<!DOCTYPE html><title>Scenes</title>
<style>
  body { display: grid; grid-template-columns: repeat(3, 1fr); gap: 16px; font: 20px sans-serif; }
  img { width: 100%; outline: 1px solid gray; }
</style>
"""


def draw_sheet(browser: Browser, folder: Path, names: list[str], size: str) -> None:
    sheet = folder / f"sheet-{size}.html"
    links = [f'<a href="{name}-{size}.png">{name}<img src="{name}-{size}.png" alt=""></a>' for name in names]
    sheet.write_text(SHEET + "\n".join(links))
    with browser.new_page(viewport={"width": 2560, "height": 600}) as page:
        page.goto(sheet.resolve().as_uri())
        page.screenshot(path=sheet.with_suffix(".png"), full_page=True)
    print(f"wrote {sheet}")


def draw_activities(browser: Browser, folder: Path, names: list[str]) -> None:
    expect.set_options(timeout=90_000)
    with Machine("--no-demo") as machine:
        for name in names:
            print(f"drawing {name}")
            with started(browser, machine, name) as page:
                page.screenshot(path=folder / f"{name}-layout.png", animations="disabled")
    draw_sheet(browser, folder, names, "layout")


def main() -> None:
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("names", nargs="*", default=NAMES)
    options = parser.parse_args()
    if unknown := set(options.names) - set(NAMES):
        parser.error(f"unknown scene {min(unknown)!r}; choose from: {', '.join(NAMES)}")
    if any(options.folder.glob("*")) and not (options.folder / MARKER).exists():
        parser.error(f"{options.folder} has other files; choose a new or empty folder")
    options.folder.mkdir(parents=True, exist_ok=True)
    (options.folder / MARKER).touch()
    call_command("migrate", verbosity=0)
    print("running the clusters")
    names = [name for name in options.names if name in SCENES]
    recorded = record(names)
    with chromium(full_frame_rate=True, level="") as browser:
        for name in names:
            print(f"drawing {name}")
            with opened(browser, SCENES[name], recorded[name]) as page:
                for size in WINDOWS:
                    resize(page, size)
                    page.screenshot(path=options.folder / f"{name}-{size}.png", animations="disabled")
        for size in WINDOWS:
            draw_sheet(browser, options.folder, names, size)
        if activities := [name for name in options.names if name in ACTIVITIES]:
            draw_activities(browser, options.folder, activities)


if __name__ == "__main__":
    main()
