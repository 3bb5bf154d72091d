"""Splits an object into fields, and matches their paths. Pure.

A path starts with the kind, and has no list indexes. It marks the names that a user chooses, so that a pattern
cannot take a container named `image` for the field `image`.
"""

import re
from collections import defaultdict
from collections.abc import Iterable
from functools import lru_cache
from hashlib import blake2b
from typing import Any

import orjson

from core.lib.kube.objects import Obj
from core.lib.kube.quantities import milli

FieldValues = dict[str, str | int]
"""The value at each path: a single integer as it is, and anything else as a digest."""

NAME = "\x01"  # takes the place of the dot before a name
DOT = "\x02"  # takes the place of a dot in a name
NAMED_LISTS = frozenset({"containers", "initContainers", "env", "volumes", "volumeMounts", "webhooks"})
MAPS = frozenset({"labels", "annotations", "data", "binaryData", "matchLabels", "nodeSelector", "selector", "hard"})
MAPS |= {"missingFiles", "otherManifests"}  # of a node, by file name
COUNT_IF_EMPTY = frozenset({"emptyDir", "podSelector", "namespaceSelector", "labelSelector", "selector"})
UNDIVIDED = frozenset({"openAPIV3Schema"})
CPU_LIMIT = ".resources.limits.cpu"
DEFAULTS = {
    "dnsPolicy": "ClusterFirst",
    "schedulerName": "default-scheduler",
    "sessionAffinity": "None",
    "internalTrafficPolicy": "Cluster",
    "externalTrafficPolicy": "Cluster",
    "serviceAccountName": "default",
    "partition": 0,
    **dict.fromkeys(("suspend", "paused", "privileged", "optional", "immutable"), False),
}
"""These values mean the same as an absent field."""


def field_values(obj: Obj) -> FieldValues:
    """Return the fields of an object."""
    found: dict[str, list[tuple[str, Any]]] = defaultdict(list)

    def visit(value: Any, key: str, path: str, indexes: str) -> None:
        if isinstance(value, dict) and key not in UNDIVIDED:
            if key in COUNT_IF_EMPTY:
                found[path].append((indexes, {}))
            for name, each in value.items():
                if key in MAPS and isinstance(each, str):
                    found[_with_name(path, name)].append((indexes, each))
                else:
                    visit(each, name, f"{path}.{name}", indexes)
        elif isinstance(value, list):
            for index, item in enumerate(value):
                if key in NAMED_LISTS and isinstance(item, dict) and "name" in item:
                    visit(item, "", _with_name(path, str(item["name"])), indexes)
                else:
                    visit(item or str(item), "", path, f"{indexes} {index}")
        elif value not in (None, "", DEFAULTS.get(key)):
            found[path].append((indexes, _millicores(value) if path.endswith(CPU_LIMIT) else value))

    visit({key: value for key, value in obj.items() if key != "kind"}, "", f".{obj['kind']}", "")
    return {path: _stored_value(values) for path, values in found.items()}


def match_end(pattern: str, path: str) -> int:
    """Return where the last match of a pattern such as `env.LOG_*` ends in a path, or 0 if there is none."""
    found = _compiled(pattern).match(path)
    return found.end() if found else 0


def matches_any(patterns: Iterable[str], path: str) -> bool:
    """Return whether one of the patterns matches a path."""
    return any(match_end(pattern, path) for pattern in patterns)


def readable_path(path: str) -> str:
    """Return a path as an author reads it, such as `spec.containers[web].image`."""
    text = re.sub(f"{NAME}([^.]*)", r"[\1]", path.split(".", 2)[2])
    return text.replace(DOT, ".")


@lru_cache(maxsize=1024)
def _compiled(pattern: str) -> re.Pattern[str]:
    parts = re.escape(pattern).replace(r"\.", f"[.{NAME}{DOT}]").replace(r"\*", f"[^.{NAME}]*")
    return re.compile(rf".*\.{parts}(?![^.{NAME}])", re.DOTALL)


def _millicores(value: object) -> int | str:
    try:
        return milli(str(value))
    except ValueError:  # a custom resource can have any text there
        return str(value)


def _with_name(path: str, name: str) -> str:
    return f"{path}{NAME}{name.replace('.', DOT)}"


def _stored_value(values: list[tuple[str, Any]]) -> str | int:
    indexes, first = values[0]
    if len(values) == 1 and not indexes and type(first) is int and first.bit_length() < 32:
        return first
    try:
        text = orjson.dumps(values, option=orjson.OPT_SORT_KEYS)
    except TypeError:  # such as a date or a very large number in a node's file
        text = ascii(values).encode()
    return blake2b(text, digest_size=6).hexdigest()
