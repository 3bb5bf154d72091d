"""Rewrites every string and key of an object, and keeps the object readable for code."""

import re
from base64 import b64decode, b64encode
from collections.abc import Callable, Container, Sequence
from functools import partial
from typing import Any, TypeVar, cast

from core.lib.confidential.names import KEYWORD_FIELD, LABELS_FIELD, NAME_FIELD
from core.lib.confidential.spans import MASK, Span, substituted
from core.lib.confidential.words import LONG_MIN, is_distinctive, is_telling

T = TypeVar("T")

KEYWORD = re.compile(r"[A-Z][A-Za-z]*")
GENERATED = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+Z|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|(?:\d+\.){3}\d+(?:/\d+)?")
"""A timestamp, a UID or an address. A value such as a PIN is in it only by chance."""
PASSWORD_FLAG = re.compile(r"--[\w-]*(?:pass|password|token)")
NUMBER_FIELD = re.compile(r"resourceVersion|cpu|memory|storage|ephemeral-storage|pods")
CUSTOM_GROUP = re.compile(r"[^/.]+\.[^/]+(?<!\.k8s\.io)/")
FREE_MAPS = re.compile(
    rf"{LABELS_FIELD.pattern}|annotations|data|stringData|binaryData|parameters|volumeAttributes|f:.*"
)
"""The fields of built-in objects whose keys a user chooses."""


class Rewriter:
    """A plain word stays where it is a field's name or a keyword, and a short one in an image. `kept` stays in names."""

    def __init__(
        self,
        find: Callable[[str, str], Sequence[Span]],
        replacement: Callable[[str, Span], str],
        kept: Container[str] = (),
    ) -> None:
        self._find = find
        self._replacement = replacement
        self._kept = kept
        self._is_custom = False

    def object(self, obj: T) -> T:
        """Return the rewritten copy. Fields in Base64 stay valid."""
        self._is_custom = isinstance(obj, dict) and bool(CUSTOM_GROUP.match(str(obj.get("apiVersion"))))
        if isinstance(obj, dict) and obj.get("kind") == "Secret" and isinstance(obj.get("data"), dict):
            return cast("T", self._walk(obj | {"data": None}, "") | {"data": self._walk(obj["data"], "binaryData")})
        return cast("T", self._walk(obj, ""))

    def field(self, text: str, field: str) -> str:
        """Rewrite a string of unknown meaning. If it is one short or capitalized word, it is likely a keyword."""
        if GENERATED.fullmatch(text):
            return text
        is_keyword = KEYWORD.fullmatch(text) or (text.isalnum() and len(text) < LONG_MIN)
        return self._text(text, field, keeps_words=bool(is_keyword), is_name=True)

    def _walk(self, value: Any, field: str) -> Any:
        match value:
            case str():
                return self._string(value, field) if self._find(value, field) else value
            case {"name": str(name), "value": str(text)}:
                return self._map(value, field) | {"value": self._text(text, name)}
            case dict():
                return self._map(value, field)
            case list() if field in ("command", "args"):  # a flag is the key of the next item
                flags = [item if PASSWORD_FLAG.fullmatch(str(item)) else field for item in value]
                return [self._walk(item, flag) for item, flag in zip(value, [field, *flags], strict=False)]
            case list() | tuple():
                return [self._walk(item, field) for item in value]
            case int() if self._is_custom and is_distinctive(str(value)):
                shown = self._text(str(value), field)
                return value if shown == str(value) else shown
        return value

    def _string(self, text: str, field: str) -> str:
        if field != "value" and GENERATED.fullmatch(text):
            return text
        is_keyword = KEYWORD.fullmatch(text) and KEYWORD_FIELD.fullmatch(field)
        is_image = field in ("image", "imageID")
        if is_image and not any(is_telling(span.value) for span in self._find(text, field)):
            return text
        keeps_words = is_keyword or NUMBER_FIELD.fullmatch(field)
        return self._text(text, field, keeps_words=bool(keeps_words), is_name=bool(NAME_FIELD.fullmatch(field)))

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

    def _text(self, text: str, key: str = "", *, keeps_words: bool = False, is_name: bool = False) -> str:
        spans = self._find(text, key)
        if not spans:
            return text
        if keeps_words:
            spans = [span for span in spans if span.encodings or is_distinctive(span.value)]
        if is_name:
            spans = [span for span in spans if text[span.start : span.end] not in self._kept]
        return substituted(text, spans, partial(self._replacement, text)) if spans else text

    def _base64(self, stored: str, key: str) -> str:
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
