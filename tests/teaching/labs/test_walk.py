"""Labs in a real browser, from the home page to the last step, following each lab's `solution.txt`.

`test_catalogue.py` plays all labs in virtual time. A browser adds the widgets and input devices. Only `make soak`
walks these labs. `make check` walks one lab with the keyboard, in `tests/web`.
"""

from pathlib import Path

import pytest
from playwright.sync_api import Browser, expect

from core.simulator.faults import VERBS
from core.teaching.exercise_format.loading.registry import builtin_folders
from tests.support.machine import Machine
from tests.support.scenarios import transcript
from tests.support.teaching.labs.catalog import CATALOGUE, shared_lab
from tests.support.teaching.labs.hands import Finger, Keys, Mouse
from tests.support.teaching.labs.player import Player
from tests.support.web.dashboard.staging import scripts_held

LABS = builtin_folders()
WALKED = {
    # lab → the input device
    "03-elections-and-terms": Finger,
    "04-nobody-overwrites-me": Mouse,
    "05-the-gatekeepers": Mouse,
    "06-five-wanted": Keys,
    "12-blind-drill": Mouse,
    "intro-how-kubernetes-works": Finger,
}
OWN_KUBECTL = {"05-the-gatekeepers"}
CONTROLS = {"kubectl": "terminal", "$": "terminal", **dict.fromkeys(VERBS, "fault button"), "hand-back": "card"}


def features(folder: Path) -> set[str]:
    """Return the step kinds, answer widgets and script commands that a lab uses, by the control that runs them."""
    steps = shared_lab(folder).steps
    script = transcript.parse((folder / "solution.txt").read_text())
    commands = {exchange.command.split()[0] for exchange in script if exchange.command}
    return {
        *(f"step {step.kind}" for step in steps),
        *(f"widget {step.question.answer.word}" for step in steps if getattr(step, "question", None)),
        *(CONTROLS.get(command, command) for command in commands),
    }


@pytest.mark.quick
def test_walked_labs_use_every_feature_of_the_catalogue() -> None:
    """The soak walks each of these labs with its own device."""
    assert {each for name in WALKED for each in features(CATALOGUE / name)} == set().union(*map(features, LABS))
    assert set(WALKED.values()) == {Finger, Keys, Mouse}


@pytest.mark.soak
@pytest.mark.parametrize("folder", LABS, ids=lambda folder: folder.name)
def test_lab_is_walked_from_first_to_last_step(empty_machine: Machine, browser: Browser, folder: Path) -> None:
    kind = WALKED.get(folder.name, Mouse)
    empty_machine.delete_clusters()  # those of the earlier labs would slow this one down
    with browser.new_context(**kind.context) as context:
        page, problems = context.new_page(), []
        page.on("pageerror", lambda error: problems.append(str(error)))
        Player(empty_machine, kind(page), folder, own=folder.name in OWN_KUBECTL).play()
    assert not problems, f"{problems}\n{empty_machine.log()[-4000:]}"


@pytest.mark.soak
def test_go_on_counts_before_the_scripts_of_the_page_are_there(empty_machine: Machine, browser: Browser) -> None:
    page = browser.new_page()
    player = Player(empty_machine, Mouse(page), LABS[0])
    first, second = (step.title for step in player.lab.steps[:2])
    player.begin([], [], [first])
    with scripts_held(page):
        page.goto(page.url, wait_until="commit")
        page.get_by_role("button", name="Continue").click(no_wait_after=True)
        expect(page.get_by_role("heading", name=second)).to_be_visible()
    page.close()
