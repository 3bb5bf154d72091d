"""Writes YAML as yq does. A value keeps the style and the comments of the `Source` in its place."""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from core.linux.programs.text.jq.values import Values
from core.linux.programs.text.yq.reading import Source, resolve

NEW = Source()
NEEDS_QUOTES = re.compile(r"""^[\s,\[\]{}#&*!|>'"%@`]|^[-?:]( |$)|^---|^\.\.\.|: | #|[\s:]$""")
FLOW_SIGNS = re.compile(r"[,\[\]{}:?]")
OLD_BOOLEANS = ("y", "yes", "n", "no", "on", "off")  # of YAML 1.1, which Kubernetes reads


@dataclass(frozen=True, slots=True)
class Writer:
    """`collections` is from the `Reader`. With `is_pretty`, flow style and needless quotation marks are dropped."""

    values: Values
    collections: dict[int, Source]
    indent: int = 2
    is_pretty: bool = False

    def document(self, value: Any, source: Source = NEW) -> str:
        """Return a value without a final newline. A scalar has no quotation marks."""
        if isinstance(value, str):
            return value
        source = self._source_of(value, source)
        lines = self._block(value, source) if self._is_block(value, source) else [self._inline(value, source)]
        return "\n".join([*lines, *source.below])

    def _source_of(self, value: Any, default: Source) -> Source:
        return self.collections.get(id(value), default)

    def _is_block(self, value: Any, source: Source) -> bool:
        is_flow = source.style == "flow" and bool(source.children) and not self.is_pretty
        return isinstance(value, dict | list) and bool(value) and not is_flow

    def _entries(self, value: Any, source: Source) -> Iterator[tuple[Any, Any, Source]]:
        """A scalar that has moved in a sequence takes its Source along."""
        is_list = isinstance(value, list)
        scalars = {each.value: each for each in source.children.values() if is_list and each.text is not None}
        self.values.step(len(source.children))
        for key, child in self.values.entries(value):
            inner = source.children.get(key, NEW)
            if isinstance(child, str | int | float) and child != inner.value:
                inner = scalars.get(child, inner)
            yield key, child, self._source_of(child, inner)

    def _block(self, value: Any, source: Source) -> Iterator[str]:
        for key, child, inner in self._entries(value, source):
            written = source.keys.get(key, NEW)
            start = f"{self._key(key, written)}:" if isinstance(value, dict) else "-"
            yield from (*written.above, *inner.above)
            if not self._is_block(child, inner):
                first, *others = self._literal(child, inner) or [self._inline(child, inner)]
                yield " ".join(filter(None, (start, first, inner.beside or written.beside)))
                yield from self._indented(others, self.indent)
            elif isinstance(value, dict):
                yield f"{start} {written.beside}".rstrip()
                yield from self._indented(list(self._block(child, inner)), self.indent)
            else:
                lines = list(self._block(child, inner))
                comments = next(index for index, line in enumerate(lines) if not line.startswith("#"))
                yield from (*lines[:comments], f"- {lines[comments]}", *self._indented(lines[comments + 1 :], 2))

    def _indented(self, lines: list[str], width: int) -> list[str]:
        self.values.step(sum(map(len, lines)) // 8 + len(lines))
        return [line and " " * width + line for line in lines]

    def _literal(self, value: Any, source: Source) -> list[str]:
        """Return the header and the lines of a block scalar, or nothing if the value is not written as one."""
        if not isinstance(value, str) or ("\n" not in value and source.style != "|"):
            return []
        self.values.step(len(value))
        is_quoted = source.style == '"' and not self.is_pretty
        if is_quoted or not value[:1].strip() or not re.sub("[\n\t]", "", value).isprintable():
            return []
        header = "|+" if value.endswith("\n\n") else "|" if value.endswith("\n") else "|-"
        return [header, *value.removesuffix("\n").split("\n")]

    def _key(self, key: str, source: Source, *, is_in_flow: bool = False) -> str:
        return key if source.text and not source.style else self._string(key, source, is_in_flow=is_in_flow)

    def _inline(self, value: Any, source: Source, *, is_in_flow: bool = False) -> str:
        self.values.step()
        if isinstance(value, str):
            return self._string(value, source, is_in_flow=is_in_flow)
        if not isinstance(value, dict | list):
            is_same = type(value) is type(source.value) and value == source.value and (source.text or not is_in_flow)
            return source.text if is_same and source.text is not None else json.dumps(value)
        parts = {key: self._inline(child, inner, is_in_flow=True) for key, child, inner in self._entries(value, source)}
        if isinstance(value, list):
            return f"[{', '.join(parts.values())}]"
        pairs = (f"{self._key(key, source.keys.get(key, NEW), is_in_flow=True)}: {part}" for key, part in parts.items())
        return f"{{{', '.join(pairs)}}}"

    def _string(self, text: str, source: Source, *, is_in_flow: bool) -> str:
        self.values.step(len(text))
        style = "" if self.is_pretty and text.lower() not in OLD_BOOLEANS else source.style
        if style == '"' or not text.isprintable() or (style != "'" and resolve(text) != text):
            return json.dumps(text, ensure_ascii=False)
        if style == "'" or NEEDS_QUOTES.search(text) or (is_in_flow and FLOW_SIGNS.search(text)):
            return "'" + text.replace("'", "''") + "'"
        return text
