"""What the presenter of a live demo waits for. `DEMOS="node tags"` in the environment limits the jumps to those demos."""

import os
import sys
import time
from collections.abc import Iterator

from playwright.sync_api import Browser

from tests.support.chromium import chromium
from tests.support.machine import ROOT, Machine
from tests.support.teaching.labs.presenting import DETOUR, jump, presented, scene_count, type_line, wait_for_scene

CATALOG = ROOT / "core" / "teaching" / "catalog" / "demos"
RETURNS = 3
COUNT_SNAPSHOTS = "() => { window.snapshots = 0; document.addEventListener('feed:snapshot', () => snapshots++); }"


def figures(machine: Machine, wanted: set[str]) -> Iterator[tuple[str, float]]:
    with chromium(full_frame_rate=True, level="") as browser:
        if "scene_return_s" in wanted:
            yield "scene_return_s", max(return_seconds(browser, machine))
        if "scene_jump_max_s" in wanted:
            names = os.environ.get("DEMOS", "").split() or sorted(path.stem for path in CATALOG.glob("*.txt"))
            yield "scene_jump_max_s", max(jump_seconds(browser, machine, name) for name in names)
        if "scene_diagram_jumps" in wanted:
            yield "scene_diagram_jumps", diagram_jumps(browser, machine)


def return_seconds(browser: Browser, machine: Machine) -> Iterator[float]:
    """From the click on *Return to the script* until the page has the caption and the restored cluster."""
    with presented(browser, machine, "rollout") as page:
        page.evaluate(COUNT_SNAPSHOTS)
        for _ in range(RETURNS):
            type_line(page, "kubectl scale deployment blog --replicas=6")
            page.wait_for_selector(DETOUR)
            page.wait_for_timeout(3000)
            before, start = page.evaluate("snapshots"), time.monotonic()
            page.locator("[data-turn=return]").dispatch_event("click")
            page.wait_for_function("(before) => snapshots > before", arg=before, polling=20)
            wait_for_scene(page, 1)
            yield time.monotonic() - start


def jump_seconds(browser: Browser, machine: Machine, name: str) -> float:
    """From the first scene to the caption of the last."""
    with presented(browser, machine, name) as page:
        last = scene_count(page)
        jump(page, last)
        start = time.monotonic()
        wait_for_scene(page, last)
        seconds = time.monotonic() - start
    print(f"  jump in {name}: {seconds:.1f} s", file=sys.stderr)
    return seconds


def diagram_jumps(browser: Browser, machine: Machine) -> int:
    """How often the diagram starts over from a snapshot during a demo with shell lines and files."""
    with presented(browser, machine, "moving-data") as page:
        page.wait_for_selector('body[data-link="live"]')
        page.evaluate(COUNT_SNAPSHOTS)
        for number in range(2, scene_count(page) + 1):
            page.keyboard.press("PageDown")
            wait_for_scene(page, number)
        return int(page.evaluate("snapshots"))
