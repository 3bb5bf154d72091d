"""How a schema and its values look to CEL. Reference: apiserver `pkg/cel/common`."""

import re
from base64 import b64decode
from dataclasses import replace
from typing import Any
from weakref import WeakKeyDictionary

from core.lib.apimachinery.cel import types
from core.lib.apimachinery.cel.errors import EvaluationError
from core.lib.apimachinery.cel.library.times import parse_duration, parse_timestamp
from core.lib.apimachinery.cel.parser import CONSTANTS, RESERVED
from core.lib.apimachinery.cel.types import Type
from core.lib.apimachinery.cel.values import Duration, UnorderedList, checked_int
from core.lib.apimachinery.structural.nodes import INT_OR_STRING, LIST_KEYS, LIST_TYPE, Node
from core.lib.kube.go.duration import SECOND, UNITS

REQUEST_MAX = 3 * 1024 * 1024
CONTENT_MAX = REQUEST_MAX - 2  # without quotes or brackets
KEYWORDS = RESERVED | {*CONSTANTS, "in"}
ESCAPES = {"__": "__underscores__", ".": "__dot__", "-": "__dash__", "/": "__slash__"}
SCALARS = {
    "boolean": replace(types.BOOL, min_json=4),
    "integer": replace(types.INT, min_json=1),
    "number": replace(types.DOUBLE, min_json=1),
}
TIMES = {
    "duration": replace(types.DURATION, max_size=32, min_json=3),
    "date": replace(types.TIMESTAMP, max_size=12, min_json=12),
    "date-time": replace(types.TIMESTAMP, max_size=32, min_json=21),
}
LONG_UNITS = {"nano": "ns", "micro": "us", "milli": "ms", "sec": "s", "min": "m", "hour": "h", "hr": "h"}
DAYS = {"d": 1, "day": 1, "w": 7, "wk": 7, "week": 7}
STRING = {"type": "string"}
HEADER = Node(
    {
        "properties": {
            "apiVersion": STRING,
            "kind": STRING,
            "metadata": {"type": "object", "properties": {"name": STRING, "generateName": STRING}},
        }
    }
).properties
"""What a rule can read of every resource."""

_types: WeakKeyDictionary[Node, Type | None] = WeakKeyDictionary()
_names: WeakKeyDictionary[Node, dict[str, tuple[str, ...]]] = WeakKeyDictionary()


def identifiers(name: str) -> tuple[str, ...]:
    """Return the names by which an expression can select a property."""
    if name in KEYWORDS:
        return f"__{name}__", name
    if not re.fullmatch(r"[A-Za-z_./-][A-Za-z0-9_./-]*", name):
        return ()
    return (re.sub(r"__|[./-]", lambda found: ESCAPES[found[0]], name),)


def type_of(node: Node, name: str = "selfType", *, is_root: bool = False) -> Type | None:
    """Return the type of a schema's values, or None if it has none. `name` names an object type."""
    if node not in _types:
        _types[node] = _type_of(node, name, is_root or node.is_embedded)
    return _types[node]


