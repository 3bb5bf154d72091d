"""The browser's pure modules have tests of their own, run by node."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.support.soak import sweep
from tools.docs.messages import OTHERS, ROOT

TESTS = Path(__file__).parent / "js"
FILES = sorted(TESTS.glob("*.test.mjs"))
LAYOUT_VARIANTS = ("crowds.test.mjs", "levels.test.mjs")  # `picture.test.mjs` stands for them in `make check`
CHECKED_FILES = [file for file in FILES if file.name not in LAYOUT_VARIANTS]
WITH_SWEEPS = [file for file in FILES if "./sweep.mjs" in file.read_text()]
FITTING = {
    # a file → those of its tests that ask where words stand, and not what they say
    "by-hand-layout": "fits",
    "collisions": ".",
    "crowds": "can be read",
    "levels": "keeps every word",
    "picture": "no word covers another",
    "ring": "words cover nothing",
}

pytestmark = pytest.mark.system


def holds(*arguments: str | Path, all_cases: bool = False) -> None:
    node = shutil.which("node")
    assert node, "node is needed to test the front end"
    command = [node, "--test", "--test-isolation=none", "--test-reporter=tap", *arguments]
    environment = os.environ | {"ALL_CASES": "1" if all_cases else ""}
    done = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=600, check=False)
    assert done.returncode == 0, done.stdout[-4000:]
    assert " pass 0\n" not in done.stdout


@pytest.mark.parametrize("file", sweep(FILES, CHECKED_FILES), ids=lambda path: path.name)
def test_model_layout_and_flights_hold_under_node(file: Path) -> None:
    holds(file)


@pytest.mark.soak
@pytest.mark.parametrize("file", WITH_SWEEPS, ids=lambda path: path.name)
def test_all_cases_of_a_sweep_hold(file: Path) -> None:
    holds(file, all_cases=True)


@pytest.mark.parametrize("code", OTHERS)
@pytest.mark.parametrize("file", sweep(FITTING, checked=["collisions"]))
def test_the_words_of_other_languages_have_room(file: str, code: str) -> None:
    catalogue = ROOT / "static" / "locale" / f"{code}.js"
    holds("--import", catalogue, f"--test-name-pattern={FITTING[file]}", TESTS / f"{file}.test.mjs", all_cases=True)
