"""Finds the sections of the manual that contain every word of a query."""

import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass

from django.utils.html import escape, format_html
from django.utils.safestring import SafeString

from core.web.dashboard.manual.rendering import Page, Section

QUERY_MAX = 100  # characters
EXCERPT_LEAD, EXCERPT_LENGTH = 60, 220  # characters
HEADING_SCORE, TITLE_SCORE, PHRASE_SCORE, OCCURRENCES_MAX = 10, 4, 8, 5


@dataclass(frozen=True, slots=True)
class Result:
    """A section that matches."""

    page: Page
    section: Section
    words: tuple[str, ...]

    @property
    def excerpt(self) -> SafeString:
        """The text around the first match, with the words marked."""
        text = self.section.text
        pattern = re.compile(f"({'|'.join(map(re.escape, self.words))})", re.IGNORECASE)
        first = pattern.search(text)
        start = text.rfind(" ", 0, max(0, first.start() - EXCERPT_LEAD)) + 1 if first else 0
        end = text.find(" ", start + EXCERPT_LENGTH)
        shown = ("… " if start else "") + (text[start:] if end < 0 else f"{text[start:end]} …")
        pieces = enumerate(pattern.split(shown))  # the odd ones are matches
        return SafeString(
            "".join(format_html("<mark>{}</mark>", piece) if index % 2 else escape(piece) for index, piece in pieces)
        )


def search(
    query: str, pages: Iterable[Page], preferred: Collection[str], secondary: Collection[str] = ()
) -> list[Result]:
    """Return the best results first. The addresses in `preferred` lead, and those in `secondary` follow them."""
    words = tuple(dict.fromkeys(query.lower().split()))
    scored = [
        ((page.address in preferred, page.address in secondary, score), Result(page, section, words))
        for page in pages
        for section in page.sections
        if (score := _score(words, page, section))
    ]
    scored.sort(key=lambda pair: pair[0], reverse=True)
    return [result for _, result in scored]


def _score(words: tuple[str, ...], page: Page, section: Section) -> int:
    """Return 0 unless each word is in the section or in the page's title, and at least one is in the section."""
    title, heading, text = page.title.lower(), section.heading.lower(), section.text.lower()
    score = 0
    for word in words:
        in_section = HEADING_SCORE * (word in heading) + min(text.count(word), OCCURRENCES_MAX)
        if not in_section and word not in title:
            return 0
        score += in_section
    if not score:
        return 0
    has_phrase = " ".join(words) in f"{heading} {text}"
    return score + TITLE_SCORE * sum(word in title for word in words) + PHRASE_SCORE * has_phrase
