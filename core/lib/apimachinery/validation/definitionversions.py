"""Validates the versions of a CustomResourceDefinition: schemas, subresources, printer columns and selectable fields.

Kubernetes moves a part that is the same in all versions to the top of the spec before it validates. An error in such a
part therefore has a path that the manifest does not have, such as `spec.validation.openAPIV3Schema`.
"""

import re
from collections.abc import Iterator
from typing import Any

import orjson

from core.lib.apimachinery import formats
from core.lib.apimachinery.causes import Cause, Rendered, duplicate, invalid_value, required, too_many
from core.lib.apimachinery.structural.schemachecks import validate_schema
from core.lib.apimachinery.validation import common
from core.lib.kube.objects import Obj

PARTS = ("schema", "subresources", "additionalPrinterColumns", "selectableFields")
COLUMN_TYPES = ("boolean", "date", "integer", "number", "string")
COLUMN_FORMATS = ("byte", "date", "date-time", "double", "float", "int32", "int64", "password")
SCALE_PATHS = {
    "specReplicasPath": ((".spec.",), "should be a json path under .spec"),
    "statusReplicasPath": ((".status.",), "should be a json path under .status"),
    "labelSelectorPath": ((".spec.", ".status."), "should be a json path under either .spec or .status"),
}
SIMPLE_PATH = "must be a simple json path starting with ."
WARNING_MAX = 256
SELECTABLE_MAX = 8
SELECTABLE_TYPES = (
    "must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed."
)


def versions(entries: list[Obj], old: list[Obj]) -> Iterator[Cause]:
    """Check the list of versions, and the parts in which they differ. `old` is the list before an update."""
    for index, entry in enumerate(entries):
        if _schema_of(entry) is None:
            yield required(f"spec.versions[{index}].schema.openAPIV3Schema")
    separate = [part for part in PARTS if not _is_shared(entries, part)]
    before = {entry["name"]: [entry] for entry in old}
    for index, entry in enumerate(entries):
        path = f"spec.versions[{index}]"
        yield from common.checked(f"{path}.name", entry.get("name", ""), formats.dns_1035_label)
        yield from _deprecation(entry, f"{path}.deprecationWarning")
        if "schema" in separate:
            yield from _schema([entry], before.get(entry.get("name"), []), f"{path}.schema")
        yield from _parts(entry, separate, path)
    if len({entry.get("name") for entry in entries}) != len(entries):
        yield invalid_value("spec.versions", _shown(entries), "must contain unique version names")
    if sum(bool(entry.get("storage")) for entry in entries) != 1:
        yield invalid_value("spec.versions", _shown(entries), "must have exactly one version marked as storage version")
    if entries and entries[0].get("name"):
        yield from common.checked("spec.version", entries[0]["name"], formats.dns_1035_label)


def shared(entries: list[Obj], old: list[Obj]) -> Iterator[Cause]:
    """Check the parts that are the same in all versions."""
    parts = [part for part in PARTS if _is_shared(entries, part)]
    if "schema" in parts:
        yield from _schema(entries, old, "spec.validation")
    if entries:
        yield from _parts(entries[0], parts, "spec")


def _is_shared(entries: list[Obj], part: str) -> bool:
    return bool(entries) and all(entry.get(part) == entries[0].get(part) for entry in entries[1:])


def _shown(entries: list[Obj]) -> Rendered:
    """Render the versions as Go's internal type, without their parts."""
    rendered = [
        {"Name": entry.get("name", "")}
        | {name.capitalize(): bool(entry.get(name)) for name in ("served", "storage", "deprecated")}
        | {"DeprecationWarning": entry.get("deprecationWarning")}
        | dict.fromkeys(("Schema", "Subresources", "AdditionalPrinterColumns", "SelectableFields"))
        for entry in entries
    ]
    return Rendered(orjson.dumps(rendered).decode())


def _schema_of(entry: Obj) -> Obj | None:
    schema: Obj | None = entry.get("schema", {}).get("openAPIV3Schema")
    return schema


def _has_status(entry: Obj) -> bool:
    return "status" in entry.get("subresources", {})


def _schema(entries: list[Obj], old: list[Obj], path: str) -> Iterator[Cause]:
    """Check the one schema that `entries` have, unless the definition had it already."""
    schema, has_status = _schema_of(entries[0]), any(map(_has_status, entries))
    if schema is None or any(_schema_of(entry) == schema and _has_status(entry) >= has_status for entry in old):
        return
    yield from validate_schema(schema, f"{path}.openAPIV3Schema", has_status=has_status)


