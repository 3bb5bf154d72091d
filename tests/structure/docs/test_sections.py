"""A reader who arrives from the search gets a sentence that introduces the section (decision 136)."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.machine import ROOT

pytestmark = pytest.mark.quick

PAGES = sorted(path for folder in ("", "reference", "internals") for path in (ROOT / "docs" / folder).glob("*.md"))
CODE_BLOCK = re.compile(r"^```.*?^```$", re.MULTILINE | re.DOTALL)
COMMENT = re.compile(r"<!--.*?-->")
NOT_A_SENTENCE = re.compile(r"$|[|>]|```|- |\d+\. |!\[")
REFERS_BACK = re.compile(r"(It|Its|They|Their|That|Those|Both|Otherwise|Then|See)\b")
LIST_OF_LINKS = "What's next"


def sections_without_introduction(page: str) -> Iterator[str]:
    """Yield the headings that a table, a list, code, another heading or a reference to earlier text follows."""
    text = COMMENT.sub("", CODE_BLOCK.sub("```", page))
    _, *parts = re.split(r"^#+ (.+)$", text, flags=re.MULTILINE)
    for heading, body in zip(parts[::2], map(str.strip, parts[1::2]), strict=True):
        if heading != LIST_OF_LINKS and (NOT_A_SENTENCE.match(body) or REFERS_BACK.match(body)):
            yield heading


def test_each_kind_of_missing_introduction_is_found() -> None:
    page = "# Good\n\nA Pod runs.\n\n```\n# comment\n```\n## Table\n\n| a |\n## Empty\n\n### Pronoun\n\nIt runs.\n"
    assert list(sections_without_introduction(page)) == ["Table", "Empty", "Pronoun"]


@pytest.mark.parametrize("path", PAGES, ids=lambda path: str(path.relative_to(ROOT)))
def test_each_section_opens_with_a_sentence(path: Path) -> None:
    assert list(sections_without_introduction(path.read_text())) == []
