"""A lab ends with what the learner can now do."""

from pathlib import Path

import pytest

from core.lib.language import speaking
from core.teaching.labs.loading.loader import read_lab
from core.teaching.labs.parsing.fields import BadLab
from tests.support.teaching.labs.minimal_lab import CARD, STEP


def lab_with(folder: Path, fields: str):
    (folder / "lab.yaml").write_text(CARD + fields)
    (folder / "lesson.md").write_text(STEP)
    return read_lab(folder)


def test_outcomes_are_translated(tmp_path: Path) -> None:
    (tmp_path / "de.po").write_text('msgid "Run a Pod"\nmsgstr "Einen Pod starten"\n')
    lab = lab_with(tmp_path, "outcomes: [Run a Pod, Read its logs]\n")
    with speaking("de"):
        assert [lab.translations.say(each) for each in lab.outcomes] == ["Einen Pod starten", "Read its logs"]


@pytest.mark.parametrize(
    ("value", "error"),
    [
        ("Run a Pod", "must be a list"),
        ("[{Run: a Pod}]", "put it in quotes"),
        ("['']", "must be a text"),
        ("[a, b, c, d, e, f, g]", "keep at most 6"),
    ],
)
def test_invalid_outcomes_are_reported_with_their_line(tmp_path: Path, value: str, error: str) -> None:
    with pytest.raises(BadLab, match=f"lab.yaml:7: .*{error}"):
        lab_with(tmp_path, f"outcomes: {value}\n")
