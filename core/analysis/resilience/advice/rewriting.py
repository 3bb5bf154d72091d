"""Changes an object in the text of a manifest, and keeps every other character. Pure.

It can replace a scalar, add a field and append an item. An anchor or a repeated key can make the result differ from
the desired object, so the caller must parse the result.
"""

import json
import textwrap
from collections.abc import Iterator
from typing import Any, NamedTuple

import yaml
from yaml import CollectionNode, MappingNode, Node, ScalarNode, SequenceNode

from core.lib.apimachinery.plainyaml import LOADER
from core.lib.kube.go.yaml import dump
from core.lib.kube.objects import Obj
from core.terminal.kubectl.manifest.documents import SEPARATOR
from core.terminal.kubectl.manifest.positions import SURROGATE_ESCAPE

BOM = "\ufeff"
LIST_START = '{"apiVersion": "v1", "kind": "List", "items": ['


class CannotRewrite(Exception):
    """The text has no place for the change."""


class Splice(NamedTuple):
    """Replaces the characters from `start` to `end`."""

    start: int
    end: int
    text: str


def spliced(text: str, splices: list[Splice]) -> str:
    """Apply splices that do not overlap. Those with the same start keep their order."""
    newline = "\r\n" if "\r\n" in text else "\n"
    for splice in reversed(sorted(splices, key=lambda splice: splice.start)):  # noqa: C413 – it also reverses ties
        text = text[: splice.start] + splice.text.replace("\n", newline) + text[splice.end :]
    return text


class SourceDocument:
    """The YAML or JSON document around a line of a file. Its methods raise CannotRewrite."""

    def __init__(self, text: str, line: int) -> None:
        lines = text.split("\n")
        separators = [number for number, each in enumerate(lines) if SEPARATOR.match(each.strip(BOM + "\r"))]
        first = max((number + 1 for number in separators if number < line - 1), default=0)
        last = min((number for number in separators if number >= line), default=len(lines))
        start, end = (sum(len(each) + 1 for each in lines[:number]) for number in (first, last))
        self.text = text
        self.offset = start + text.startswith(BOM, start)
        try:
            root = yaml.compose(SURROGATE_ESCAPE.sub(r"\\uFFFD", text[self.offset : end]), Loader=LOADER)
        except yaml.YAMLError:
            raise CannotRewrite from None
        if not isinstance(root, MappingNode):
            raise CannotRewrite
        self.root = root
        self.items = _field(self.root, "items")

    def change(self, before: Obj, after: Obj) -> list[Splice]:
        """Return the splices that turn the object `before` into `after`."""
        desired = (before["kind"], before["metadata"].get("namespace"), before["metadata"]["name"])
        for node in self.items.value if self.items else [self.root]:
            metadata = _field(node, "metadata")
            found = (_field(node, "kind"), _field(metadata, "namespace"), _field(metadata, "name"))
            if not self.items or tuple(each and each.value for each in found) == desired:
                return list(self._changes(node, before, after))
        raise CannotRewrite

    def add(self, obj: Obj) -> list[Splice]:
        """Return the splices that add an object. A JSON file becomes a List, so that it stays one value."""
        if isinstance(self.items, SequenceNode):
            return [self._insert(self.items, [obj])]
        start, end = self._span(self.root)
        if self.root.flow_style and self.root.value[0][0].style == '"':
            return [Splice(start, start, LIST_START + "\n"), Splice(end, end, f",\n{json.dumps(obj, indent=2)}\n]}}")]
        return [self._lines_after(self.root, "---\n" + dump(obj, sort_keys=False))]

    def _changes(self, node: Node | None, before: Any, after: Any) -> Iterator[Splice]:
        if before == after:
            return
        if isinstance(node, MappingNode):
            for key in before:
                yield from self._changes(_field(node, key), before[key], after[key])
            if added := {key: value for key, value in after.items() if key not in before}:
                yield self._insert(node, added)
        elif isinstance(node, SequenceNode):
            for item, old, new in zip(node.value, before, after, strict=False):
                yield from self._changes(item, old, new)
            if appended := after[len(before) :]:
                yield self._insert(node, appended)
        elif isinstance(node, ScalarNode):
            start, end = self._span(node)
            value = after if isinstance(after, str) and not node.style else json.dumps(after)
            yield Splice(start, end, value if start < end else f" {value}")
        else:
            raise CannotRewrite

    def _insert(self, node: CollectionNode, entries: Any) -> Splice:
        if node.flow_style:
            return self._insert_in_flow(node, entries)
        block = dump(entries, sort_keys=False)
        if isinstance(node, SequenceNode):
            dash = self.text.rindex("-", 0, self._span(node.value[0])[0])
            return self._lines_after(node, textwrap.indent(block, " " * len(self._line_before(dash))))
        # Lines near the top are easier to find, and their context does not show the values of `env`.
        first_key = node.value[0][0]
        block = textwrap.indent(block, " " * first_key.start_mark.column)
        start, _ = self._span(first_key)
        if self._line_before(start).strip():  # the key follows the dash of an item
            return self._lines_after(_field(node, "image") or node, block)
        start -= first_key.start_mark.column
        while self._line_before(start - 1).lstrip().startswith("#"):  # the comment belongs to the first key
            start -= len(self._line_before(start - 1)) + 1
        return Splice(start, start, block)

    def _insert_in_flow(self, node: CollectionNode, entries: Any) -> Splice:
        inline = json.dumps(entries)[1:-1]
        if not node.value:
            end = self._span(node)[1] - 1
            return Splice(end, end, inline)
        first, last = node.value[-1] if isinstance(node, MappingNode) else (node.value[-1], node.value[-1])
        _, end = self._span(last)
        indent = self._line_before(self._span(first)[0])
        if indent.strip():
            return Splice(end, end, f", {inline}")
        lines = textwrap.dedent(json.dumps(entries, indent=2)[2:-2])
        return Splice(end, end, ",\n" + textwrap.indent(lines, indent))

    def _lines_after(self, node: Node, lines: str) -> Splice:
        """Insert whole lines below the last line of `node`, and above any comment lines that follow it."""
        position = self.text.find("\n", self._end(node) - 1) + 1
        return Splice(position, position, lines) if position else Splice(len(self.text), len(self.text), f"\n{lines}")

    def _end(self, node: Node) -> int:
        if not isinstance(node, CollectionNode) or node.flow_style:
            return self._span(node)[1]
        # An alias has the position of its anchor, so a key can end later than its value.
        return max(map(self._end, node.value[-1] if isinstance(node, MappingNode) else node.value[-1:]))

    def _span(self, node: Node) -> tuple[int, int]:
        return self.offset + node.start_mark.index, self.offset + node.end_mark.index

    def _line_before(self, position: int) -> str:
        return self.text[self.text.rfind("\n", 0, position) + 1 : position]


def _field(node: Node | None, name: str) -> Node | None:
    pairs = node.value if isinstance(node, MappingNode) else []
    return next((value for key, value in reversed(pairs) if key.value == name), None)
