"""Finds the literal occurrences of many values in a text, whole or shortened, in a time that hardly depends on how many."""

import re
from base64 import b64encode
from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator
from functools import cached_property

from core.lib.confidential.spans import Placeholder, Span
from core.lib.confidential.words import LENGTH_MIN, LONG_MIN, Value, is_setting, is_telling

SHORTENED_MAX = 4096  # characters that a shortened text keeps of a value
CUTS = {"…": LENGTH_MIN, "...": LONG_MIN, "”": LONG_MIN}
"""What can follow a shortened value, and how many of the value's characters identify it there."""
PIECE = 12  # characters that identify the start or the end of a token, without a sign of the cut
TOKEN = re.compile(r"[\w+/=-]{16,4096}")
RANDOM = re.compile(r"\d|[a-z][A-Z]")
WORD_START = re.compile(r"(?<![^\W_])|(?<= -\w)")  # also as in `mysql -pVALUE`
WORD_END = re.compile(r"(?![^\W_])")
BINARY = re.compile("[\udc80-\udcff\0-\x08]")
SCAN_MAX = 150  # prefixes; with more, it is quicker to look up each position of the text


class Index:
    """The spellings of some values. An encoded spelling is listed only if decoding a text cannot find it."""

    def __init__(self, values: Iterable[Value], public: Iterable[Value]) -> None:
        self._values: dict[str, str] = {}  # by spelling
        self._encoders: dict[str, tuple[str, Callable[[bytes], str]]] = {}
        self._tokens: dict[str, str] = {}  # by their first and by their last characters
        for value in sorted(public):
            self._add_encoded(value.text, "base64", _base64)
        for value in sorted(values):
            self._add(value)
        self._lengths: dict[str, set[int]] = {}  # by prefix
        for spelling in (*self._values, *self._tokens):
            self._lengths.setdefault(spelling[:LENGTH_MIN], set()).add(len(spelling))
        self.has_spaces = any(" " in spelling for spelling in self._values)

    def spans(self, text: str) -> Iterator[Span]:
        """Yield each occurrence. They can overlap."""
        starts = list(self._starts(text))
        for start in starts:
            for length in self._lengths[text[start : start + LENGTH_MIN]]:
                spelling = text[start : start + length]
                if spelling in self._values and _stands_alone(text, start, spelling):
                    yield self._span(start, spelling)
                if spelling in self._tokens:
                    yield from self._piece(text, start, self._tokens[spelling])
        for cut, size_min in CUTS.items():
            if cut in text:
                yield from self._before_cuts(text, starts, cut, size_min)
        if "…" in text:
            yield from self._after_cuts(text)

    def _add(self, value: Value) -> None:
        text = value.text
        self._values[text] = text
        if BINARY.search(text):
            self._add_encoded(text, "base64", _base64)
            self._add_encoded(text, "hex", bytes.hex)
            return
        spellings = [" ".join(text.split())]
        if is_telling(text):
            spellings.append(text.lower())  # as a host name
        for spelling in spellings:
            self._values.setdefault(spelling, text)
        if TOKEN.fullmatch(text) and not is_setting(value.key):
            self._tokens.update((piece, text) for piece in (text[:PIECE], text[-PIECE:]) if RANDOM.search(piece))

    def _add_encoded(self, text: str, name: str, encode: Callable[[bytes], str]) -> None:
        for each in (text, text + "\n"):
            spelling = encode(_bytes(each))
            if len(spelling) >= LENGTH_MIN:
                self._values[spelling] = text
                self._encoders[spelling] = name, encode

    def _starts(self, text: str) -> Iterator[int]:
        if len(self._lengths) > min(SCAN_MAX, len(text)):
            lengths = self._lengths
            yield from [start for start in range(len(text)) if text[start : start + LENGTH_MIN] in lengths]
            return
        for prefix in [prefix for prefix in self._lengths if prefix in text and len(prefix) == LENGTH_MIN]:
            start = text.find(prefix)
            while start >= 0:
                yield start
                start = text.find(prefix, start + 1)

    def _span(self, start: int, spelling: str) -> Span:
        value, end = self._values[spelling], start + len(spelling)
        if spelling not in self._encoders:
            return Span(start, end, value)
        name, encode = self._encoders[spelling]

        def encoded(placeholder: Placeholder) -> str:
            return encode(_bytes(placeholder(value)))

        return Span(start, end, value, (name,), encoded)

    def _piece(self, text: str, start: int, token: str) -> Iterator[Span]:
        end = start + PIECE
        if token.startswith(text[start:end]):
            end = start + _common_length(token, text[start : start + len(token)])
        else:
            start = end - _common_length(token[::-1], text[max(0, end - len(token)) : end][::-1])
        if end - start < len(token):
            yield Span(start, end, token, ("shortened",))

    def _before_cuts(self, text: str, starts: list[int], cut: str, size_min: int) -> Iterator[Span]:
        for start in starts:
            end = text.find(cut, start, start + SHORTENED_MAX)
            if end - start >= size_min and (spelling := _first_with(self._sorted, text[start:end])):
                yield Span(start, end, self._values[spelling], ("shortened",))

    def _after_cuts(self, text: str) -> Iterator[Span]:
        for cut in re.finditer("…", text):
            start = cut.end()
            rest = text[start : start + SHORTENED_MAX].partition("…")[0]
            for end in range(len(rest), LENGTH_MIN - 1, -1):
                is_suffix = rest[end - LENGTH_MIN : end] in self._suffixes
                if is_suffix and (backwards := _first_with(self._backwards, rest[:end][::-1])):
                    yield Span(start, start + end, self._values[backwards[::-1]], ("shortened",))
                    break

    @cached_property
    def _sorted(self) -> list[str]:
        return sorted(self._values)

    @cached_property
    def _backwards(self) -> list[str]:
        return sorted(spelling[::-1] for spelling in self._values)

    @cached_property
    def _suffixes(self) -> set[str]:
        return {spelling[-LENGTH_MIN:] for spelling in self._values}


def _stands_alone(text: str, start: int, spelling: str) -> bool:
    """A short word counts only as a whole, so that `info` does not damage "informer"."""
    if is_telling(spelling):
        return True
    return bool(WORD_START.match(text, start) and WORD_END.match(text, start + len(spelling)))


def _common_length(first: str, second: str) -> int:
    differences = (index for index, (one, other) in enumerate(zip(first, second, strict=False)) if one != other)
    return next(differences, min(len(first), len(second)))


def _first_with(spellings: list[str], prefix: str) -> str:
    index = bisect_left(spellings, prefix)
    return spellings[index] if index < len(spellings) and spellings[index].startswith(prefix) else ""


def _bytes(text: str) -> bytes:
    try:
        return text.encode(errors="surrogateescape")
    except UnicodeEncodeError:
        return text.encode(errors="replace")


def _base64(data: bytes) -> str:
    return b64encode(data).decode()
