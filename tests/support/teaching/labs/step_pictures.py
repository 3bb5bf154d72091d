"""Follows the solutions of labs in a browser, and draws each step when it opens and when it is passed."""

import os
from argparse import ArgumentParser
from pathlib import Path

import django

os.environ["DJANGO_SETTINGS_MODULE"] = "tests.settings"
django.setup()

# ruff: noqa: E402
from playwright.sync_api import Browser, expect

from core.teaching.authoring.solutions.player import READING
from core.teaching.scripts.placeholders import named
from tests.support.chromium import chromium
from tests.support.machine import Machine
from tests.support.teaching.labs.catalog import CATALOGUE
from tests.support.teaching.labs.hands import Mouse
from tests.support.teaching.labs.player import CLOCK, DEEDS, FAST, Player

SMALL_LAPTOP = {"width": 1366, "height": 650}
WAIT_SECONDS = 4
"""A longer wait of the solution takes this long, at a higher speed."""

SETTLE_MILLISECONDS = 700
HAS_ENDED = f"""([until, stopsAtPass]) => {{
  const isPassed = document.querySelector('#lab article').dataset.standing === 'passed';
  return ({CLOCK})() >= until || (stopsAtPass && isPassed);
}}"""


class DrawingPlayer(Player):
    """Writes `NN-open.png` and `NN-passed.png` for the step with the number NN."""

    def __init__(self, machine: Machine, hand: Mouse, lab: Path, folder: Path, *, is_german: bool) -> None:
        super().__init__(machine, hand, lab)
        self.folder = folder
        self.is_german = is_german
        self.number = 1
        self.drawn = set()

    def play_until(self, last: int) -> None:
        own_actions = {"begin": self.begin, "run": self.wait, "next": self.go_on}
        for exchange in filter(lambda exchange: exchange.command, self.script):
            verb, *words = named(exchange.command.split(), self.look)
            if verb in own_actions:
                own_actions[verb](words, exchange.given, exchange.expected)
            else:
                DEEDS[verb](self, words, exchange.given, exchange.expected)
            if self.number > last:
                return
            self.draw("open")
            self.draw_if_passed()

    def begin(self, words: list[str], given: list[str], expected: list[str]) -> None:
        """A solution starts after the time that a student needs to read the first step."""
        super().begin(words, given, expected)
        self.draw("open")
        self.wait([f"{READING}s"], [], [])

    def draw(self, state: str) -> None:
        path = self.folder / f"{self.number:02}-{state}.png"
        if path in self.drawn:
            return
        self.drawn.add(path)
        self.page.wait_for_timeout(SETTLE_MILLISECONDS)
        self.page.screenshot(path=path)
        if self.is_german:
            self.draw_in_german(path.with_suffix(".de.png"))

    def draw_in_german(self, path: Path) -> None:
        """The player finds its buttons by their English names, so this uses a second page."""
        with self.page.context.browser.new_page(viewport=SMALL_LAPTOP, locale="de") as page:
            page.goto(self.page.url)
            expect(page.locator("body")).to_have_attribute("data-link", "live")
            page.wait_for_timeout(2 * SETTLE_MILLISECONDS)
            page.screenshot(path=path)

    def awaits_pass(self) -> bool:
        asks_for_work = self.lab.steps[self.number - 1].kind not in ("explain", "predict")
        return asks_for_work and self.folder / f"{self.number:02}-passed.png" not in self.drawn

    def draw_if_passed(self) -> None:
        if self.awaits_pass() and self.article.get_attribute("data-standing") == "passed":
            self.draw("passed")

    def wait(self, words: list[str], given: list[str], expected: list[str]) -> None:
        seconds = float(words[0].removesuffix("s"))
        until = self.page.evaluate(CLOCK) + seconds
        while self.page.evaluate(CLOCK) < until:
            self.turn(min(FAST, max(1, round(seconds / WAIT_SECONDS))))
            self.page.wait_for_function(HAS_ENDED, arg=[until, self.awaits_pass()], timeout=180_000)
            self.turn(1)
            self.draw_if_passed()

    def go_on(self, words: list[str], given: list[str], expected: list[str]) -> None:
        self.hand.show("lesson")
        if (check := self.column.locator("#lab-check")).is_visible():
            self.hand.press(check)
        expect(self.article).to_have_attribute("data-standing", "passed")
        self.draw_if_passed()
        super().go_on(words, given, expected)
        self.number = min(self.number + 1, len(self.lab.steps))


def draw_lab(machine: Machine, browser: Browser, lab: Path, folder: Path, last: int, *, is_german: bool) -> bool:
    """Return whether the solution could be followed. If not, `failed.png` shows the page."""
    folder.mkdir(parents=True, exist_ok=True)
    with browser.new_context(viewport=SMALL_LAPTOP) as context:
        page = context.new_page()
        page.on("pageerror", lambda error: print(f"{lab.name}: script error: {error}"))
        player = DrawingPlayer(machine, Mouse(page), lab, folder, is_german=is_german)
        try:
            player.play_until(last)
        except Exception as error:  # the other labs are still worth drawing
            page.screenshot(path=folder / "failed.png")
            print(f"{lab.name}: step {player.number} failed: {str(error)[:600]}", flush=True)
            return False
    print(f"wrote {folder}", flush=True)
    return True


def main() -> None:
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("labs", nargs="+", help="the names of built-in labs' folders")
    parser.add_argument("--last", type=int, default=99, help="the number of the last step to draw")
    parser.add_argument("--german", action="store_true", help="also draw each picture in German")
    options = parser.parse_args()
    expect.set_options(timeout=60_000)
    failures = 0
    with Machine("--no-demo") as machine, chromium(level="") as browser:
        for name in (Path(lab).name for lab in options.labs):
            folder = options.folder / name
            failures += not draw_lab(machine, browser, CATALOGUE / name, folder, options.last, is_german=options.german)
            machine.delete_clusters()
    raise SystemExit(bool(failures))


if __name__ == "__main__":
    main()
