"""Applies the filter to the JSON content of a file that leaves the server: a recording or an exported demo."""

import re
from collections.abc import Collection
from functools import cache
from html import escape, unescape
from pathlib import Path
from typing import Any

from django.conf import settings

from core.analysis.readmodel.aliases import aliases_for
from core.lib.confidential import MASK, ConfidentialValues

TEXT_FIELDS = frozenset({"message", "gist", "say", "why", "note", "detail", "text"})
"""Text even without a space. Any other string without one can be a name or a keyword, which the player needs."""
TAG_AND_TEXT = re.compile(r"(<nav.*?</nav>|<[^>]*>)([^<]*)", re.DOTALL)
ATTRIBUTE = re.compile(r'([\w-]+)="([^"]*)"')
LINE_BREAKING = re.compile(r'<span class="name">([^<]*)</span>|<wbr>')
OUTPUT_LINE = re.compile(r"^(\w+=)?(.+)$", re.MULTILINE)


class ExportFilter:
    """Masks the values, and the paths of the server. `html_fields` are the fields that can have markup."""

    def __init__(self, values: ConfidentialValues, html_fields: Collection[str] = ()) -> None:
        paths = [settings.DATA_DIR, settings.BASE_DIR, Path.home()]
        self._values = values.with_values(str(path) for path in paths if len(path.parts) > 2)  # nodes have /root, too
        self._html_fields = html_fields
        self._string = cache(self._mask_string)

    def json(self, content: Any) -> Any:
        """Return the content with masks in all strings and keys, and with aliases in names."""
        return aliases_for(self._values.in_names).in_json(self._walk(content, ""))

    def _walk(self, value: Any, field: str) -> Any:
        if isinstance(value, dict):
            return {self._key(name): self._walk(part, name) for name, part in value.items()}
        if isinstance(value, list | tuple):
            return [self._walk(item, field) for item in value]
        return self._string(value, field) if isinstance(value, str) else value

    def _key(self, name: str) -> str:
        """A plain word is the name of a field."""
        return name if name.isalpha() else self._string(name, "")

    def _mask_string(self, text: str, field: str) -> str:
        if field in self._html_fields and "<" in text:
            plain = LINE_BREAKING.sub(r"\1", text)
            result = TAG_AND_TEXT.sub(self._element, plain)
            return text if result == plain else result
        if field in (*TEXT_FIELDS, "value", "title") or (field != "class" and " " in text):
            return self._values.mask(text)
        return self._values.mask_field(text, "")

    def _element(self, found: re.Match[str]) -> str:
        tag, text = found.groups()
        shown = self._values.mask(unescape(text))
        if tag.startswith(("<samp", "<pre")):
            shown = OUTPUT_LINE.sub(self._output_line, shown)
        return ATTRIBUTE.sub(self._attribute, tag) + _escaped(shown, text)

    def _attribute(self, pair: re.Match[str]) -> str:
        return f'{pair[1]}="{_escaped(self._string(unescape(pair[2]), pair[1]), pair[2])}"'

    def _output_line(self, line: re.Match[str]) -> str:
        """A value that also occurs by chance counts if a command prints only that."""
        return (line[1] or "") + MASK if self._values.is_public(line[2]) else line[0]


def _escaped(text: str, original: str) -> str:
    return original if text == unescape(original) else escape(text)
