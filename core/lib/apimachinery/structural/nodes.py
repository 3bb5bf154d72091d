"""A schema, compiled into a tree of nodes. Each part is compiled on first use, so a large schema costs nothing up front."""

from collections.abc import Hashable
from functools import cached_property
from typing import Any

import orjson

from core.lib.kube.objects import Obj

PRESERVE = "x-kubernetes-preserve-unknown-fields"
EMBEDDED = "x-kubernetes-embedded-resource"
INT_OR_STRING = "x-kubernetes-int-or-string"
LIST_TYPE = "x-kubernetes-list-type"
LIST_KEYS = "x-kubernetes-list-map-keys"
MAP_TYPE = "x-kubernetes-map-type"
RULES = "x-kubernetes-validations"
JUNCTORS = ("allOf", "anyOf", "oneOf")
HEADER = ("apiVersion", "kind", "metadata")
"""The fields that every resource has, whether or not its schema lists them."""


class Node:
    """One schema and the schemas nested in it. Read-only."""

    def __init__(self, schema: Obj) -> None:
        self.schema = schema
        self.is_nullable = bool(schema.get("nullable"))
        self.is_embedded = bool(schema.get(EMBEDDED))
        self.preserves_unknown = bool(schema.get(PRESERVE))
        self.has_default = schema.get("default") is not None

    @cached_property
    def properties(self) -> dict[str, Node]:
        """The schemas of an object's named fields."""
        return {name: Node(schema) for name, schema in self.schema.get("properties", {}).items()}

    @cached_property
    def additional(self) -> Node | None:
        """The schema of a map's values."""
        return _node(self.schema.get("additionalProperties"))

    @cached_property
    def items(self) -> Node | None:
        """The schema of a list's items."""
        return _node(self.schema.get("items"))

    @cached_property
    def junctors(self) -> dict[str, list[Node]]:
        """The alternatives of `allOf`, `anyOf`, `oneOf` and `not`."""
        found = {name: [Node(schema) for schema in self.schema[name]] for name in JUNCTORS if self.schema.get(name)}
        return found | ({"not": [Node(self.schema["not"])]} if "not" in self.schema else {})

    @cached_property
    def children(self) -> list[Node]:
        """The schemas of all fields and items."""
        return [*self.properties.values(), *filter(None, (self.additional, self.items))]

    @cached_property
    def types(self) -> tuple[str, ...]:
        """The types that a value may have; empty for any."""
        if self.schema.get(INT_OR_STRING):
            return "integer", "string"
        return (self.schema["type"],) if self.schema.get("type") else ()

    @cached_property
    def enum(self) -> frozenset[Hashable]:
        """The `identity` of each allowed value."""
        return frozenset(map(identity, self.schema.get("enum", ())))

    @cached_property
    def required(self) -> tuple[str, ...]:
        """The required fields, each once."""
        return tuple(dict.fromkeys(self.schema.get("required", ())))

    @cached_property
    def default(self) -> bytes:
        """The default as JSON."""
        return orjson.dumps(self.schema["default"])

    @cached_property
    def defaulted(self) -> dict[str, Node]:
        """The properties that have a default."""
        return {name: node for name, node in self.properties.items() if node.has_default}

    @cached_property
    def contains_defaults(self) -> bool:
        """Whether any field or item, at any depth, has a default."""
        return any(node.has_default or node.contains_defaults for node in self.children)

    @cached_property
    def contains_extensions(self) -> bool:
        """Whether this or a nested schema is an embedded resource, a set or a map list."""
        is_extended = self.is_embedded or self.schema.get(LIST_TYPE) in ("set", "map")
        return is_extended or any(node.contains_extensions for node in self.children)

    @cached_property
    def contains_rules(self) -> bool:
        """Whether this or a nested schema has CEL rules."""
        return RULES in self.schema or any(node.contains_rules for node in self.children)

    @cached_property
    def is_simple(self) -> bool:
        """Whether validation looks at each value once: there is no pattern, junctor or CEL rule at any depth."""
        is_simple = self.schema.keys().isdisjoint(("pattern", "not", *JUNCTORS, RULES))
        return is_simple and all(node.is_simple for node in self.children)

    def field(self, name: str) -> Node | None:
        """Return the schema of an object's field."""
        return self.properties.get(name) or self.additional

    def key_of(self, item: Obj) -> Obj:
        """Return the fields that identify an item of this map list."""
        return {name: item[name] for name in self.schema.get(LIST_KEYS, ()) if name in item}


def _node(schema: Any) -> Node | None:
    return Node(schema) if isinstance(schema, dict) else None


def identity(value: Any) -> Hashable:
    """Return a key that is equal for equal JSON values. Unlike in Python, `true` differs from `1`."""
    if isinstance(value, (dict, list, bool)):
        return orjson.dumps(value, option=orjson.OPT_SORT_KEYS)
    scalar: Hashable = value
    return scalar


def child_path(path: str, name: str) -> str:
    """Return the path of a field. The path of the root is empty."""
    return f"{path}.{name}" if path else name
