"""Solves tasks in a running server's terminal, with the real Helm and kubectl. `drill check` can run neither."""

import html
import re

import pytest

from bench.visitor import Browser
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.model.requirements import needs_server
from core.teaching.scripts.virtual_cluster import expect
from tests.support.machine import eventually
from tests.support.soak import in_soak
from tests.support.system.terminal import open_terminal, run
from tests.support.teaching.labs.drills.proving import FOLDERS

pytestmark = [pytest.mark.system, pytest.mark.timeout(300)]

SEED = 5
WORKED_SOLUTIONS = ("141-build-and-publish-an-image", "154-generate-configuration-with-kustomize")
"""Their images and files must reach the check, whose built-in Kustomize must agree with the real one."""


def scripts():
    """`make check` plays the first repair of each task, and the shortcuts."""
    for folder in FOLDERS:
        if folder.name in WORKED_SOLUTIONS:
            lab = read_lab(folder, seed=SEED)
            yield lab.name, lab.drill.scripts.repairs[0]
        elif "\nrequires:" in (folder / "lab.yaml").read_text():
            lab = read_lab(folder, seed=SEED)
            for script in (*lab.drill.scripts.repairs, *lab.drill.scripts.shortcuts):
                if needs_server(script, lab.drill.requires):
                    is_further_repair = script in lab.drill.scripts.repairs[1:]
                    yield in_soak(lab.name, script) if is_further_repair else (lab.name, script)


def check(browser, page):
    """Select *Check my work*, and return the text of the result."""

    def finished_column():
        column = browser.get(f"{browser.url}{page}step", timeout=60).text
        return 'id="checking"' not in column and column

    browser.press(f"{page}do/check")
    column = eventually(finished_column, seconds=180, every=0.5)
    return " ".join(html.unescape(re.sub(r"<[^>]*>", " ", column)).split())


@pytest.fixture
def browser_session(empty_machine):
    with Browser(f"http://127.0.0.1:{empty_machine.port}") as browser:
        yield browser
    empty_machine.delete_clusters()


@pytest.mark.parametrize(("name", "script"), list(scripts()), ids=lambda value: getattr(value, "name", value))
def test_a_solution_earns_every_point_and_a_shortcut_does_not(browser_session, name, script):
    browser = browser_session
    browser.look(f"/drills/{name}/")
    page = browser.press(f"/drills/{name}/", seed=SEED)
    with open_terminal(browser, page) as socket:
        for exchange in script.commands:
            expect(script.place, exchange, run(socket, exchange.command, exchange.given), {})
        result = check(browser, page)
    earned, maximum = re.search(r"(\d+) of (\d+) points", result).groups()
    assert (earned != maximum) == bool(script.fails), result
    assert script.fails in result
