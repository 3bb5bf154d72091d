"""Ranks the concepts that a query names. Case, hyphens, spaces, umlauts and a plural ending do not matter."""

import re
from collections.abc import Sequence
from enum import IntEnum
from functools import cache
from typing import NamedTuple

from core.lib.language import language, speaking
from core.web.dashboard.concepts.table import Concept, all_concepts, manual_rows

Words = tuple[str, ...]

PREFIX_MIN = 3  # characters of a word that is still being typed
UMLAUTS = str.maketrans({"ä": "ae", "ö": "oe", "ü": "ue"})
PLURAL = re.compile(r"(?<=\w\w[^s])s$|(?<=ss)es$")


class Rank(IntEnum):
    """How a query matches a concept, from best to worst."""

    NAME = 0  # it is the concept's own name
    SYNONYM = 1
    FIRST_WORDS = 2  # of any of its names
    SOME_WORDS = 3
    PREFIXES = 4
    SENTENCE = 5  # its words occur in a row of docs/reference/concepts.md


class Match(NamedTuple):
    """A concept that matches a query."""

    rank: Rank
    concept: Concept


def matching_concepts(query: str) -> list[Match]:
    """Return the matches, best first. The manual's sentences count only if no name matches."""
    words = words_of(query)
    if not words:
        return []
    ranked = ((_rank(words, names), concept) for concept, names in _names(language()))
    matches = [Match(rank, concept) for rank, concept in ranked if rank is not None]
    return sorted(matches, key=lambda match: match.rank) or _in_sentences(words)


def words_of(text: str) -> Words:
    """Return the words of a text in the form in which they are compared."""
    words = re.findall(r"[^\W_]+", text.casefold().translate(UMLAUTS))
    return tuple(PLURAL.sub("", re.sub(r"ies$", "y", word)) for word in words)


@cache
def _names(code: str) -> list[tuple[Concept, list[Words]]]:
    with speaking(code):
        return [(concept, [words_of(name) for name in concept.names]) for concept in all_concepts()]


def _rank(query: Words, names: Sequence[Words]) -> Rank | None:
    joined, joined_names = "".join(query), ["".join(name) for name in names]
    if joined in joined_names:
        return Rank.NAME if joined == joined_names[0] else Rank.SYNONYM
    if any(name[: len(query)] == query for name in names):
        return Rank.FIRST_WORDS
    all_words = {word for name in names for word in name}
    if all_words.issuperset(query):
        return Rank.SOME_WORDS
    starts_a_name = len(joined) >= PREFIX_MIN and any(name.startswith(joined) for name in joined_names)
    return Rank.PREFIXES if starts_a_name or all(_starts_any(word, all_words) for word in query) else None


def _starts_any(start: str, words: set[str]) -> bool:
    return start in words or (len(start) >= PREFIX_MIN and any(word.startswith(start) for word in words))


def _in_sentences(query: Words) -> list[Match]:
    if len("".join(query)) < PREFIX_MIN:
        return []
    numbers = {number for number, words in _sentences().items() if words.issuperset(query)}
    return [Match(Rank.SENTENCE, concept) for concept in all_concepts() if numbers.intersection(concept.rows)]


@cache
def _sentences() -> dict[str, set[str]]:
    return {number: set(words_of(row.sentence)) for number, row in manual_rows().items()}
