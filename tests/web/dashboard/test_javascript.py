"""The browser's pure modules have tests of their own, run by node."""

import shutil
import subprocess
from pathlib import Path

import pytest

from tools.docs.messages import OTHERS, ROOT

TESTS = Path(__file__).parent / "js"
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


def holds(*arguments: str | Path) -> None:
    node = shutil.which("node")
    assert node, "node is needed to test the front end"
    done = subprocess.run(
        [node, "--test", "--test-reporter=tap", *arguments], capture_output=True, text=True, timeout=120, check=False
    )
    assert done.returncode == 0, done.stdout[-4000:]
    assert " pass 0\n" not in done.stdout


@pytest.mark.parametrize("file", sorted(TESTS.glob("*.test.mjs")), ids=lambda path: path.name)
def test_model_layout_and_flights_hold_under_node(file: Path) -> None:
    holds(file)


@pytest.mark.parametrize("code", OTHERS)
@pytest.mark.parametrize("file", FITTING)
def test_the_words_of_other_languages_have_room(file: str, code: str) -> None:
    catalogue = ROOT / "static" / "locale" / f"{code}.js"
    holds("--import", catalogue, f"--test-name-pattern={FITTING[file]}", TESTS / f"{file}.test.mjs")
