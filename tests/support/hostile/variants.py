"""The variants of an object: each leaves out one field, or has one unusual value. Pure.

The object supplies the fields to leave out, and its schema supplies those to add. Most variants are invalid, and only
the API server knows which.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import orjson

from core.lib.kube.definitions import REFERENCE, Definition, resolve
from core.lib.kube.objects import Obj, clone
from tests.support.hostile.fields import KIND_OF, TEMPLATE, skeleton

Path = tuple[str | int, ...]

SLASH, ADDRESS, RANGE = "a/b", "fd00::1", "fd00::/64"
TIMES = ("2027-01-01t00:00:00.5z", "2027-01-01T00:00:00x5Z", "2027-01-01T00:00:00+99:99")  # each is a `date-time`
IPV4 = re.compile(r"[0-9]+(\.[0-9]+){3}(?P<prefix>/[0-9]+)?")
IDENTITY = {("apiVersion",), ("kind",), ("metadata",), ("metadata", "name"), ("metadata", "namespace")}


@dataclass(frozen=True)
class Change:
    """Sets the field at `path` to `value`, or leaves it out if `value` is None."""

    path: Path
    value: Any = None

    def __str__(self) -> str:
        field = ".".join(map(str, self.path))
        return f"without {field}" if self.value is None else f"with {field} = {self.value}"

    def applied_to(self, obj: Obj) -> Obj:
        """Return a changed copy."""
        old = value_at(obj, self.path)
        if self.value in (ADDRESS, RANGE) and isinstance(old, str) and IPV4.fullmatch(old):
            # Validation compares fields such as `podCIDR` and `podCIDRs`, so they change together.
            return orjson.loads(orjson.dumps(obj).replace(orjson.dumps(old), orjson.dumps(self.value)))
        changed = clone(obj)
        holder = value_at(changed, self.path[:-1])
        if self.value is None:
            del holder[self.path[-1]]
        else:
            holder[self.path[-1]] = self.value
        return changed

    def shows_in(self, stored: Obj) -> bool:
        """Return whether the change has survived defaulting and pruning."""
        return (value_at(stored, self.path) is None) == (self.value is None)


def value_at(value: Any, path: Path) -> Any:
    """Return the value at a path, or None."""
    try:
        for step in path:
            value = value[step]
    except LookupError, TypeError:
        return None
    return value


def changes_of(obj: Obj, schema: Definition, extended: set[tuple[str, str]]) -> Iterator[Change]:
    """Yield every change of an object.

    `extended` collects the missing fields that were added, by type. Share it between objects to add each only once.
    """
    for change in _changes(obj, schema, (), extended):
        if change.path not in IDENTITY:
            yield change


def _changes(value: Any, schema: Definition, path: Path, extended: set[tuple[str, str]]) -> Iterator[Change]:
    known = resolve(schema)
    if isinstance(value, str):
        yield from (Change(path, text) for text in _texts(value, path, known))
    elif isinstance(value, list):
        for index, item in enumerate(value):
            yield from _changes(item, known.get("items", {}), (*path, index), extended)
    elif isinstance(value, dict):
        for name, part in value.items():
            yield Change((*path, name))
            yield from _changes(part, known.get("properties", {}).get(name, {}), (*path, name), extended)
        is_template = _type_name(schema) == TEMPLATE and path != ("spec",)  # the Pods get these additions
        if path != ("metadata",) and not is_template:
            yield from _additions(value, schema, path, extended)


def _additions(value: Obj, schema: Definition, path: Path, extended: set[tuple[str, str]]) -> Iterator[Change]:
    """Add each missing field: an unusual text, or a structure that has only its required fields."""
    owner = _type_name(schema) or str(path)
    for name, inner in resolve(schema).get("properties", {}).items():
        if name in value or (owner, name) in extended:
            continue
        extended.add((owner, name))
        least = skeleton(inner)
        if isinstance(least, dict | list):
            yield Change((*path, name), least)
        for below, leaf in _strings(least, inner, ()):
            for text in _texts("", (*path, name, *below), leaf):
                yield Change((*path, name), _with(least, below, text))


def _strings(value: Any, schema: Definition, path: Path) -> Iterator[tuple[Path, Definition]]:
    """Yield the path and the schema of each string that `value` has, or that one of its structures can have."""
    known = resolve(schema)
    if _type_name(schema) in KIND_OF:
        return
    if isinstance(value, str):
        yield path, known
    elif isinstance(value, list) and value:
        yield from _strings(value[0], known["items"], (*path, 0))
    elif isinstance(value, dict):
        for name, inner in known.get("properties", {}).items():
            is_string = "string" in inner.get("type", "")
            yield from _strings(value.get(name, "" if is_string else None), inner, (*path, name))


def _texts(old: str, path: Path, schema: Definition) -> tuple[str, ...]:
    """Return the unusual values to try in a string."""
    if schema.get("format") == "date-time":
        return TIMES
    found = IPV4.fullmatch(old)
    is_range = found["prefix"] if found else re.search("CIDR|cidr|Ranges", str(path))
    return SLASH, RANGE if is_range else ADDRESS


def _with(value: Any, path: Path, text: str) -> Any:
    return Change(("value", *path), text).applied_to({"value": value})["value"]


def _type_name(schema: Definition) -> str:
    return str(schema.get("$ref", "")).removeprefix(REFERENCE)