def _deprecation(entry: Obj, field: str) -> Iterator[Cause]:
    warning = entry.get("deprecationWarning")
    if warning is None:
        return
    if not entry.get("deprecated"):
        yield invalid_value(field, warning, "can only be set for deprecated versions")
        return
    if len(warning.encode()) > WARNING_MAX:
        yield invalid_value(field, warning, f"must be <= {WARNING_MAX} characters long")
    if not warning:
        yield invalid_value(field, warning, "must not be an empty string")
    elif not warning.isprintable():
        index = next(index for index, character in enumerate(warning) if not character.isprintable())
        detail = f"must only contain printable UTF-8 characters; non-printable character found at index {index}"
        yield invalid_value(field, warning, detail)


def _parts(entry: Obj, parts: list[str], path: str) -> Iterator[Cause]:
    if "subresources" in parts and "scale" in entry.get("subresources", {}):
        yield from _scale(entry["subresources"]["scale"], f"{path}.subresources.scale")
    if "additionalPrinterColumns" in parts:
        for index, column in enumerate(entry.get("additionalPrinterColumns", ())):
            yield from _column(column, f"{path}.additionalPrinterColumns[{index}]")
    if "selectableFields" in parts and (schema := _schema_of(entry)) is not None:
        yield from _selectable(entry.get("selectableFields", []), schema, f"{path}.selectableFields")


def _scale(scale: Obj, path: str) -> Iterator[Cause]:
    for name, (prefixes, detail) in SCALE_PATHS.items():
        field, value = f"{path}.{name}", scale.get(name)
        if not value:
            if name != "labelSelectorPath":
                yield required(field)
        elif not value.startswith(prefixes):
            yield invalid_value(field, value, detail if value.startswith(".") else SIMPLE_PATH)


def _column(column: Obj, path: str) -> Iterator[Cause]:
    if not column.get("name"):
        yield required(f"{path}.name")
    types = f"must be one of {','.join(COLUMN_TYPES)}"
    if not column.get("type"):
        yield required(f"{path}.type", types)
    elif column["type"] not in COLUMN_TYPES:
        yield invalid_value(f"{path}.type", column["type"], types)
    if column.get("format") and column["format"] not in COLUMN_FORMATS:
        yield invalid_value(f"{path}.format", column["format"], f"must be one of {','.join(COLUMN_FORMATS)}")
    if not column.get("jsonPath"):
        yield required(f"{path}.JSONPath")
    elif not column["jsonPath"].startswith("."):
        yield invalid_value(f"{path}.JSONPath", column["jsonPath"], SIMPLE_PATH)


def _selectable(fields: list[Obj], schema: Obj, path: str) -> Iterator[Cause]:
    seen = set()
    for index, entry in enumerate(fields):
        field, value = f"{path}[{index}].jsonPath", entry.get("jsonPath")
        if not value:
            yield required(field)
            continue
        try:
            target = _resolve(value, schema)
        except ValueError as error:
            yield invalid_value(field, value, f"is an invalid path: {error}")
            continue
        if value.split(".")[1] == "metadata":
            yield invalid_value(field, value, "must not point to fields in metadata")
        if target.get("type") not in ("string", "boolean", "integer"):
            yield invalid_value(field, value, SELECTABLE_TYPES)
        if value in seen:
            yield duplicate(field, value)
        seen.add(value)
    if len(seen) > SELECTABLE_MAX:
        yield too_many(path, len(seen), SELECTABLE_MAX)


def _resolve(path: str, schema: Obj) -> Obj:
    """Return the schema of the field at a path such as `.spec.color`. Raises ValueError."""
    tokens = iter(re.findall(r"[.\[\]]|[^.\[\]]+", path))
    for token in tokens:
        if token == "[":
            raise ValueError("array notation is not allowed")
        if token != ".":
            raise ValueError(f"expected [ or . but got: {token}")
        if (name := next(tokens, None)) is None:
            raise ValueError("unexpected end of JSON path")
        field: Any = schema["properties"].get(name) if "properties" in schema else schema.get("additionalProperties")
        if not isinstance(field, dict):
            raise ValueError("does not refer to a valid field")
        schema = field
    return schema
