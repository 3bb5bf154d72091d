"""Parses `changes`. An entry names objects and their fields, such as `deployment/web image env.PORT`. Pure."""

import re
from fnmatch import fnmatchcase
from typing import NamedTuple

from core.teaching.parsing.fields import Fields

KEY = "changes"
EVERY_FIELD = "*"
TARGET = re.compile(r"[a-z0-9*]+/\S+")
WILDCARDS_MAX = 3  # in one field; each more multiplies the time of a match
BAD_ENTRY = "an entry of 'changes' has a kind in lowercase, a name and fields, such as `deployment/web image env.PORT`"


class Entry(NamedTuple):
    """`patterns` has each field with whether it may change. `is_whole` stands for `*`."""

    target: str
    patterns: tuple[tuple[str, bool], ...]
    is_whole: bool

    def selects(self, reference: str) -> bool:
        """Return whether the entry applies to an object such as `deployment/web`."""
        return fnmatchcase(reference, self.target)


def parse_entry(text: str) -> Entry:
    """A field with one leading dash is forbidden. Two dashes belong to the name of a flag."""
    target, *words = text.split()
    patterns = [
        (word[1:], False) if re.match(r"-(?:--)?[^-]", word) else (word, True) for word in words if word != EVERY_FIELD
    ]
    return Entry(target, tuple(patterns), EVERY_FIELD in words)


def read_entries(fields: Fields) -> tuple[Entry, ...] | None:
    """Return None if there is no such key."""
    if not fields.has(KEY):
        return None
    texts = fields.texts(KEY, [])
    if not all(map(_is_valid, texts)):
        fields.report(BAD_ENTRY, KEY)
        return ()
    return tuple(map(parse_entry, texts))


def _is_valid(text: str) -> bool:
    target, *words = text.split() or [""]
    return bool(TARGET.fullmatch(target)) and all(word.count("*") <= WILDCARDS_MAX for word in words)
