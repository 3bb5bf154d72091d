"""Decodes a schema as Go decodes `JSONSchemaProps`: it checks the types of keywords, and drops unknown and empty ones.

The values of `default`, `example` and `enum` are arbitrary JSON and stay as they are, nulls included.
"""

from typing import Any

from core.lib.apimachinery.mismatch import walk
from core.lib.apimachinery.structural.nodes import JUNCTORS, PRESERVE, RULES
from core.lib.apimachinery.structural.pruning import whole
from core.lib.kube.definitions import REFERENCE, definitions
from core.lib.kube.objects import Obj

STRUCT = "JSONSchemaProps"
DEFINITION = f"io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.{STRUCT}"
SCHEMA_MAPS = ("properties", "patternProperties", "definitions")
SCHEMA_OR_BOOLEAN = ("additionalProperties", "additionalItems")
ARBITRARY = ("default", "example")
OMITTED_WHEN_EMPTY = frozenset(
    {"id", "$schema", "description", "type", "format", "title", "pattern", "enum", "required", "dependencies", RULES}
    | {"exclusiveMaximum", "exclusiveMinimum", "uniqueItems", "nullable", *JUNCTORS, *SCHEMA_MAPS}
    | {"x-kubernetes-embedded-resource", "x-kubernetes-int-or-string", "x-kubernetes-list-map-keys"}
)


def decode(schema: Any, path: str, unknown: list[str]) -> Obj:
    """Return the decoded schema, and add the paths of unknown keywords to `unknown`. Raises Mismatch."""
    if schema is None:
        return {}
    if not isinstance(schema, dict):
        walk(schema, {"$ref": REFERENCE + DEFINITION}, path, STRUCT, unknown)
    known = definitions()[DEFINITION]["properties"]
    decoded = {}
    for keyword, value in schema.items():
        if keyword not in known:
            unknown.append(f"{path}.{keyword}")
        elif keyword in ("description", "type") and isinstance(value, str) and value:  # most keywords of a schema
            decoded[keyword] = value
        elif value is not None:
            value = _keyword(keyword, value, known[keyword], f"{path}.{keyword}", unknown)
            if value or keyword not in OMITTED_WHEN_EMPTY:
                decoded[keyword] = value
    return decoded


def _keyword(keyword: str, value: Any, definition: Obj, path: str, unknown: list[str]) -> Any:
    """Below `items` and `additionalProperties`, Go drops unknown keywords without reporting them."""
    if keyword in ARBITRARY or (keyword == "enum" and isinstance(value, list)):
        return value
    if keyword in SCHEMA_MAPS and isinstance(value, dict):
        return {name: decode(schema, f"{path}.{name}", unknown) for name, schema in value.items()}
    if keyword in (*JUNCTORS, "items") and isinstance(value, list):
        return [decode(schema, f"{path}[{index}]", unknown) for index, schema in enumerate(value)]
    if keyword in (*SCHEMA_OR_BOOLEAN, PRESERVE) and isinstance(value, bool):
        return value
    if keyword in (*SCHEMA_OR_BOOLEAN, "items", "not"):
        return decode(value, path, unknown if keyword == "not" else [])
    if isinstance(value, float):
        value = whole(value)
    if keyword == RULES and isinstance(value, list):
        value = [_without_nulls(rule) for rule in value]
    walk(value, definition, path, STRUCT, unknown)
    return value


def _without_nulls(rule: Any) -> Any:
    return {name: value for name, value in rule.items() if value is not None} if isinstance(rule, dict) else rule
