"""Splits a goal into the fields that an author can require separately, and adds or removes one. Pure.

A field is known by its path and its value, never by an index, because an index changes when you remove a list item.
"""

import hashlib
import json
from collections.abc import Iterator
from copy import deepcopy
from dataclasses import dataclass
from typing import Any

from core.teaching.exercise_format.declared_goals.values import ANY as ANY

Goal = dict[str, Any]

REMOVED = object()
SEPARABLE = {
    "ready": ("replicas", "has"),
    "exists": ("has",),
    "endpoints": ("of", "port", "count"),
    "completed": ("has",),
    "failed": ("has",),
}
"""The fields of each type of goal that only make it stricter. The `has` of `absent` makes its goal weaker."""
SUBJECT = ("namespace", "once")
ITEM_NAMES = ("name", "key")
"""The other fields of a list item mean nothing without these, as with an environment variable or a taint."""


@dataclass(frozen=True, slots=True)
class GoalField:
    """`goal` requires only this field. The field without a `path` stands for the rest of the goal."""

    goal: Goal
    path: tuple[str, ...] = ()
    value: Any = None

    @property
    def key(self) -> str:
        """An identifier that is safe in HTML and URLs."""
        text = json.dumps(self.goal, sort_keys=True, default=str)
        return hashlib.sha256(text.encode()).hexdigest()[:16]

    @property
    def constraint(self) -> Goal:
        """The part of `goal` that has the field."""
        return {self.path[0]: self.goal[self.path[0]]}


def type_of(goal: Goal) -> str:
    """Return the key of SEPARABLE that a goal has, or an empty string."""
    return next((name for name in SEPARABLE if name in goal), "")


def subject_of(goal: Goal) -> Goal:
    """Return a goal without its separable fields and its texts. Another type of goal stays whole."""
    if not (name := type_of(goal)):
        return goal
    return {key: value for key, value in goal.items() if key in (name, *SUBJECT)}


def fields_of(goal: Goal) -> list[GoalField]:
    """Return the fields of a goal. That an object exists is no field of its own beside `has`."""
    subject = subject_of(goal)
    constraints = {name: goal[name] for name in SEPARABLE.get(type_of(goal), ()) if name in goal}
    fields = [GoalField(subject | tree, path, value) for tree, path, value in leaves(constraints) if path]
    return fields if fields and "exists" in goal else [GoalField(subject), *fields]


def leaves(tree: Any, path: tuple[str, ...] = ()) -> Iterator[tuple[Any, tuple[str, ...], Any]]:
    """Yield each value of a tree, as the tree with only that value, the path and the value.

    A list of scalars, such as a command, is one value.
    """
    if isinstance(tree, dict) and tree:
        for key, child in tree.items():
            for pruned, whole_path, value in leaves(child, (*path, str(key))):
                yield {key: pruned}, whole_path, value
    elif is_list_of_mappings(tree):
        for item in tree:
            names = item_names(item)
            others = {key: value for key, value in item.items() if key not in names}
            for pruned, whole_path, value in leaves(others, path):
                yield [names | pruned], whole_path, value
    else:
        yield tree, path, tree


def is_list_of_mappings(value: Any) -> bool:
    """Return whether a value is a list with only mappings, and at least one."""
    return isinstance(value, list) and bool(value) and all(isinstance(item, dict) for item in value)


def item_names(item: dict[str, Any]) -> dict[str, Any]:
    """Return the fields that name a list item, unless it has no others."""
    names = {key: item[key] for key in ITEM_NAMES if key in item}
    return names if len(names) < len(item) else {}


def without_field(goal: Goal, field: GoalField) -> Goal | None:
    """Return a goal without one of its fields, or None if no field is left."""
    if not field.path:
        return None
    rest: Goal = _replaced(goal, field.constraint, REMOVED)
    return None if "exists" in rest and "has" not in rest else rest


def with_any(goal: Goal, field: GoalField) -> Goal:
    """Return a goal in which a field of `has` must be set, to any value."""
    changed: Goal = _replaced(goal, field.constraint, [ANY] if isinstance(field.value, list) else ANY)
    return changed


def with_field(goal: Goal, field: GoalField, source: Goal) -> Goal:
    """Return a goal with a field of the goal `source`, which shows the list item that the field belongs in."""
    changed: Goal = _merged(goal, field.constraint, source) if field.path else goal
    return changed


def contains(tree: Any, part: Any) -> bool:
    """Return whether a tree has every value of `part`. In `part`, ANY stands for each value."""
    if isinstance(part, dict):
        return isinstance(tree, dict) and all(key in tree and contains(tree[key], part[key]) for key in part)
    if is_list_of_mappings(part):
        return isinstance(tree, list) and all(any(contains(each, item) for each in tree) for item in part)
    return part in (tree, ANY, [ANY])


def _replaced(tree: Any, leaf: Any, value: Any) -> Any:
    """Replace the one value of `leaf` in a tree that has it. REMOVED also removes the parents that become empty."""
    if isinstance(leaf, dict) and leaf:
        ((key, child),) = leaf.items()
        changed = tree | {key: _replaced(tree[key], child, value)}
        if changed[key] is REMOVED:
            del changed[key]
        return changed or REMOVED
    if not is_list_of_mappings(leaf):
        return value
    items = (_replaced_in_item(item, leaf[0], value) for item in tree)
    return [item for item in items if item is not REMOVED] or REMOVED


def _replaced_in_item(item: dict[str, Any], leaf: dict[str, Any], value: Any) -> Any:
    if not _has_leaf(item, leaf):
        return item
    names = item_names(leaf)
    changed = _replaced(item, {key: leaf[key] for key in leaf.keys() - names}, value)
    return REMOVED if changed == names else changed


def _has_leaf(item: dict[str, Any], leaf: dict[str, Any]) -> bool:
    return any(pruned == [leaf] for pruned, _, _ in leaves([item]))


def _merged(tree: Any, leaf: Any, source: Any) -> Any:
    if isinstance(leaf, dict) and isinstance(tree, dict):
        return tree | {key: _merged(tree.get(key), child, source[key]) for key, child in leaf.items()}
    if not (is_list_of_mappings(leaf) and is_list_of_mappings(tree)):
        return deepcopy(leaf)
    origin = next(item for item in source if contains(item, leaf[0]))
    for index, item in enumerate(tree):
        if contains(origin, item) or contains(item, origin):
            return [*tree[:index], _merged(item, leaf[0], origin), *tree[index + 1 :]]
    return [*tree, deepcopy(leaf[0])]
