"""The shape of objects: fields that exist, with values of the right type. The first look at what a client wrote.

`conform` makes a body into what Go's decoder would have made of it: a field of the wrong type is a BadRequest in its words,
fields nobody knows are taken away and named, nulls count as absent, and so do zeros that Go would not write. What the
values mean is `validation`'s affair. What is reported, under `status`, no rule looks at; there Go's structs are never
without their required fields, so these are filled with their zero values, and whoever reads a condition may count on its
type.

The common case must cost microseconds: `compiled` answers only yes or no. On no, a slower walk through the definitions
finds out what is wrong and puts it in words (`mismatch`). The compiled schema knows types, formats and required fields;
that a spec lacks one, and ranges and enums, are left to `validate` for kinds that have no rules of their own.
"""

from collections.abc import Iterator
from typing import Any

from core.lib.apimachinery import customresources
from core.lib.apimachinery.causes import Cause, not_supported, required
from core.lib.apimachinery.compiled import validator
from core.lib.apimachinery.mismatch import CANNOT_HANDLE, Mismatch, walk
from core.lib.apimachinery.structural.decoding import decode
from core.lib.kube.customresources import CustomResource
from core.lib.kube.definitions import REFERENCE, Definition, definition_name, definitions
from core.lib.kube.errors import BadRequest
from core.lib.kube.objects import Obj
from core.lib.kube.resources import CRDS, Resource

MAY_BE_NULL = frozenset({("io.k8s.api.storage.v1.CSINodeSpec", "drivers")})
"""Lists that the schema requires and the real validation does not: a null one is an empty one."""


def conform(resource: Resource, obj: Obj) -> list[str]:
    """Make `obj` a well-formed object of `resource`, in place. Answers the paths of unknown fields, which are gone then.

    Raises BadRequest when a field has the wrong type.
    """
    if isinstance(resource, CustomResource):
        return customresources.conform(resource, obj)
    if resource.name == CRDS:
        return _conform_definition(resource, obj)
    return _conform(resource, obj)


def _conform_definition(resource: Resource, obj: Obj) -> list[str]:
    """The schemas of a CustomResourceDefinition are decoded separately, because they contain arbitrary JSON."""
    spec = obj.get("spec")
    versions = spec.get("versions") if isinstance(spec, dict) else None
    holders = {
        f"spec.versions[{index}].schema": entry["schema"]
        for index, entry in enumerate(versions if isinstance(versions, list) else ())
        if isinstance(entry, dict) and isinstance(entry.get("schema"), dict)
    }
    schemas = {path: holder.pop("openAPIV3Schema", None) for path, holder in holders.items()}
    unknown = _conform(resource, obj)
    try:
        for path, schema in schemas.items():
            if schema is not None:
                holders[path]["openAPIV3Schema"] = decode(schema, f"{path}.openAPIV3Schema", unknown)
    except Mismatch as error:
        raise BadRequest(CANNOT_HANDLE.format(kind=resource.kind, version=resource.version, why=error.why)) from None
    return unknown


def _conform(resource: Resource, obj: Obj) -> list[str]:
    checker = validator(resource)
    if checker.is_valid(obj):
        return []
    _normalize(obj)
    if checker.is_valid(obj):
        return []
    unknown: list[str] = []
    try:
        walk(obj, {"$ref": REFERENCE + definition_name(resource)}, "", "", unknown)
    except Mismatch as error:
        raise BadRequest(CANNOT_HANDLE.format(kind=resource.kind, version=resource.version, why=error.why)) from None
    return unknown


def validate(resource: Resource, obj: Obj) -> list[Cause]:
    """Required fields and enums as the schema has them, for kinds without rules of their own. `obj` conforms already."""
    return list(_missing(obj, {"$ref": REFERENCE + definition_name(resource)}, ""))


def _normalize(value: Any) -> Any:
    """Take nulls out of objects and make whole floats integers, in place: so Go reads them into its fields."""
    if isinstance(value, dict):
        for key in [key for key, child in value.items() if child is None]:
            del value[key]
        for key, child in value.items():
            value[key] = _normalize(child)
    elif isinstance(value, list):
        value[:] = [_normalize(child) for child in value if child is not None]
    elif isinstance(value, float) and value.is_integer() and abs(value) < 2**63:
        return int(value)
    return value


def _missing(value: Any, schema: Definition, path: str) -> Iterator[Cause]:
    definition = definitions()[schema["$ref"].removeprefix(REFERENCE)] if "$ref" in schema else schema
    if isinstance(value, dict):
        properties, others = definition.get("properties", {}), definition.get("additionalProperties")
        name = schema.get("$ref", "").removeprefix(REFERENCE)
        for key in definition.get("required", ()):
            if key not in value and (name, key) not in MAY_BE_NULL:
                yield required(f"{path}.{key}" if path else key)
        for key, child in value.items():
            field = properties.get(key, others)
            if isinstance(field, dict) and (path or key not in ("apiVersion", "kind", "metadata", "status")):
                yield from _missing(child, field, f"{path}.{key}" if path else key)
    elif isinstance(value, list) and isinstance(definition.get("items"), dict):
        for index, child in enumerate(value):
            yield from _missing(child, definition["items"], f"{path}[{index}]")
    elif "enum" in definition and value not in definition["enum"]:
        yield not_supported(path, value, sorted(filter(None, definition["enum"])))
