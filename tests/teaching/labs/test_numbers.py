"""Numeric answers, as people type them in English and German."""

import pytest

from core.lib.language import speaking
from core.teaching.exercise_format.answer_types import BadAnswer, Number

pytestmark = pytest.mark.quick

SECONDS, PODS = Number("s"), Number("pods", one="pod")


def read(question, text, language):
    with speaking(language):
        return question.read(question.bare(text, lambda unit: {"pods": "Kapseln"}.get(unit, unit)))


@pytest.mark.parametrize(
    ("text", "english", "german"),
    [
        *((text, 2, 2) for text in ("2", "2 sec", "2 seconds", "2 S", "2s", "2 Sek.", "2 Sekunden", "2.", "２")),
        *((text, 1.5, 1.5) for text in ("1,5", "1.5 s", "1500 ms", "15e-1")),
        *((text, 330, 330) for text in ("5m30s", "5 min 30 s", "5,5 Minuten")),
        *((text, 1234.5, 1234.5) for text in ("1,234.5", "1.234,5", "1 234,5", "1'234.5", "1\u202f234.5 s")),
        ("1,000", 1000, 1),
        ("1.000", 1, 1000),
        ("1.000.000", 1e6, 1e6),
        ("0,500", 0.5, 0.5),
        ("0.500", 0.5, 0.5),
        ("-.5", -0.5, -0.5),
    ],
)
def test_seconds(text, english, german):
    assert (read(SECONDS, text, "en"), read(SECONDS, text, "de")) == (english, german)


def test_unit_in_any_case_and_language():
    assert [read(PODS, text, "de") for text in ("3 Pods", "1 POD", "3 kapseln")] == [3, 1, 3]


@pytest.mark.parametrize("text", ["", "s", "nan", "inf", "1e999", "2 pods", "1,2,3", "1 2", "1-2", "2 or 3", "9" * 400])
def test_what_is_no_number_of_seconds_is_refused(text):
    with pytest.raises(BadAnswer, match="enter a number; the unit is “s”"):
        read(SECONDS, text, "en")
