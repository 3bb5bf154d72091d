"""Checks that a schema uses only the keywords that Kubernetes supports, and its extensions only where they apply.

Reference: apiextensions-apiserver `pkg/apis/apiextensions/validation/validation.go`.
"""

from collections.abc import Iterator

import orjson

from core.lib.apimachinery.causes import OMITTED, Cause, forbidden, invalid_value, not_supported, required
from core.lib.apimachinery.structural.nodes import EMBEDDED, HEADER, JUNCTORS, LIST_KEYS, LIST_TYPE, MAP_TYPE, PRESERVE
from core.lib.kube.objects import Obj

TYPES = ("array", "boolean", "integer", "number", "object", "string")
UNSUPPORTED = ("id", "additionalItems", "patternProperties", "definitions", "dependencies", "$ref")
QUADRATIC = "uniqueItems cannot be set to true since the runtime complexity becomes quadratic"
ATOMIC_ITEM = "must be atomic as item of a list with x-kubernetes-list-type=set"
KEYS_MAX = 512
"""Bytes of a map list's key names and their defaults. Field ownership repeats them for every item."""
IS_KEY = f"this property is in {LIST_KEYS}, so it "


def check(
    schema: Obj, path: str, *, is_root: bool = False, in_header: bool = False, no_defaults: str = ""
) -> Iterator[Cause]:
    """Check a schema and all schemas in it. `no_defaults` says why a default is forbidden here."""
    yield from _supported(schema, path, no_defaults)
    if in_header and schema.get(EMBEDDED):
        yield forbidden(f"{path}.{EMBEDDED}", "must not be used inside of resource meta")
    if schema.get("uniqueItems"):
        yield forbidden(f"{path}.uniqueItems", QUADRATIC)
    additional = schema.get("additionalProperties", True)
    if additional is not True and schema.get("properties"):
        yield forbidden(f"{path}.additionalProperties", "additionalProperties and properties are mutual exclusive")
    if isinstance(additional, dict):
        reason = "inside additionalProperties applying to object metadata" if in_header else no_defaults
        yield from check(additional, f"{path}.additionalProperties", in_header=in_header, no_defaults=reason)
    for name, field in sorted(schema.get("properties", {}).items()):
        is_header = name in HEADER and (is_root or bool(schema.get(EMBEDDED)))
        reason = f"in top-level {name}" if is_header and is_root else no_defaults
        yield from check(field, f"{path}.properties[{name}]", in_header=in_header or is_header, no_defaults=reason)
    for nested, below in _nested(schema, path):
        yield from check(nested, below, in_header=in_header, no_defaults=no_defaults)
    if schema.get(PRESERVE) is False:
        yield invalid_value(f"{path}.{PRESERVE}", False, "must be true or undefined")
    yield from _topology(schema, path, MAP_TYPE, "object", ("atomic", "granular"))
    yield from _topology(schema, path, LIST_TYPE, "array", ("atomic", "set", "map"))
    yield from _list_type(schema, path)


def _nested(schema: Obj, path: str) -> Iterator[tuple[Obj, str]]:
    if "not" in schema:
        yield schema["not"], f"{path}.not"
    for junctor in ("allOf", "oneOf", "anyOf"):
        for index, nested in enumerate(schema.get(junctor, ())):
            yield nested, f"{path}.{junctor}[{index}]"
    if isinstance(schema.get("items"), dict):
        yield schema["items"], f"{path}.items"


def is_representable(schema: Obj) -> bool:
    """Return whether the schema has only keywords that a structural schema can have."""
    if any(keyword in schema for keyword in (*UNSUPPORTED, "$schema")):
        return False
    if isinstance(schema.get("items"), list) or schema.get(PRESERVE) is False:
        return False
    nested = [*schema.get("properties", {}).values(), *map(schema.get, ("items", "additionalProperties", "not"))]
    nested += [option for junctor in JUNCTORS for option in schema.get(junctor, ())]
    return all(is_representable(part) for part in nested if isinstance(part, dict))


