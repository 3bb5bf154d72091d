"""Numbers as a learner reads them."""

import json
from pathlib import Path

import pytest
from django.template import Context, Template

from core.web.dashboard.templatetags.formatting import ago, breakable, capitalized, clock, span

pytestmark = pytest.mark.quick

SPANS = json.loads(Path("tests/web/dashboard/spans.json").read_text())
"""The page says them alike: its own tests read the same file."""


@pytest.mark.parametrize(("seconds", "words"), SPANS)
def test_span(seconds: float, words: str) -> None:
    assert span(seconds) == words


def test_what_never_was_is_not_past() -> None:
    assert ago(None) == "never"
    assert ago(3) == "3 s ago"


def test_clock_counts_hours_on() -> None:
    assert clock(252) == "00:04:12"
    assert clock(100 * 3600) == "100:00:00"


def test_names_within_a_sentence_keep_their_letters() -> None:
    assert capitalized("the API server") == "The API server"
    assert capitalized("") == ""


def test_long_name_breaks_between_its_parts_and_stays_text() -> None:
    assert breakable("pods/default/<web>") == "pods/<wbr>default/<wbr>&lt;web&gt;"


def test_what_a_template_translates_can_be_broken_too() -> None:
    assert Template("{{ path|default:_('whole object')|breakable }}").render(Context()) == "whole object"
