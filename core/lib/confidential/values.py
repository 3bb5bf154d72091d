"""Finds confidential values in text and in objects, and masks or replaces them."""

import re
from base64 import b64decode, b64encode
from collections.abc import Callable, Iterable, Iterator
from copy import copy
from functools import partial
from typing import Any, Self, TypeVar, cast

from core.lib.confidential.contexts import PublicValues, is_syntax
from core.lib.confidential.encodings import encoded_spans
from core.lib.confidential.escapes import WHITESPACE, escaped_spans, unescaped_spans
from core.lib.confidential.index import Index
from core.lib.confidential.names import KEYWORD_FIELD, LABELS_FIELD, names_in_object
from core.lib.confidential.secrets import values_in_object
from core.lib.confidential.spans import MASK, Placeholder, Span, disjoint, substituted
from core.lib.confidential.texts import token_spans
from core.lib.confidential.words import Value, is_distinctive, is_public

T = TypeVar("T")
Replacement = Callable[[str, Span], str]  # gets the whole text

DEPTH_MAX = 3  # of encodings inside encodings
CACHE_MAX = 2_000_000  # characters
ENTRY_SIZE = 100  # what an entry of the cache costs beside its text, in characters
SCHEME = re.compile(r"[a-z][a-z0-9+]*://")
KEYWORD = re.compile(r"[A-Z][A-Za-z]*")
CUSTOM_GROUP = re.compile(r"[^/.]+\.[^/]+(?<!\.k8s\.io)/")
FREE_MAPS = re.compile(
    rf"{LABELS_FIELD.pattern}|annotations|data|stringData|binaryData|parameters|volumeAttributes|f:.*"
)
"""The fields of built-in objects whose keys a user chooses."""


class ConfidentialValues:
    """An immutable set of values. `public` has the names that the outlet shows anyway (`words.is_public`).

    Private keys and JSON Web Tokens are confidential even if they are not among the values.
    """

    def __init__(self, values: Iterable[Value | str] = (), public: Iterable[str] = ()) -> None:
        self.public = frozenset(public)
        self.values: frozenset[Value] = frozenset()
        self._public_values: frozenset[Value] = frozenset()
        self._indexes: tuple[Index, ...] = ()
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
        return _Rewriter(self, partial(_masked, MASK)).object(obj)

    def replace_in_object(self, obj: T, placeholder: Placeholder) -> T:
        """Return a copy of an object, with `replace` applied to all its strings and keys."""
        return _Rewriter(self, lambda text, span: span.rewritten(placeholder)).object(obj)

    def _add(self, values: frozenset[Value]) -> None:
        public = {value for value in values if is_public(value, self.public)}
        self.values |= values
        self._public_values |= public
        self._public_texts = {value.text for value in self._public_values}
        self._public_texts -= {value.text for value in self.values - self._public_values}
        self._in_context = PublicValues(self._public_values)
        if values:
            self._indexes += (Index(values - public, public),)
        self._cache: dict[tuple[str, int], tuple[Span, ...]] = {}
        self._cache_size = 0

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
        yield from self._literal_spans(text)
        yield from self._in_context.spans(text)
        yield from token_spans(text)
        if depth < DEPTH_MAX:
            search = partial(self._search, depth=depth + 1)
            yield from encoded_spans(text, search)
            yield from escaped_spans(text, search)
        if "\n" in text and any(index.has_spaces for index in self._indexes):
            yield from unescaped_spans(text, WHITESPACE, self._literal_spans)

    def _literal_spans(self, text: str) -> list[Span]:
        return [span for index in self._indexes for span in index.spans(text) if not is_syntax(text, span)]


class _Rewriter:
    """Rewrites the strings of an object. A plain word stays where it is a field's name, a keyword or an image."""

    def __init__(self, values: ConfidentialValues, replacement: Replacement) -> None:
        self._values = values
        self._replacement = replacement
        self._is_custom = False

    def object(self, obj: T) -> T:
        self._is_custom = isinstance(obj, dict) and bool(CUSTOM_GROUP.match(str(obj.get("apiVersion"))))
        if isinstance(obj, dict) and obj.get("kind") == "Secret" and isinstance(obj.get("data"), dict):
            return cast("T", self._walk(obj | {"data": None}, "") | {"data": self._walk(obj["data"], "binaryData")})
        return cast("T", self._walk(obj, ""))

    def _walk(self, value: Any, field: str) -> Any:
        match value:
            case str():
                is_keyword = field == "image" or (KEYWORD.fullmatch(value) and KEYWORD_FIELD.fullmatch(field))
                return self._text(value, field, keeps_words=bool(is_keyword))
            case {"name": str(name), "value": str(text)}:
                return self._map(value, field) | {"value": self._text(text, name)}
            case dict():
                return self._map(value, field)
            case list() | tuple():
                return [self._walk(item, field) for item in value]
            case int() if is_distinctive(str(value)):
                shown = self._text(str(value), field)
                return value if shown == str(value) else shown
        return value

    def _map(self, entries: dict[Any, Any], field: str) -> dict[Any, Any]:
        is_free = bool(FREE_MAPS.fullmatch(field))
        has_own_keys = is_free or (self._is_custom and field not in ("", "metadata"))
        result: dict[Any, Any] = {}
        for key, value in entries.items():
            shown = self._text(key, keeps_words=not has_own_keys) if isinstance(key, str) else key
            while shown != key and (shown in result or shown in entries):  # two keys can get the same mask
                shown += MASK[0]
            if isinstance(value, str) and is_free:
                result[shown] = self._base64(value, key) if field == "binaryData" else self._text(value, str(key))
            else:
                result[shown] = self._walk(value, str(key))
        return result

    def _text(self, text: str, key: str = "", *, keeps_words: bool = False) -> str:
        spans = self._values.find(text, key)
        if spans and keeps_words:
            spans = tuple(span for span in spans if span.encodings or is_distinctive(span.value))
        return substituted(text, spans, partial(self._replacement, text)) if spans else text

    def _base64(self, stored: str, key: str) -> str:
        """The result is valid Base64 again."""
        try:
            text = b64decode(stored, validate=True).decode(errors="surrogateescape")
        except ValueError:
            return self._text(stored, key)
        shown = self._text(text, key)
        if shown == text:  # the stored text can itself be a value, which happens to be valid Base64
            shown = self._text(stored, key)
            if shown == stored:
                return stored
        return b64encode(shown.encode(errors="surrogateescape")).decode()


def _as_values(values: Iterable[Value | str]) -> frozenset[Value]:
    entries = (Value(each) if isinstance(each, str) else each for each in values)
    return frozenset(value for value in entries if value.text.strip())


def _masked(mask: str, text: str, span: Span) -> str:
    scheme = SCHEME.match(text, span.start, span.end)
    return scheme[0] + mask if scheme else mask
