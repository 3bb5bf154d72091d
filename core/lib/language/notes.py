"""Words that are stored before their reader is known: a controller's note, what a fault did, the name of a checkpoint.

They are stored in English, so that a cluster is the same byte for byte whoever works with it, and its file can be opened
anywhere. A reader gets them from `translate_noted`: of the messages that are `noted` somewhere, the one is looked for that
the text was made of, and its translation is filled with the same values. A text that fits none stays as it is.

A place holds a name, a list of names or another note; in quotation marks or behind a colon it holds anything. Elsewhere only
a message of several words takes any text, so that `deleted {name}` is not found in all that begins with "deleted". Notes
that are joined by a semicolon, a colon or a comma are translated one by one.

Stored text outlives a rewording, so `retired.yaml` keeps the messages of earlier versions in the catalog.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache, lru_cache
from string import Formatter

import polib

from core.lib.language.speech import ENGLISH, LANGUAGES, catalogue, compiled, decimal, language

NOTED = "noted"  # their context in a catalogue
LENGTH_MAX = 1000  # characters: what is longer is no note
DEPTH_MAX = 12  # of notes in notes, or behind each other
JOINTS_MAX = 40  # that are tried in one text
WORDS_MIN = 3  # of a message that is known by them alone, whatever its places hold
VERBATIM = "verbatim"  # the place for any text that is never translated
WORD = "word"  # the place for a note that may be a single word: anywhere else that is a name
NAMED = frozenset({"kind", "name", "node", "target"})  # places in which no note is looked for
NAMES = re.compile(r"([^ ]+, )*[^ ]*")
JOINT = re.compile("[;:,] ")
NUMBER = re.compile(r"-?\d+(\.\d+)?")


def noted(message: str, /, **values: object) -> str:
    """The message filled in, in English. A value may be a note itself; without values it can wait for `format`."""
    return message.format_map(values) if values else message


def noted_n(one: str, many: str, count: int, /, **values: object) -> str:
    """The same in the form for `count`; `many` names it as `{count}`."""
    return noted(one if count == 1 else many, count=count, **values)


def translate_noted(text: str) -> str:
    """What was noted, in the language that is spoken now."""
    return text if language() == ENGLISH or len(text) > LENGTH_MAX else _translate_noted(text, language(), DEPTH_MAX)


@dataclass(frozen=True, slots=True)
class Mould:
    """One English form of a message: `words` around and between its `places`, of which those in `numbers` hold a number,
    and those in `free` any text."""

    one: str
    many: str
    words: tuple[str, ...]
    places: tuple[str, ...]
    numbers: frozenset[str]
    free: frozenset[str]

    @classmethod
    def of(cls, form: str, one: str, many: str) -> Mould:
        """Of `form`, which is `one` or `many`. A place with a format, as `{seconds:.1f}`, and `{count}` are numbers."""
        words, places, numbers, free = [""], [], set(), {VERBATIM}
        for before, place, spec, conversion in Formatter().parse(form):
            words[-1] += before
            if place is not None:
                words.append("")
                places.append(place)
                if spec or place == "count":
                    numbers.add(place)
                if conversion or before.endswith((": ", "“")):
                    free.add(place)
        return cls(one, many, tuple(words), tuple(places), frozenset(numbers), frozenset(free))

    @property
    def is_wordy(self) -> bool:
        """Whether its own words tell it from what others say."""
        return len(re.findall(r"\w{2,}", " ".join(self.words))) >= WORDS_MIN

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
def moulds(code: str) -> list[tuple[str, Mould]]:
    """Of all notes that a language has, each behind its longest piece; most words first, for those fit fewest texts."""
    entries = [entry for entry in polib.mofile(str(compiled(code))) if entry.msgctxt == NOTED]
    forms = ((form, entry) for entry in entries for form in (entry.msgid, entry.msgid_plural) if form)
    found = [Mould.of(form, entry.msgid, entry.msgid_plural) for form, entry in forms]
    found.sort(key=lambda mould: -sum(map(len, mould.words)))
    return [(max(mould.words, key=len), mould) for mould in found]


def _fitting(text: str, code: str) -> Iterator[tuple[Mould, dict[str, str]]]:
    for piece, mould in moulds(code):
        if piece in text and (values := mould.values(text)) is not None:
            yield mould, values


def fixed_parts(text: str) -> list[range]:
    """Return where a note has the words of its message, and none of its values. A text that fits no message has none."""
    fitting = (each for code in LANGUAGES if code != ENGLISH for each in _fitting(text, code))  # English has no catalog
    for mould, values in fitting:
        if mould.is_wordy:
            parts, start = [], 0
            for words, place in zip(mould.words, (*mould.places, ""), strict=True):
                parts.append(range(start, start + len(words)))
                start += len(words) + len(values.get(place, ""))
            return parts if start == len(text) else []  # a place can occur twice, with different values
    return []


@lru_cache(maxsize=4096)
def _certain(text: str, code: str, depth: int) -> tuple[Mould, dict[str, str]] | None:
    """The mould that leaves nothing of `text` unexplained, and its values."""
    for mould, values in _fitting(text, code) if depth else ():
        unnamed = [place for place in values.keys() - mould.free if not NAMES.fullmatch(values[place])]
        if NAMED.isdisjoint(unnamed) and all(_certain(values[place], code, depth - 1) for place in unnamed):
            return mould, values
    return None


@lru_cache(maxsize=4096)
def _translate_noted(text: str, code: str, depth: int) -> str:
    if not depth:
        return text
    whole = _certain(text, code, depth)
    for joint in reversed(list(JOINT.finditer(text))[:JOINTS_MAX]):
        first, rest = text[: joint.start()], text[joint.end() :]
        # What is behind a colon would take in the next note, too.
        is_apart = not whole or (joint[0] == "; " and _certain(rest, code, depth))
        if is_apart and " " in first and _certain(first, code, depth):
            return joint[0].join(_translate_noted(part, code, depth - 1) for part in (first, rest))
    if whole:
        return _cast(*whole, code, depth)
    likely = (_cast(mould, values, code, depth) for mould, values in _fitting(text, code) if mould.is_wordy)
    return next(likely, text)


def _cast(mould: Mould, values: dict[str, str], code: str, depth: int) -> str:
    values = {"count": "1"} | values
    if mould.many:
        message = catalogue(code).npgettext(NOTED, mould.one, mould.many, int(values["count"].partition(".")[0]))
    else:
        message = catalogue(code).pgettext(NOTED, mould.one)

    def translated_value(place: str) -> str:
        value = values[place]
        if place in mould.numbers:
            return decimal(value)
        is_note = place == WORD or (place != VERBATIM and " " in value)
        return _translate_noted(value, code, depth - 1) if is_note else value

    return "".join(
        before + (translated_value(place) if place else "") for before, place, _, _ in Formatter().parse(message)
    )
