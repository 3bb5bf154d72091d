"""Reads a YAML mapping, and changes one of its fields in place.

An edit descends into lists and mappings, so that their other entries keep their comments and style.
The result is parsed again. If it has another meaning, the field is written on one line instead.
"""

import re
from collections.abc import Iterator
from copy import deepcopy
from difflib import SequenceMatcher
from functools import lru_cache
from itertools import zip_longest
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from core.lib.apimachinery.plainyaml import LOADER
from core.lib.apimachinery.yamlstream import EMPTY
from core.lib.language import tr
from core.teaching.material.folders.folder import CannotEdit
from core.teaching.material.folders.text_files import terminated
from core.teaching.material.folders.yaml_writing import block_yaml, flow_yaml, plain
from core.teaching.parsing.fields import BadLab, read_fields
from core.teaching.parsing.variants import NAME, VARIABLE

MASKED_VARIABLE = re.compile(f"\ue000\ue000({NAME.pattern})\ue001\ue001")


class Replacement(NamedTuple):
    """New text for the characters from `start` to `end`."""

    start: int
    end: int
    text: str


def values_of(text: str) -> dict[str, Any]:
    """Return the fields of a mapping, or none if it is invalid. A drill's `{{name}}` is a string."""
    return deepcopy(_parsed(text) or {})


def is_same(first: Any, second: Any) -> bool:
    """Unlike `==`, this tells 1 from true, and depends on the order of a mapping, such as the choices."""
    return repr(plain(first)) == repr(plain(second))


def with_value(text: str, name: str, value: Any) -> str:
    """Return the mapping with this value of a field, or without the field for None. Raises CannotEdit."""
    old = _parsed(text)
    if old is None:
        raise CannotEdit(tr("The YAML of these fields is invalid. Download the folder and correct it there."))
    if is_same(old.get(name), value):
        return text
    new = old | {name: plain(value)}
    if value is None:
        del new[name]
    for candidate in _candidates(terminated(text), name, old, new):
        if is_same(_parsed(candidate), new):
            return candidate
    raise CannotEdit(tr("The editor cannot write this value. Download the folder and change it there."))


def _masked(text: str) -> str:
    """Replace the braces of variables with as many characters that mean nothing in YAML."""
    return VARIABLE.sub("\ue000\ue000\\1\ue001\ue001", text)


def _unmasked(value: Any) -> Any:
    if isinstance(value, str):
        return MASKED_VARIABLE.sub(r"{{\1}}", value)
    if isinstance(value, dict):
        return {_unmasked(key): _unmasked(each) for key, each in value.items()}
    return [_unmasked(each) for each in value] if isinstance(value, list) else value


@lru_cache(256)
def _parsed(text: str) -> dict[str, Any] | None:
    if all(map(EMPTY.match, text.split("\n"))):
        return {}
    try:
        fields: dict[str, Any] = _unmasked(read_fields(Path(), _masked(text)).found)
    except BadLab:
        return None
    return fields


def _candidates(text: str, name: str, old: dict[str, Any], new: dict[str, Any]) -> Iterator[str]:
    """Yield the edited text, with the smallest change first."""
    root = yaml.compose(_masked(text), LOADER)
    if root is None:
        yield text + block_yaml(new)
        return
    if not _is_block(root):
        yield _applied(text, [Replacement(_start(root), _end(text, root), flow_yaml(new))])
        return
    yield _applied(text, list(_mapping_changes(text, root, old, new)))
    line = flow_yaml({name: new.get(name)})[1:-1]
    if name in old:
        key, node = root.value[list(old).index(name)]
        yield _applied(text, [Replacement(_start(key), _end(text, node), line)])
    else:
        yield f"{text}{' ' * root.start_mark.column}{line}\n"


def _applied(text: str, replacements: list[Replacement]) -> str:
    """The replacements are in the order of the text."""
    for start, end, new in reversed(replacements):
        text = text[:start] + new + text[end:]
    return text