def _supported(schema: Obj, path: str, no_defaults: str) -> Iterator[Cause]:
    if "type" in schema and schema["type"] not in TYPES:
        yield not_supported(f"{path}.type", schema["type"], TYPES)
    if "default" in schema and no_defaults:
        yield forbidden(f"{path}.default", f"must not be set {no_defaults}")
    for keyword in UNSUPPORTED:
        if keyword in schema:
            yield forbidden(f"{path}.{keyword}", f"{keyword} is not supported")
    if schema.get("type") == "null":
        yield forbidden(f"{path}.type", "type cannot be set to null, use nullable as an alternative")
    if isinstance(schema.get("items"), list):
        yield forbidden(f"{path}.items", "items must be a schema object and not an array")


def _topology(schema: Obj, path: str, keyword: str, kind: str, allowed: tuple[str, ...]) -> Iterator[Cause]:
    if keyword not in schema:
        return
    if schema.get("type") != kind:
        yield must_be(schema, path, "type", f"must be {kind} if {keyword} is specified")
    if schema[keyword] not in allowed:
        yield not_supported(f"{path}.{keyword}", schema[keyword], allowed)


def must_be(schema: Obj, path: str, keyword: str, detail: str) -> Cause:
    """Return the error for a keyword that is missing or has the wrong value."""
    field = f"{path}.{keyword}"
    return invalid_value(field, schema[keyword], detail) if keyword in schema else required(field, detail)


def _list_type(schema: Obj, path: str) -> Iterator[Cause]:
    kind, items = schema.get(LIST_TYPE), schema.get("items")
    if kind == "set" and isinstance(items, dict):
        if items.get("type") == "array" and items.get(LIST_TYPE, "atomic") != "atomic":
            yield invalid_value(f"{path}.items.{LIST_TYPE}", items[LIST_TYPE], ATOMIC_ITEM)
        if items.get("type") == "object" and items.get(MAP_TYPE) != "atomic":
            yield invalid_value(f"{path}.items.{MAP_TYPE}", items.get(LIST_TYPE), ATOMIC_ITEM)
    if schema.get(LIST_KEYS) and kind != "map":
        yield must_be(schema, path, LIST_TYPE, f"must be map if {LIST_KEYS} is non-empty")
    if kind == "map":
        yield from _map_list(schema, path)
    if kind not in ("set", "map") or not isinstance(items, dict):
        return
    if items.get("nullable"):
        yield forbidden(f"{path}.items.nullable", f"cannot be nullable when {LIST_TYPE} is {kind}")
    needed = set(items.get("required", ()))
    for key in schema.get(LIST_KEYS, ()) if kind == "map" else ():
        field, below = items.get("properties", {}).get(key), f"{path}.items.properties[{key}]"
        if field is not None and key not in needed and "default" not in field:
            yield required(f"{below}.default", IS_KEY + "must have a default or be a required property")
        if field is not None and field.get("nullable"):
            yield forbidden(f"{below}.nullable", IS_KEY + "cannot be nullable")


def _size_of_keys(keys: list[str], properties: Obj) -> int:
    defaults = [properties[key].get("default") for key in properties.keys() & keys]
    return len(orjson.dumps([keys, defaults]))


def _map_list(schema: Obj, path: str) -> Iterator[Cause]:
    keys, items = schema.get(LIST_KEYS, []), schema.get("items")
    if not keys:
        yield required(f"{path}.{LIST_KEYS}", f"must not be empty if {LIST_TYPE} is map")
    if items is None:
        yield required(f"{path}.items", f"must have a schema if {LIST_TYPE} is map")
    elif isinstance(items, list):
        yield invalid_value(f"{path}.items", OMITTED, f"must only have a single schema if {LIST_TYPE} is map")
    elif items.get("type") != "object":
        detail = f"must be object if parent array's {LIST_TYPE} is map"
        yield invalid_value(f"{path}.items.type", items.get("type", ""), detail)
    elif _size_of_keys(keys, items.get("properties", {})) > KEYS_MAX:
        yield forbidden(f"{path}.{LIST_KEYS}", f"the keys and their defaults may not be more than {KEYS_MAX} bytes")
    else:
        seen = set()
        for key in keys:
            field = items.get("properties", {}).get(key)
            if field is None:
                yield invalid_value(f"{path}.{LIST_KEYS}", keys, "entries must all be names of item properties")
            elif field.get("type") in ("array", "object"):
                detail = f"must be a scalar type if parent array's {LIST_TYPE} is map"
                yield invalid_value(f"{path}.items.properties[{key}].type", "object", detail)
            if key in seen:
                yield invalid_value(f"{path}.{LIST_KEYS}", keys, "must not contain duplicate entries")
            seen.add(key)
