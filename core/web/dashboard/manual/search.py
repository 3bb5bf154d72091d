"""Ranks the sections of the manual for a question or for keywords. A section needs only one of the words.

A section's score adds three BM25 scores: its own, that of its best passage, and that of its page. The passage lets one row
of a long table compete with a short section. The page supplies the context that a section does not repeat.
"""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from difflib import get_close_matches

from django.utils.html import escape, format_html
from django.utils.safestring import SafeString

from core.web.dashboard.manual.fulltext import MARK, FullTextIndex
from core.web.dashboard.manual.query import SYNONYM_WEIGHT, WORD, Term, terms_of, topics, words_of
from core.web.dashboard.manual.rendering import Page, Section

SECTION_COLUMNS = {"text": 1.0, "heading": 6.0, "title": 2.0, "topic": 4.0}
PASSAGE_COLUMNS = {"text": 1.0, "heading": 1.0, "title": 0.5}
PAGE_COLUMNS = {"text": 1.0, "title": 8.0}
PASSAGE_WEIGHT, PAGE_WEIGHT = 0.5, 0.6
TERM_EXPONENT = 0.7  # below 1, so that several common words outweigh one rare word
FOLDER_WEIGHTS = {"reference": 0.9, "internals": 0.65, "examples": 0.65}  # the guide has 1
LISTED_LAST = ("decisions", "changelog")
LINK_LIST = "whats-next"
LINK_LIST_WEIGHT = 0.6
CORRECTED_LENGTH_MIN, SIMILARITY_MIN = 5, 0.85


@dataclass(frozen=True, slots=True)
class Result:
    """A section that matches, and the text around its matches."""

    page: Page
    section: Section
    excerpt: SafeString


class SearchIndex:
    """The sections of some pages. Threads can share it."""

    def __init__(self, pages: Sequence[Page]) -> None:
        self._places = [(page, section) for page in pages for section in page.sections]
        self._page_of = [number for number, page in enumerate(pages) for _ in page.sections]
        self._section_of: list[int] = []  # by passage
        sections, passages, topic_of = [], [], topics()
        for row, (page, section) in enumerate(self._places):
            topic = topic_of.get(f"{page.address}#{section.anchor}", "")
            sections.append((section.text, section.heading, page.title, topic))
            for text in filter(None, (*section.passages, topic)):
                passages.append((text, section.heading, page.title))
                self._section_of.append(row)
        self._sections = FullTextIndex(SECTION_COLUMNS, sections)
        self._passages = FullTextIndex(PASSAGE_COLUMNS, passages)
        self._pages = FullTextIndex(PAGE_COLUMNS, [(_text_of(page), page.title) for page in pages])
        self._vocabulary = sorted({word for row in sections for word in WORD.findall(" ".join(row).lower())})

    def search(self, query: str, limit: int) -> tuple[list[Result], int]:
        """Return the best results in order, and the number of sections that match."""
        terms = [self._corrected(term) for term in terms_of(words_of(query))]
        scores = self.scores(terms)
        rows = sorted(scores, key=lambda row: sort_key(*self._places[row], scores[row]))
        phrases = [phrase for term in terms for phrase in term]
        results = [Result(*self._places[row], _marked(self._sections.snippet(row, phrases))) for row in rows[:limit]]
        return results, len(rows)

    def scores(self, terms: list[Term]) -> dict[int, float]:
        """Return the score of each matching section, by its position in the pages."""
        scores = _scores(self._sections, terms)
        passages = self._best_passages(terms)
        pages = _scores(self._pages, terms)
        for row in scores:
            scores[row] += PASSAGE_WEIGHT * passages.get(row, 0) + PAGE_WEIGHT * pages.get(self._page_of[row], 0)
        return scores

    def _best_passages(self, terms: list[Term]) -> dict[int, float]:
        best: dict[int, float] = {}
        for passage, score in _scores(self._passages, terms).items():
            row = self._section_of[passage]
            best[row] = max(score, best.get(row, 0))
        return best

    def _corrected(self, term: Term) -> Term:
        """Replace a word that the manual lacks with the words that it begins, or else with a similar one."""
        word, *synonyms = term
        if synonyms or " " in word or len(word) < CORRECTED_LENGTH_MIN or self._sections.scores(word):
            return term
        candidates = [each for each in self._vocabulary if each[0] == word[0]]
        completions = [each for each in candidates if each.startswith(word)]
        return dict.fromkeys(completions or get_close_matches(word, candidates, 1, SIMILARITY_MIN), SYNONYM_WEIGHT)


def _text_of(page: Page) -> str:
    return " ".join(f"{section.heading} {section.text}" for section in page.sections)


def _scores(index: FullTextIndex, terms: list[Term]) -> dict[int, float]:
    """Add up the scores of the terms. Only the best phrase of a term counts."""
    totals: dict[int, float] = defaultdict(float)
    for term in terms:
        best: dict[int, float] = {}
        for phrase, weight in term.items():
            for row, score in index.scores(phrase).items():
                best[row] = max(weight * score, best.get(row, 0))
        for row, score in best.items():
            totals[row] += score**TERM_EXPONENT
    return totals


def sort_key(page: Page, section: Section, score: float) -> tuple[bool, float]:
    """Return whether the section is listed last, and its weighted score, negated."""
    folder = page.address.partition("/")[0]
    weight = LINK_LIST_WEIGHT if section.anchor == LINK_LIST else FOLDER_WEIGHTS.get(folder, 1)
    return folder in LISTED_LAST, -weight * score


def _marked(snippet: str) -> SafeString:
    pieces = enumerate(snippet.split(MARK))  # the odd ones are matches
    return SafeString(
        "".join(format_html("<mark>{}</mark>", piece) if index % 2 else escape(piece) for index, piece in pieces)
    )
