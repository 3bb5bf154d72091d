"""Finds confidential values in text and in objects, and masks or replaces them."""

import re
from collections.abc import Iterable, Iterator
from copy import copy
from functools import partial
from hashlib import blake2b
from typing import Any, Self, TypeVar

import orjson

from core.lib.confidential.contexts import PublicValues, is_syntax
from core.lib.confidential.encodings import encoded_spans
from core.lib.confidential.escapes import WHITESPACE, escaped_spans, unescaped_spans
from core.lib.confidential.index import Index
from core.lib.confidential.names import names_in_object
from core.lib.confidential.objects import Rewriter
from core.lib.confidential.quotes import split_spans
from core.lib.confidential.secrets import values_in_object
from core.lib.confidential.spans import MASK, Placeholder, Span, disjoint, substituted
from core.lib.confidential.texts import may_have_token, token_spans
from core.lib.confidential.words import Value, is_public, is_telling

T = TypeVar("T")

DEPTH_MAX = 3  # of encodings inside encodings
CACHE_MAX = 2_000_000  # characters
ENTRY_SIZE = 100  # what an entry of the cache costs beside its text, in characters
SCHEME = re.compile(r"[a-z][a-z0-9+]*://")
NAME = re.compile(r"[\w.-]+", re.ASCII)
STRING = re.compile(r'"([^"\\]*(?:\\.[^"\\]*)*)"')  # in JSON
INDEXES_MAX = 3  # each one costs a search
CLEAN_MAX = 50_000  # digests of objects


