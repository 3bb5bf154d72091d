"""The OpenAPI schema of one kind, reduced to what the editor needs for completion and field help."""

from collections.abc import Iterator
from functools import lru_cache
from typing import Any

import orjson

from core.kubernetes.apiserver.http import openapi
from core.kubernetes.apiserver.http.openapi.custom import names_of
from core.lib.kube.customresources import CustomResource
from core.lib.kube.definitions import definition_name
from core.lib.kube.registry import BUILT_IN, Registry
from core.lib.kube.resources import TABLE, Resource

KEPT = 12  # kinds whose cut is kept, some 50 KiB each
PROSE_MAX = 280  # characters of a description


def kinds(registry: Registry = BUILT_IN) -> bytes:
    """Every kind that can be written, with its version: `[["apps/v1", "Deployment"], …]`."""
    return orjson.dumps([[row.api_version, row.kind] for row in (*TABLE, *registry.custom)])


@lru_cache(KEPT)
def schema(row: Resource, registry: Registry = BUILT_IN) -> bytes:
    """As the editor gets it: of prose the first sentences only."""
    root, types = types_of(row, registry)
    for field in (field for fields in types.values() for field in fields.values()):
        field["d"] = shortened(field["d"])
    return orjson.dumps({"root": root, "types": types})


def root_of(row: Resource) -> str:
    """Return the name of a kind's own schema in `schemas_of`."""
    if isinstance(row, CustomResource):
        return names_of(row)[row.group, row.version, row.kind]
    return definition_name(row)


def schemas_of(row: Resource, registry: Registry) -> dict[str, Any]:
    """Return the OpenAPI v3 schemas of a kind's API group, by name."""
    document = openapi.v3(f"{'apis' if row.group else 'api'}/{row.api_version}", registry)
    assert document is not None, f"no OpenAPI document was found for {row.api_version}"
    return dict(orjson.loads(document.body)["components"]["schemas"])


def types_of(row: Resource, registry: Registry) -> tuple[str, dict[str, Any]]:
    """The type of a kind, and all that it leads to: of each its fields, each with its type `t`, what is said of it `d`,
    the type of what is in it `r`, its values `e`, and whether it is required `q`."""
    schemas = schemas_of(row, registry)
    root = root_of(row)
    types: dict[str, Any] = {}
    waiting = [root]
    while waiting:
        if (name := waiting.pop()) not in types:
            types[name] = dict(fields(name, schemas))
            waiting += [field["r"] for field in types[name].values() if "r" in field]
    return root, types


def fields(type_name: str, schemas: dict[str, Any]) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield the fields of one type. An object type that has no name is added to `schemas` under its path."""
    definition = schemas[type_name]
    required = definition.get("required", ())
    for name, field_schema in definition.get("properties", {}).items():
        inner = field_schema.get("items") or field_schema.get("additionalProperties") or field_schema
        inner = inner if isinstance(inner, dict) else {}
        field: dict[str, Any] = {"t": type_of(field_schema), "d": field_schema.get("description", "")}
        if "properties" in inner:
            field["r"] = f"{type_name}/{name}"
            schemas[field["r"]] = inner
        elif reference := next(iter(openapi.references(inner, openapi.V3)), ""):
            field["r"] = reference
        if field_schema.get("enum"):
            field["e"] = field_schema["enum"]
        if name in required:
            field["q"] = True
        yield name, field


def type_of(field_schema: dict[str, Any]) -> str:
    """`object` for whatever refers to a type of its own."""
    return str(field_schema.get("type", "object"))


def shortened(prose: str) -> str:
    """Its first sentences."""
    if len(prose) <= PROSE_MAX:
        return prose
    return f"{prose[:PROSE_MAX].rpartition(' ')[0]} …"
