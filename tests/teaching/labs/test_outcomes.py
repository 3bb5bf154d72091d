"""A lab ends with what the learner can now do."""

from pathlib import Path

import pytest

from core.lib.language import speaking
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.parsing.fields import BadLab
from tests.support.teaching.labs.custom_lab import Learner, home, write_lab
from tests.support.teaching.labs.minimal_lab import CARD, STEP

__all__ = ["home"]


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
    with pytest.raises(BadLab, match=f"lab.yaml:6: .*{error}"):
        lab_with(tmp_path, f"outcomes: {value}\n")


QUESTION = "---\nkind: write\ntitle: Ask\nask: Which?\naccept: [word]\n---\n---\nkind: explain\ntitle: End\n---\n"


@pytest.mark.django_db(transaction=True)
def test_a_finished_lab_ends_with_its_outcomes(client, home):
    write_lab(home, QUESTION, CARD + "outcomes: [Use `nano`]\n")
    student = Learner(client)
    assert "nano</code>" not in student.column()
    assert "You can now" not in student.do("on")
    student.do("to", "0")
    student.do("answer", "word")
    assert "Use <code>nano</code>" in student.do("on").partition("You can now:")[2]


@pytest.mark.django_db(transaction=True)
def test_a_lab_without_outcomes_ends_with_its_concepts(client, home):
    write_lab(home, QUESTION, CARD.replace("concepts: []", "concepts: [quorum, term]"))
    student = Learner(client)
    student.do("answer", "word")
    assert "quorum, term" in student.do("on").partition("You can now work with:")[2]