class ConfidentialValues:
    """An immutable set of values. `public` has the names that the outlet shows anyway (`words.is_public`).

    Private keys and JSON Web Tokens are confidential even if they are not among the values.
    `in_names` has the confidential parts of the public names, as they are spelled there.
    """

    def __init__(self, values: Iterable[Value | str] = (), public: Iterable[str] = ()) -> None:
        self.public = frozenset(public)
        self.values: frozenset[Value] = frozenset()
        self.in_names: frozenset[str] = frozenset()
        self._public_values: frozenset[Value] = frozenset()
        self._indexes: tuple[Index, ...] = ()
        self._first_values: frozenset[Value] = frozenset()  # those of the first index
        self._add(_as_values(values))

    @classmethod
    def of(cls, objects: Iterable[Any], public: Iterable[str] = ()) -> Self:
        """Return the values of the Secrets among some objects. The names of all the objects are public."""
        values, names = set(), set(public)
        for obj in objects:
            values |= values_in_object(obj)
            names |= names_in_object(obj)
        return cls(values, names)

    def with_values(self, values: Iterable[Value | str]) -> Self:
        """Return a set with more values. It shares the index of this set, so only the new values cost time."""
        new = _as_values(values) - self.values
        if not new:
            return self
        result = copy(self)
        result._add(new)
        return result

    def with_public(self, names: Iterable[str]) -> Self:
        """Return a set with more public names."""
        new = set(names) - self.public
        if not new:
            return self
        if any(is_public(value, new) for value in self.values - self._public_values if value.text in new):
            return type(self)(self.values, self.public | new)
        result = copy(self)
        result.public = self.public | new
        result.in_names = self.in_names | _parts_of_names(new, self._indexes)
        return result

    def is_public(self, text: str) -> bool:
        """Return whether a value is found only where a text gives it as a password, because it also occurs by chance."""
        return text in self._public_texts

    def find(self, text: str, key: str = "") -> tuple[Span, ...]:
        """Return the places of the values, in order and disjoint. `key` is the field or variable that has the text."""
        spans = self._search(text)
        if key and text in self._public_texts:
            return disjoint([*spans, *self._in_context.spans(text, key)])
        return spans

    def mask(self, text: str, key: str = "", mask: str = MASK) -> str:
        """Return a text with a mask for each value. A URL keeps its scheme."""
        spans = self.find(text, key)
        return substituted(text, spans, partial(_masked, mask, text)) if spans else text

    def replace(self, text: str, placeholder: Placeholder, key: str = "") -> str:
        """Return a text with `placeholder(value)` for each value, in the encoding that the value had there."""
        return substituted(text, self.find(text, key), lambda span: span.rewritten(placeholder))

    def mask_object(self, obj: T) -> T:
        """Return a copy of a Kubernetes object, or of other JSON, with masks in all its strings and keys."""
        return Rewriter(self.find, partial(_masked, MASK)).object(obj)

    def mask_beside_names(self, obj: T) -> T:
        """Like `mask_object`, but leave `in_names` in the fields that identify an object, for the caller to replace.

        An object without a value is returned itself.
        """
        digest = blake2b(orjson.dumps(obj), digest_size=16).digest()
        if digest in self._clean:
            return obj
        shown = Rewriter(self.find, partial(_masked, MASK), self.in_names).object(obj)
        if shown == obj:
            self._remember_clean(digest)
        return shown

    def is_clean(self, data: Any) -> bool:
        """Return whether no string or key of some JSON has a value. It is quicker than a mask, and remembers the result."""
        text = orjson.dumps(data)
        digest = blake2b(text, digest_size=16).digest()
        if digest not in self._clean:
            strings = {
                each if "\\" not in each else orjson.loads(f'"{each}"') for each in STRING.findall(text.decode())
            }
            if any(map(self._search, strings)):
                return False
            self._remember_clean(digest)
        return True

    def mask_field(self, text: str, field: str) -> str:
        """Mask a string that code can read, outside an object. A keyword stays, and so does `in_names`."""
        if not self.find(text, field):
            return text
        return Rewriter(self.find, partial(_masked, MASK), self.in_names).field(text, field)

    def replace_in_object(self, obj: T, placeholder: Placeholder) -> T:
        """Return a copy of an object, with `replace` applied to all its strings and keys."""
        return Rewriter(self.find, lambda text, span: span.rewritten(placeholder)).object(obj)

    def _add(self, values: frozenset[Value]) -> None:
        public = {value for value in values if is_public(value, self.public)}
        self.values |= values
        self._public_values |= public
        self._public_texts = {value.text for value in self._public_values}
        self._public_texts -= {value.text for value in self.values - self._public_values}
        self._in_context = PublicValues(self._public_values)
        if values:
            self._indexes += (Index(values - public, public),)
            self.in_names |= _parts_of_names(self.public, self._indexes[-1:])
        if len(self._indexes) > INDEXES_MAX:
            later = self.values - self._first_values
            self._indexes = (self._indexes[0], Index(later - self._public_values, later & self._public_values))
        elif len(self._indexes) == 1:
            self._first_values = self.values
        self._has_spaces = any(index.has_spaces for index in self._indexes)
        self._clean: set[bytes] = set()
        self._cache: dict[tuple[str, int], tuple[Span, ...]] = {}
        self._cache_size = 0

    def _remember_clean(self, digest: bytes) -> None:
        if len(self._clean) >= CLEAN_MAX:
            self._clean.clear()
        self._clean.add(digest)

    def _search(self, text: str, depth: int = 0) -> tuple[Span, ...]:
        spans = self._cache.get((text, depth))
        if spans is None:
            spans = disjoint(self._spans(text, depth))
            if self._cache_size > CACHE_MAX:
                self._cache, self._cache_size = {}, 0
            self._cache[text, depth] = spans
            self._cache_size += len(text) + ENTRY_SIZE
        return spans

    def _spans(self, text: str, depth: int) -> Iterator[Span]:
        if not (self.values or may_have_token(text)):
            return
        yield from self._literal_spans(text)
        yield from self._in_context.spans(text)
        yield from token_spans(text)
        if depth < DEPTH_MAX:
            search = partial(self._search, depth=depth + 1)
            yield from encoded_spans(text, search)
            yield from escaped_spans(text, search, has_spaces=self._has_spaces)
        if depth == 0:  # an outer escaping would also escape the quotes
            yield from split_spans(text, partial(self._search, depth=1))
        if "\n" in text and self._has_spaces:
            yield from unescaped_spans(text, WHITESPACE, self._literal_spans)

    def _literal_spans(self, text: str) -> list[Span]:
        return [span for index in self._indexes for span in index.spans(text) if not is_syntax(text, span)]


def masked_by_all(filters: Iterable[ConfidentialValues], text: str) -> str:
    """Mask what any of the filters finds. One after another, a mask on a part of a value would hide it from the next."""
    spans = disjoint(span for each in filters for span in each.find(text))
    return substituted(text, spans, partial(_masked, MASK, text))


def _as_values(values: Iterable[Value | str]) -> frozenset[Value]:
    entries = (Value(each) if isinstance(each, str) else each for each in values)
    return frozenset(value for value in entries if value.text.strip())


def _parts_of_names(names: Iterable[str], indexes: Iterable[Index]) -> set[str]:
    text = "\n".join(names)
    parts = {text[span.start : span.end] for index in indexes for span in index.spans(text) if not span.encodings}
    return {part for part in parts if NAME.fullmatch(part) and is_telling(part)}


def _masked(mask: str, text: str, span: Span) -> str:
    scheme = SCHEME.match(text, span.start, span.end)
    return scheme[0] + mask if scheme else mask
