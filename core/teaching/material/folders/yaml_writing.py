"""Writes a value as YAML in the style of the built-in exercises."""

import re
from collections.abc import Mapping
from io import StringIO
from typing import Any

import yaml

from core.teaching.material.folders.text_files import NOT_TEXT

FLOW_MAX = 60  # characters of a list or a mapping that stays on one line
UNLIMITED = 1 << 30
STRING = "tag:yaml.org,2002:str"
OTHER_BREAK = re.compile("[\x85\u2028\u2029]")


class _LineDumper(yaml.SafeDumper):
    """Writes each string on one line."""

    def ignore_aliases(self, data: Any) -> bool:
        return True

    def represent_text(self, text: str) -> yaml.ScalarNode:
        needs_escapes = "\n" in text or OTHER_BREAK.search(text)
        return self.represent_scalar(STRING, text, style='"' if needs_escapes else None)


class _BlockDumper(_LineDumper):
    """Indents lists, and writes a text of several lines as a literal block."""

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:
        super().increase_indent(flow, False)

    def represent_text(self, text: str) -> yaml.ScalarNode:
        has_margin = text != text.lstrip() or text.endswith("\n\n")
        if "\n" in text and not has_margin and not OTHER_BREAK.search(text):
            return self.represent_scalar(STRING, text, style="|")
        return super().represent_text(text)

    def represent_data(self, data: Any) -> yaml.Node:
        node = super().represent_data(data)
        if isinstance(node, yaml.CollectionNode):
            node.flow_style = _is_short(data)
        return node


_LineDumper.add_representer(str, _LineDumper.represent_text)
_BlockDumper.add_representer(str, _BlockDumper.represent_text)


def _is_short(value: Any) -> bool:
    return len(repr(value)) <= FLOW_MAX and "\\n" not in repr(value)


def plain(value: Any) -> Any:
    """Return the value with only the types that reading YAML gives."""
    if isinstance(value, str):
        return NOT_TEXT.sub("\ufffd", "".join(value))
    if isinstance(value, Mapping):
        return {plain(key): plain(each) for key, each in value.items()}
    if isinstance(value, list | tuple):
        return [plain(each) for each in value]
    return value


def block_yaml(collection: Mapping[Any, Any] | list[Any]) -> str:
    """Return a mapping or a list in which each entry starts a line."""
    if isinstance(collection, list):
        return "".join(_block([each]) for each in plain(collection))
    return "".join(_block({key: each}) for key, each in plain(collection).items())


def _block(collection: dict[Any, Any] | list[Any]) -> str:
    node = _BlockDumper(StringIO(), sort_keys=False).represent_data(collection)
    assert isinstance(node, yaml.CollectionNode)
    node.flow_style = False
    return str(yaml.serialize(node, Dumper=_BlockDumper, allow_unicode=True, width=UNLIMITED))


def flow_yaml(value: Any) -> str:
    """Return a value on one line, which is valid in any place of a document."""
    options: dict[str, Any] = {"allow_unicode": True, "sort_keys": False, "width": UNLIMITED}
    in_list = yaml.dump([plain(value)], Dumper=_LineDumper, default_flow_style=True, **options)
    return str(in_list).strip()[1:-1]