def _mapping_changes(text: str, node: yaml.Node, old: dict[Any, Any], new: dict[Any, Any]) -> Iterator[Replacement]:
    for (key, child), (name, value) in zip(node.value, old.items(), strict=True):
        if name in new:
            yield from _entry_changes(text, _start(key), child, value, new[name], {name: new[name]})
        else:
            yield _removal(text, _start(key), child)
    if added := {name: value for name, value in new.items() if name not in old}:
        yield _insertion(_line_end(text, _end(text, node)), node.start_mark.column, added)


def _list_changes(text: str, node: yaml.Node, old: list[Any], new: list[Any]) -> Iterator[Replacement]:
    dashes = [_dash_before(text, child) for child in node.value]
    column = dashes[0] - _line_start(text, dashes[0])
    ends = [dashes[0] - column, *(_line_end(text, _end(text, child)) for child in node.value)]
    matcher = SequenceMatcher(None, list(map(repr, old)), list(map(repr, new)), autojunk=False)
    for _, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        for was, now in zip_longest(range(old_start, old_end), range(new_start, new_end)):
            if was is None:
                yield _insertion(ends[old_end], column, [new[now]])
            elif now is None:
                yield _removal(text, dashes[was], node.value[was])
            else:
                yield from _entry_changes(text, dashes[was], node.value[was], old[was], new[now], [new[now]])


def _entry_changes(text: str, start: int, node: yaml.Node, old: Any, new: Any, entry: Any) -> Iterator[Replacement]:
    """Change the entry that begins at `start`. `entry` is a mapping or a list with only the new one."""
    if is_same(old, new):
        return
    is_collection = isinstance(node, yaml.CollectionNode)
    if is_collection and type(old) is type(new) and new and not _is_block(node):
        if old and "\\n" not in repr(new):
            yield Replacement(_start(node), _end(text, node), flow_yaml(new))
            return
    elif is_collection and isinstance(old, list) and isinstance(new, list) and new:
        yield from _list_changes(text, node, old, new)
        return
    elif is_collection and _has_same_order(old, new):
        yield from _mapping_changes(text, node, old, new)
        return
    yield _rewritten(text, start, node, entry)


def _has_same_order(old: Any, new: Any) -> bool:
    """Return whether two mappings have the same first key, which can share its line with a dash, and new keys last."""
    if not (isinstance(old, dict) and isinstance(new, dict) and next(iter(old)) in new):
        return False
    kept = [name for name in old if name in new]
    return list(new)[: len(kept)] == kept


def _rewritten(text: str, start: int, node: yaml.Node, entry: Any) -> Replacement:
    """A comment after the old value moves to the first line, because it would be a part of a literal block."""
    end = _end(text, node)
    line_end = _line_end(text, end)
    comment = text[end:line_end].rstrip("\n")
    if getattr(node, "style", "") in ("|", ">"):
        comment = re.sub(r"^\S+", "", text[_start(node) : _line_end(text, _start(node))].rstrip("\n"))
    first, _, rest = block_yaml(entry).partition("\n")
    return Replacement(start, line_end, f"{first}{comment}\n{_indented(rest, start - _line_start(text, start))}")


def _removal(text: str, start: int, node: yaml.Node) -> Replacement:
    return Replacement(_line_start(text, start), _line_end(text, _end(text, node)), "")


def _insertion(index: int, column: int, entries: Any) -> Replacement:
    return Replacement(index, index, _indented(block_yaml(entries), column))


def _indented(text: str, column: int) -> str:
    return re.sub(r"(?m)^(?=.)", " " * column, text)


def _is_block(node: yaml.Node) -> bool:
    return isinstance(node, yaml.CollectionNode) and not node.flow_style


def _start(node: yaml.Node) -> int:
    return int(node.start_mark.index)


def _end(text: str, node: yaml.Node) -> int:
    """Return the end of a node's content. Its mark also includes the comments and empty lines after a block."""
    while _is_block(node):
        node = node.value[-1][1] if isinstance(node, yaml.MappingNode) else node.value[-1]
    return _start(node) + len(text[_start(node) : node.end_mark.index].rstrip(" \n"))


def _dash_before(text: str, item: yaml.Node) -> int:
    return text.rfind("-", 0, _start(item))


def _line_start(text: str, index: int) -> int:
    return text.rfind("\n", 0, index) + 1


def _line_end(text: str, index: int) -> int:
    return text.index("\n", index) + 1
