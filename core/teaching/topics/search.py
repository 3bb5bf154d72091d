"""Matches a query against the words of an exercise. A kind matches by each name that kubectl accepts for it. Pure."""

import re
from collections.abc import Iterable
from functools import cache

from core.lib.kube.resources import TABLE
from core.lib.language import tr
from core.teaching.topics.topics import Topic, subjects_of, topic_of, topics

WORD = re.compile(r"\w+")
IGNORED_WORDS = frozenset({"kubernetes", "k8s"})
EXAMS = ("cka", "ckad")
ABBREVIATION_MAX = 3  # letters; so that `sts` does not match "requests"
PLURAL_ENDINGS = (("ies", "y"), ("sses", "ss"), ("ss", "ss"), ("s", ""))


class Query:
    """The words that a visitor has typed. A text must match all of them."""

    def __init__(self, text: str) -> None:
        self.words = set(WORD.findall(text.casefold()) or text.split()) - IGNORED_WORDS

    def matches(self, texts: Iterable[str]) -> bool:
        """Return whether each word of the query occurs in one of the texts."""
        words = set(WORD.findall(" ".join(texts).casefold()))
        return all(_occurs(word, words) for word in self.words)


def topic_terms(topic: Topic) -> list[str]:
    """Return the texts by which a topic is found."""
    return [topic.title, tr(topic.title), *topic.terms]


def exercise_terms(name: str) -> list[str]:
    """Return the texts by which a built-in exercise is found, in addition to its own.

    A drill has the terms of its whole topic, because those of its subjects would reveal its cause.
    """
    topic = topic_of(name)
    if topic is None:
        return []
    if name in topic.drills or name in topic.game_days:
        return topic_terms(topic)
    return [topic.title, tr(topic.title), *(term for subject in subjects_of(name) for term in subject.terms)]


def _occurs(typed: str, words: set[str]) -> bool:
    spellings = {typed, *_kind_names().get(typed, ())}
    if not spellings.isdisjoint(words):
        return True
    if len(typed) > ABBREVIATION_MAX:
        singular = _singular(typed)
        return any(typed in word for word in words) or (singular != typed and _occurs(singular, words))
    is_complete = typed.isdigit() or typed in _kind_names() or typed in _terms() or typed in EXAMS
    return not is_complete and any(word.startswith(typed) for word in words)


def _singular(word: str) -> str:
    for plural, singular in PLURAL_ENDINGS:
        if word.endswith(plural):
            return word.removesuffix(plural) + singular
    return word


@cache
def _kind_names() -> dict[str, tuple[str, str]]:
    """Map each name of a kind to its singular and its plural."""
    return {
        name: (row.singular, row.plural)
        for row in TABLE
        for name in (row.singular, row.plural, *row.short_names, *(f"{short}s" for short in row.short_names))
    }


@cache
def _terms() -> frozenset[str]:
    return frozenset(term.casefold() for topic in topics() for term in topic.terms)