def _type_of(node: Node, name: str, is_resource: bool) -> Type | None:
    schema, kind = node.schema, node.schema.get("type", "")
    if schema.get(INT_OR_STRING):
        return replace(types.DYN, max_size=_limit(node, "maxLength", CONTENT_MAX, 4), min_json=1)
    if kind == "array":
        item = type_of(node.items, f"{name}.@idx") if node.items else None
        most = _limit(node, "maxItems", CONTENT_MAX // (item.min_json + 1)) if item else 0
        return item and Type("list", (item,), max_size=most, min_json=2)
    if kind == "object" and node.additional is not None:
        value = type_of(node.additional, f"{name}.@elem")
        most = _limit(node, "maxProperties", CONTENT_MAX // (value.min_json + 6)) if value else 0
        return value and Type("map", (types.STRING, value), max_size=most, min_json=2)
    if kind == "object":
        return _object_type(node, name, is_resource)
    if kind != "string":
        return SCALARS.get(kind)
    if schema.get("format") == "byte":
        return replace(types.BYTES, max_size=_limit(node, "maxLength", CONTENT_MAX), min_json=2)
    longest = max((len(each.encode()) for each in schema.get("enum", ()) if isinstance(each, str)), default=CONTENT_MAX)
    string = replace(types.STRING, max_size=_limit(node, "maxLength", longest, 4), min_json=2)
    return TIMES.get(schema.get("format", ""), string)


def _limit(node: Node, keyword: str, default: int, bytes_each: int = 1) -> int:
    return max(int(node.schema[keyword]), 0) * bytes_each if keyword in node.schema else default


def _object_type(node: Node, name: str, is_resource: bool) -> Type:
    fields: dict[str, Type] = {}
    least, required = 2, set(node.required)
    for key, child in _properties(node, is_resource).items():
        if (
            found := type_of(child, "selfType.metadata" if child is HEADER["metadata"] else f"{name}.{key}")
        ) is not None:
            fields |= dict.fromkeys(identifiers(key), found)
            if key in required and not child.has_default:
                least += len(key) + found.min_json + 4
    return Type(name, fields=fields, min_json=least)


def _properties(node: Node, is_resource: bool) -> dict[str, Node]:
    """A resource's own schema for its header counts only if it is complete."""
    if not is_resource:
        return node.properties
    metadata = node.properties.get("metadata")
    is_complete = HEADER.keys() <= node.properties.keys() and metadata and len(metadata.properties) >= 2
    return node.properties if is_complete else node.properties | HEADER


class Converter:
    """Converts the parts of one object and its old version, each at most once."""

    def __init__(self, root: Node | None) -> None:
        self._root = root
        self._converted: dict[tuple[Node, int], Any] = {}

    def convert(self, value: Any, node: Node | None) -> Any:
        """Return a value with the types and field names that its schema gives it."""
        if node is None:
            return value
        if isinstance(value, dict | list):
            key = (node, id(value))
            if key not in self._converted:
                self._converted[key] = self._object(value, node) if isinstance(value, dict) else self._list(value, node)
            return self._converted[key]
        if isinstance(value, str):
            return _string(value, node.schema["format"]) if "format" in node.schema else value
        if type(value) is int and node.types == ("number",):
            return float(value)
        return int(value) if type(value) is float and "integer" in node.types and value.is_integer() else value

    def _list(self, items: list[Any], node: Node) -> list[Any]:
        converted = [self.convert(item, node.items) for item in items]
        if node.schema.get(LIST_TYPE) not in ("set", "map"):
            return converted
        return UnorderedList(converted, tuple((*identifiers(key), key)[0] for key in node.schema.get(LIST_KEYS, ())))

    def _object(self, obj: dict[str, Any], node: Node) -> dict[str, Any]:
        """A null field counts as absent. Unknown fields stay, because they count when objects are compared."""
        if node.additional is not None:
            return {key: self.convert(value, node.additional) for key, value in obj.items()}
        properties, names = _properties(node, node is self._root or node.is_embedded), _names.setdefault(node, {})
        converted = {}
        for key, value in obj.items():
            if key not in properties:
                converted[key] = value
            elif value is not None:
                if key not in names:
                    names[key] = identifiers(key) or (key,)
                converted.update(dict.fromkeys(names[key], self.convert(value, properties[key])))
        return converted


def _string(text: str, format_: str) -> Any:
    """Text that does not have its format stays a string, for which the rule then finds no overload."""
    try:
        if format_ in ("date", "date-time"):
            return parse_timestamp(f"{text}T00:00:00Z" if format_ == "date" else text.upper())
        if format_ == "duration":
            return _duration(text)
        return b64decode(text, altchars=b"-_") if format_ == "byte" else text
    except EvaluationError, ValueError:
        return text


def _duration(text: str) -> Duration:
    """OpenAPI also allows units such as `3 days`."""
    try:
        return parse_duration(text)
    except EvaluationError:
        total = 0
        for number, word in re.findall(r"([0-9]{1,19})\s*+([a-zµ]+)", text[:1000].lower()):
            unit = next((short for long, short in LONG_UNITS.items() if word.startswith(long)), word)
            total += int(number) * (UNITS.get(unit) or DAYS.get(unit.removesuffix("s"), 0) * 86_400 * SECOND)
        return Duration(checked_int(total))
