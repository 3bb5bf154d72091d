"""Words that are stored before their reader is known: a controller's note, what a fault did, the name of a kept moment.

They are stored in English, so that a cluster is the same byte for byte whoever works with it, and its file can be opened
anywhere. A reader gets them `retold`: of the messages that are `noted` somewhere, the one is looked for that the text was
made of, and its translation is filled with the same values. A text that fits none stays as it is.
"""

import re
from dataclasses import dataclass
from functools import cache, lru_cache
from string import Formatter

import polib

from core.language.speech import ENGLISH, catalogue, compiled, decimal, language

NOTED = "noted"  # their context in a catalogue
LENGTH_MAX = 1000  # characters: what is longer is no note
DEPTH_MAX = 4  # of notes in notes
NUMBER = re.compile(r"-?\d+(\.\d+)?")


def noted(message: str, /, **values: object) -> str:
    """The message filled in, in English. A value may be a note itself."""
    return message.format_map(values) if values else message


def noted_n(one: str, many: str, count: int, /, **values: object) -> str:
    """The same in the form for `count`; `many` names it as `{count}`."""
    return noted(one if count == 1 else many, count=count, **values)


def retold(text: str) -> str:
    """What was noted, in the language that is spoken now."""
    return text if language() == ENGLISH or len(text) > LENGTH_MAX else _retold(text, language(), DEPTH_MAX)


@dataclass(frozen=True, slots=True)
class Mould:
    """One English form of a message: `words` around and between its `places`, of which those in `numbers` hold a number."""

    one: str
    many: str
    words: tuple[str, ...]
    places: tuple[str, ...]
    numbers: frozenset[str]

    @classmethod
    def of(cls, form: str, one: str, many: str) -> "Mould":
        """Of `form`, which is `one` or `many`. A place with a format, as `{seconds:.1f}`, and `{count}` are numbers."""
        words, places, numbers = [""], [], set()
        for before, place, spec, _ in Formatter().parse(form):
            words[-1] += before
            if place is not None:
                words.append("")
                places.append(place)
                if spec or place == "count":
                    numbers.add(place)
        return cls(one, many, tuple(words), tuple(places), frozenset(numbers))

    def values(self, text: str) -> dict[str, str] | None:
        """What it was filled with to give `text`; None if it was not. In one pass, for a name in it can be anything."""
        if not self.places:
            return {} if text == self.words[0] else None
        first, *between, last = self.words
        if not text.startswith(first) or not text[len(first) :].endswith(last):
            return None
        rest, found = text[len(first) :].removesuffix(last), []
        for word in between:
            value, is_there, rest = rest.partition(word)
            if not is_there:
                return None
            found.append(value)
        values = dict(zip(self.places, (*found, rest), strict=True))
        return values if all(NUMBER.fullmatch(values[place]) for place in self.numbers) else None


@cache
def moulds(code: str) -> list[Mould]:
    """Of all notes that a language has; those with most words first, for they fit fewest texts."""
    entries = [entry for entry in polib.mofile(str(compiled(code))) if entry.msgctxt == NOTED]
    forms = ((form, entry) for entry in entries for form in (entry.msgid, entry.msgid_plural) if form)
    found = [Mould.of(form, entry.msgid, entry.msgid_plural) for form, entry in forms]
    return sorted(found, key=lambda mould: -sum(map(len, mould.words)))


@lru_cache(maxsize=4096)
def _retold(text: str, code: str, depth: int) -> str:
    for mould in moulds(code) if depth else ():
        if (values := mould.values(text)) is not None:
            return _cast(mould, values, code, depth)
    return text


def _cast(mould: Mould, values: dict[str, str], code: str, depth: int) -> str:
    values = {"count": "1"} | values
    if mould.many:
        message = catalogue(code).npgettext(NOTED, mould.one, mould.many, int(values["count"].partition(".")[0]))
    else:
        message = catalogue(code).pgettext(NOTED, mould.one)

    def said(place: str) -> str:
        value = values[place]
        if place in mould.numbers:
            return decimal(value)
        return _retold(value, code, depth - 1) if " " in value else value  # one word alone is a name

    return "".join(before + (said(place) if place else "") for before, place, _, _ in Formatter().parse(message))
