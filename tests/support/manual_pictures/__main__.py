"""Writes the pictures that the arguments name, or all of them. Needs Chromium and Pillow."""

import os
import sys
from io import BytesIO
from pathlib import Path

import django

os.environ["DJANGO_SETTINGS_MODULE"] = "tests.settings"  # a temporary data folder
django.setup()

# ruff: noqa: E402
from django.core.management import call_command
from PIL import Image
from playwright.sync_api import Browser, expect

from tests.support.chromium import HEADLESS_SHELL, chromium
from tests.support.machine import Machine
from tests.support.manual_pictures import stories
from tests.support.manual_pictures.camera import catch_up, opened, replay, screenshot
from tests.support.manual_pictures.palette import with_one_palette
from tests.support.manual_pictures.teaching import PAGES

FOLDER = Path(__file__).resolve().parents[3] / "docs/pictures"
ANIMATION = "node-failure.gif"
ANIMATION_BYTES_MAX = 1_500_000
FRAME = 100  # milliseconds
STILLS = {
    # file → story, level, and a selector that must match; the picture is the first moment at which it does
    "dashboard.png": (stories.scaling_up, "components", ""),
    "election.png": (stories.election, "internals", "#picture .member.candidate"),
    "quorum-lost.png": (stories.quorum_lost, "components", ""),
    "failed-node.png": (stories.failed_node, "components", ""),
}
NAMES = [ANIMATION, *STILLS, *PAGES]
SETTLING = 300  # milliseconds from that moment to the picture, so that messages are on their way


def image_of(png: bytes) -> Image.Image:
    return Image.open(BytesIO(png)).convert("RGB")


def write_still(browser: Browser, name: str, recording: stories.Recording) -> None:
    """Without a selector, the picture shows the end of the recording."""
    _, level, selector = STILLS[name]
    with opened(browser, recording, level, 1360, 800) as (page, feed):
        for _ in replay(page, feed, recording):
            if selector and page.locator(selector).count():
                page.clock.run_for(SETTLING)
                break
        else:
            if selector:
                raise SystemExit(f"{name}: nothing matched {selector}")
            catch_up(page)
            page.clock.run_for(SETTLING)
        image = image_of(screenshot(page))
    with_one_palette([image])[0].save(FOLDER / name, optimize=True)


def write_animation(browser: Browser, recording: stories.Recording) -> None:
    with opened(browser, recording, "components", 1120, 630) as (page, feed):
        frames = [image_of(screenshot(page)) for time in replay(page, feed, recording) if time % FRAME == 0]
    first, *rest = with_one_palette(frames)
    first.save(FOLDER / ANIMATION, save_all=True, append_images=rest, duration=FRAME, loop=0, optimize=True)
    if (FOLDER / ANIMATION).stat().st_size > ANIMATION_BYTES_MAX:
        raise SystemExit(f"{ANIMATION} is larger than {ANIMATION_BYTES_MAX} bytes; shorten the story or raise FRAME")


def write_page(browser: Browser, name: str) -> None:
    expect.set_options(timeout=90_000)
    options = {"viewport": {"width": 1360, "height": 800}, "color_scheme": "light", "reduced_motion": "reduce"}
    with (
        Machine("--no-demo") as machine,
        browser.new_page(base_url=f"http://127.0.0.1:{machine.port}", **options) as page,
    ):
        PAGES[name](page)
        image = image_of(screenshot(page))
    with_one_palette([image])[0].save(FOLDER / name, optimize=True)


def main(names: list[str]) -> None:
    if unknown := set(names) - set(NAMES):
        raise SystemExit(f"unknown picture {min(unknown)!r}; choose from: {', '.join(NAMES)}")
    if not Path(HEADLESS_SHELL).exists():
        raise SystemExit(f"{HEADLESS_SHELL} is missing; on Debian, run: sudo apt install chromium-headless-shell")
    call_command("migrate", verbosity=0)
    recorded = [name for name in names if name not in PAGES]
    recordings = {name: stories.node_failure() if name == ANIMATION else STILLS[name][0]() for name in recorded}
    with chromium(full_frame_rate=True) as browser:
        for name in names:
            if name in PAGES:
                write_page(browser, name)
            elif name == ANIMATION:
                write_animation(browser, recordings[name])
            else:
                write_still(browser, name, recordings[name])
            print(f"wrote docs/pictures/{name} ({(FOLDER / name).stat().st_size // 1000} kB)")


if __name__ == "__main__":
    main(sys.argv[1:] or NAMES)
