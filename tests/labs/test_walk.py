"""Every lab in a real browser, from the home page to its last step, by what its `solution.txt` says."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from tests.dashboard.staging import scripts_held
from tests.labs.hands import Finger, Keys, Mouse
from tests.labs.player import Player
from tests.labs.test_catalogue import CATALOGUE
from tests.machine import Machine

pytestmark = pytest.mark.slow

LABS = sorted(CATALOGUE.glob("[0-9]*"))
HANDS = {"02-why-three": Finger, "06-five-wanted": Keys}
"""Who has no mouse."""
OWN_KUBECTL = {"07-a-rollout-gone-wrong"}


@pytest.fixture(scope="module")
def machine() -> Iterator[Machine]:
    with Machine("--no-demo") as started:
        yield started


@pytest.mark.parametrize("folder", LABS, ids=lambda folder: folder.name)
def test_lab_is_walked_from_first_to_last_step(machine: Machine, browser: Browser, folder: Path) -> None:
    kind = HANDS.get(folder.name, Mouse)
    context = browser.new_context(**kind.context)
    page, problems = context.new_page(), []
    page.on("pageerror", lambda error: problems.append(str(error)))
    Player(machine, kind(page), folder, own=folder.name in OWN_KUBECTL).play()
    context.close()
    assert not problems, f"{problems}\n{machine.log()[-4000:]}"


def test_go_on_counts_before_the_scripts_of_the_page_are_there(machine: Machine, browser: Browser) -> None:
    page = browser.new_page()
    player = Player(machine, Mouse(page), LABS[0])
    first, second = (step.title for step in player.lab.steps[:2])
    player.begin([], [], [first])
    with scripts_held(page):
        page.goto(page.url, wait_until="commit")
        page.get_by_role("button", name="Go on").click(no_wait_after=True)
        expect(page.get_by_role("heading", name=second)).to_be_visible()
    page.close()
