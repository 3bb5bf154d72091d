"""The manual names every word that a chaos experiment can have."""

import re

import pytest

from core.simulator.faults.experiments import SHIPPED, parse
from core.simulator.faults.experiments.parsing import KEYWORDS, MODIFIERS, UNDO_VERBS
from core.simulator.faults.experiments.selectors import SELECTORS
from tests.support.machine import ROOT

DOCS = ROOT / "docs"
TEXT = "".join((DOCS / page).read_text() for page in ("faults.md", "reference/faults.md", "reference/scripts.md"))


@pytest.mark.parametrize("word", [*SHIPPED, *SELECTORS, *KEYWORDS, *MODIFIERS, *UNDO_VERBS])
def test_every_word_is_told(word):
    assert re.search(rf"(?<![\w@-]){word}(?![\w-])", TEXT)


def test_its_example_can_be_run():
    lines = TEXT[TEXT.index("    title  ") :].split("\n\n")[0]
    assert len(parse(lines).acts) == 2
