"""Lists the values and names that a student must know to meet a goal, and that the step's text lacks. Pure."""

import re
from collections.abc import Iterator
from typing import Any

from core.teaching.exercise_format.declared_goals.values import WILDCARD, comparisons, unescaped
from core.teaching.material.proposals.goal_fields import Goal, GoalField, is_list_of_mappings, leaves
from core.teaching.material.proposals.stated_values import is_image_stated, is_stated

REFERENCES = (
    *("ready", "exists", "absent", "endpoints", "stopped", "running", "completed", "failed", "replaced"),
    *("uses", "by", "of", "workload"),
)
"""The fields whose value is `KIND/NAME`, or a component."""
NEEDED = (
    *("namespace", "replicas", "file", "contains", "shows"),
    *("user", "groups", "service_account", "names", "host", "path", "exact_path", "service", "cidr"),
)
"""The other fields that the student must be told. The student can look up the rest, or gets it as an effect."""
USER_KEYS = ("data", "binaryData", "labels", "annotations", "matchLabels", "nodeSelector", "selector")
"""The mappings whose keys the author has chosen."""
IMPLIED_FIELDS = ("status", "ownerReferences", "apiVersion", "apiGroups", "kind", "operator", "verbs")
IMPLIED_VALUES = ("", "/", "default", "kube-system", "ClusterIP", "TCP", "Resource", "Utilization")


def unstated_values(field: GoalField, text: str) -> list[str]:
    """Return what a field of a goal needs and a text does not state, in the order of the goal."""
    needed = dict.fromkeys(_needed_by(field.goal))
    missing = (value for value, is_image in needed if not (is_image_stated if is_image else is_stated)(value, text))
    return list(dict.fromkeys(missing))


def _needed_by(goal: Goal) -> Iterator[tuple[str, bool]]:
    """Yield each value, and whether it is an image."""
    is_removal = "absent" in goal
    for tree, path, value in leaves(goal):
        if not path or (path[0] == "connections" and _is_only_kept(tree)):
            continue
        if path[0] == "has":
            yield from ((word, False) for word in _words(_chosen_keys(tree, path)))
            is_needed = not is_removal or path[-1] in ("name", "key", "nodeName")
            if path[-1] == "schedule":
                yield from ((number, False) for number in re.findall(r"[1-9]\d*", str(value)))
            elif is_needed and not set(path) & set(IMPLIED_FIELDS):
                is_image = path[-1] == "image"
                yield from ((word.removesuffix(":") if is_image else word, is_image) for word in _words(value))
        elif path[-1] in REFERENCES:
            yield from ((word.removesuffix("-"), False) for word in _words(str(value).rpartition("/")[2]))
        elif path[-1] in NEEDED:
            yield from ((word, False) for word in _words(value))


def _is_only_kept(tree: Goal) -> bool:
    """Return whether a value belongs to a rule of `connections` that requires no change."""
    rules = tree["connections"]
    return is_list_of_mappings(rules) and any(name in rule for rule in rules for name in ("keep", "ignore"))


def _chosen_keys(tree: Any, path: tuple[str, ...]) -> list[Any]:
    """Return the key of a label or a similar entry, and the names of variables and taints on the way to a value."""
    keys: list[Any] = [path[-1]] if len(path) > 1 and path[-2] in USER_KEYS else []
    for name in path:
        tree = tree[name] if name in tree else next(iter(tree.values()))  # YAML allows a key that is no string
        if isinstance(tree, list) and tree and isinstance(tree[0], dict):
            tree = tree[0]
            keys += [tree.get("name") if name == "env" else tree.get("key")]
    return keys


def _words(value: Any) -> Iterator[str]:
    """Yield the literal parts of a value or a list of values."""
    for each in value if isinstance(value, list) else [value]:
        if isinstance(each, bool) or not isinstance(each, str | int | float):
            continue
        operands = [operand for _, operand in comparisons(each)]
        parts = operands or map(unescaped, WILDCARD.split(str(each)))
        yield from (part.strip() for part in parts if part.strip() not in IMPLIED_VALUES)
