"""Renders an object as highlighted YAML. Like `kubectl get -o yaml`, it omits managedFields."""

import re
from collections.abc import Iterator

import yaml
from django.utils.html import escape
from django.utils.safestring import SafeString, mark_safe

from core.lib.kube.go.yaml import dump
from core.lib.kube.objects import Obj

Path = tuple[str | int, ...]
"""Names of fields, and places in lists."""

LINE = re.compile(r"^(\s*(?:- )*)([\w./~-]+|\"[^\"]*\"|'[^']*'):(.*)$")
NUMBER = re.compile(r"^\s*-?\d+(\.\d+)?$")


def highlighted(obj: Obj) -> SafeString:
    """Escaped HTML with a class for keys, numbers and texts."""
    return mark_safe("\n".join(map(line, text_of(obj).split("\n"))))  # every part is escaped in `line`


def text_of(obj: Obj) -> str:
    """The plain text."""
    meta = {key: value for key, value in obj.get("metadata", {}).items() if key != "managedFields"}
    return dump({**obj, "metadata": meta}, width=100, sort_keys=False)


def line(text: str) -> SafeString:
    """One line of it, highlighted."""
    found = LINE.match(text)
    if not found:
        return escape(text)
    indent, key, value = found.groups()
    kind = "number" if NUMBER.match(value) else "text"
    tail = f'<span class="{kind}">{escape(value)}</span>' if value.strip() else escape(value)
    return mark_safe(f'{indent}<span class="key">{escape(key)}</span>:{tail}')


def fields_of(obj: Obj) -> Iterator[tuple[str, Path]]:
    """Each line with the path of the field that begins on it; one that goes on is of the same field."""
    text, path = text_of(obj), Path()
    root = yaml.compose(text, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    begins = dict(_begins(root, path)) if root is not None else {}
    for number, one in enumerate(text.splitlines()):
        path = begins.get(number, path)
        yield one, path


def _begins(node: yaml.Node, path: Path) -> Iterator[tuple[int, Path]]:
    """The line on which each field begins; of several on one line the innermost comes last."""
    yield node.start_mark.line, path
    if isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            yield key.start_mark.line, (*path, key.value)
            yield from _begins(value, (*path, key.value))
    elif isinstance(node, yaml.SequenceNode):
        for place, item in enumerate(node.value):
            yield from _begins(item, (*path, place))
