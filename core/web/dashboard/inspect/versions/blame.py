"""Who wrote which field: the newest version in which it became what it is, and the manager that owns it.

The first is read off the versions one after the other; the second stands in the object itself (`metadata.managedFields`),
but only for those who write through a client that names itself, as kubectl does.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

import orjson

from core.analysis.readmodel.history import Version
from core.lib.kube.objects import Obj
from core.web.dashboard.inspect.widgets.yaml import Path

NAMES = ("name", "type", "uid", "ip", "key", "containerPort", "port")
"""By which entries of a list are known again when others come and go."""


@dataclass(frozen=True, slots=True)
class Mark:
    """A value has been there since `version`; `parts` are the marks of what is in it, in its order."""

    version: Version
    parts: Mapping[str, Mark] = field(default_factory=dict)

    def at(self, path: Path) -> Mark:
        """That of a part of it, or of what holds it."""
        mark = self
        for step in path:
            names = list(mark.parts)
            name = names[step] if isinstance(step, int) and step < len(names) else str(step)
            if name not in mark.parts:
                break
            mark = mark.parts[name]
        return mark


def blame(states: Sequence[tuple[Version, Obj]]) -> Mark:
    """Of an object whose `states` are given oldest first."""
    (oldest, before), *later = states
    mark = marked(before, oldest)
    for version, after in later:
        mark, before = changed(before, after, mark, version), after
    return mark


def marked(value: Any, version: Version) -> Mark:
    """All of it came with one version."""
    return Mark(version, {name: marked(part, version) for name, part in parts_of(value).items()})


def changed(before: Any, after: Any, mark: Mark, version: Version) -> Mark:
    """What is as it was keeps its mark."""
    if before == after:
        return mark
    old, new = parts_of(before), parts_of(after)
    if not new or not old:
        return marked(after, version)
    kept = {
        name: changed(old[name], part, mark.parts[name], version) if name in old else marked(part, version)
        for name, part in new.items()
    }
    return Mark(mark.version, kept)


def parts_of(value: Any) -> dict[str, Any]:
    """What is in a value, by name; nothing in one that is whole."""
    if isinstance(value, dict):
        return value
    if not isinstance(value, list):
        return {}
    for name in NAMES:
        known = {f"[{part.get(name)}]": part for part in value if isinstance(part, dict) and name in part}
        if known and len(known) == len(value):
            return known
    return {f"[{place}]": part for place, part in enumerate(value)}


def manager_of(obj: Obj, path: Path) -> str:
    """Who owns a field by `managedFields`; nothing for what nobody does."""
    for entry in obj["metadata"].get("managedFields") or ():
        if _owns(entry.get("fieldsV1") or {}, obj, path):
            return str(entry.get("manager", ""))
    return ""


def _owns(tree: Mapping[str, Any], value: Any, path: Path) -> bool:
    for step in path:
        value = value[step]
        found = tree.get(f"f:{step}") if isinstance(step, str) else _entry(tree, value)
        if found is None:
            return False
        if not found:
            return True  # a leaf, or a value that is owned as a whole
        tree = found
    return "." in tree


def _entry(tree: Mapping[str, Any], item: Any) -> Mapping[str, Any] | None:
    """The part of the tree about an entry of a list: by its keys, or by its value."""
    for name, below in tree.items():
        kind, _, text = name.partition(":")
        if kind == "k" and isinstance(item, dict) and orjson.loads(text).items() <= item.items():
            return dict(below)
        if kind == "v" and orjson.loads(text) == item:
            return dict(below)
    return None
