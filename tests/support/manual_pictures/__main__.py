"""Writes the pictures that the arguments name, or all of them. Needs Chromium and Pillow."""

import os
import sys
from io import BytesIO
from itertools import islice
from pathlib import Path

import django

os.environ["DJANGO_SETTINGS_MODULE"] = "tests.settings"  # a temporary data folder
django.setup()

# ruff: noqa: E402
from django.core.management import call_command
from PIL import Image
from playwright.sync_api import Browser, Page, expect

from tests.support.chromium import HEADLESS_SHELL, chromium
from tests.support.machine import Machine
from tests.support.manual_pictures import stories
from tests.support.manual_pictures.camera import area_of, catch_up, opened, replay, screenshot
from tests.support.manual_pictures.incident import broken_reference, tested_fix
from tests.support.manual_pictures.palette import with_one_palette
from tests.support.manual_pictures.teaching import class_console, drill, lab

FOLDER = Path(__file__).resolve().parents[3] / "docs/pictures"
ANIMATION = "node-failure.gif"
ANIMATION_BYTES_MAX = 1_500_000
FRAME = 100  # milliseconds
STILLS = {
    # file → story, level, and a selector that must match; the picture follows the first match
    "dashboard.png": (stories.scaling_up, "components", ""),
    "election.png": (stories.election, "components", "#picture .member.candidate"),
    "quorum-lost.png": (stories.quorum_lost, "components", ""),
    "failed-node.png": (stories.failed_node, "components", ""),
}
PAGES = {
    # file → what a user does on a real instance
    "lab.png": lab,
    "drill.png": drill,
    "class-console.png": class_console,
    "broken-reference.png": broken_reference,
    "tested-fix.png": tested_fix,
}
DETAILS = {
    # file → the elements that it is cropped to, and a margin; the README shows these side by side
    "election.png": ("#picture :is(.member, .power[data-fault-target^=etcd])", 2),
    "broken-reference.png": (".app-card", 16),
    "tested-fix.png": (".incident-fix > :is(.diff, p)", 4),
}
DETAIL_HEIGHT = 360  # pixels; a table scales pictures of equal height alike
WIDTH, HEIGHT = 1200, 650
NAMES = [ANIMATION, *STILLS, *PAGES]
SETTLING = 300  # milliseconds from the end of a recording to its picture
STEPS_AFTER_MATCH = 21  # so that messages are on their way


def image_of(png: bytes) -> Image.Image:
    return Image.open(BytesIO(png)).convert("RGB")


def scale_of(name: str) -> int:
    return 2 if name in DETAILS else 1


def save(page: Page, name: str) -> None:
    area = area_of(page, *DETAILS[name]) if name in DETAILS else None
    image = image_of(screenshot(page, area))
    if area:
        image = image.resize((image.width * DETAIL_HEIGHT // image.height, DETAIL_HEIGHT), Image.Resampling.LANCZOS)
    with_one_palette([image])[0].save(FOLDER / name, optimize=True)


def write_still(browser: Browser, name: str, recording: stories.Recording) -> None:
    """Without a selector, the picture shows the end of the recording."""
    _, level, selector = STILLS[name]
    with opened(browser, recording, level, WIDTH, HEIGHT, scale_of(name)) as (page, feed):
        steps = replay(page, feed, recording)
        for _ in steps:
            if selector and page.locator(selector).count():
                list(islice(steps, STEPS_AFTER_MATCH))
                break
        else:
            if selector:
                raise SystemExit(f"{name}: nothing matched {selector}")
            catch_up(page)
            page.clock.run_for(SETTLING)
        save(page, name)


def write_animation(browser: Browser, recording: stories.Recording) -> None:
    with opened(browser, recording, "components", 900, 366) as (page, feed):
        area = area_of(page, "#subtitle, #panes")
        frames = [image_of(screenshot(page, area)) for time in replay(page, feed, recording) if time % FRAME == 0]
    first, *rest = with_one_palette(frames)
    first.save(FOLDER / ANIMATION, save_all=True, append_images=rest, duration=FRAME, loop=0, optimize=True)
    if (FOLDER / ANIMATION).stat().st_size > ANIMATION_BYTES_MAX:
        raise SystemExit(f"{ANIMATION} is larger than {ANIMATION_BYTES_MAX} bytes; shorten the story or raise FRAME")


def write_page(browser: Browser, name: str) -> None:
    expect.set_options(timeout=90_000)
    options = {"viewport": {"width": WIDTH, "height": HEIGHT}, "color_scheme": "light", "reduced_motion": "reduce"}
    with (
        Machine("--no-demo") as machine,
        browser.new_page(
            base_url=f"http://127.0.0.1:{machine.port}", device_scale_factor=scale_of(name), **options
        ) as page,
    ):
        PAGES[name](page)
        save(page, name)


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
