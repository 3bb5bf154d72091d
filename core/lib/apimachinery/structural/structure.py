"""Checks that a schema is structural: every field has a type, and `allOf`, `anyOf`, `oneOf` and `not` only restrict values.

Reference: apiextensions-apiserver `pkg/apiserver/schema/validation.go` and `complete.go`.
"""

from collections.abc import Iterator

from core.lib.apimachinery import re2
from core.lib.apimachinery.causes import Cause, forbidden, invalid_value, required
from core.lib.apimachinery.structural.keywords import must_be
from core.lib.apimachinery.structural.nodes import (
    EMBEDDED,
    INT_OR_STRING,
    JUNCTORS,
    LIST_KEYS,
    LIST_TYPE,
    MAP_TYPE,
    PRESERVE,
    RULES,
)
from core.lib.kube.objects import Obj

AT_ROOT, FIELDS, ITEMS = "at the root", "for specified object fields", "for specified array items"
INTEGER_OR_STRING = [{"type": "integer"}, {"type": "string"}]
NOT_IN_JUNCTORS = {
    "type": "empty",
    "additionalProperties": "undefined",
    "default": "undefined",
    "title": "empty",
    "description": "empty",
    "nullable": "false",
    PRESERVE: "false",
    EMBEDDED: "false",
    INT_OR_STRING: "false",
    LIST_KEYS: "empty",
    LIST_TYPE: "undefined",
    MAP_TYPE: "undefined",
    RULES: "empty",
}
ONLY_NAMES = "must not specify anything other than name and generateName, but metadata is implicitly specified"


def check(schema: Obj, path: str, level: str = AT_ROOT) -> Iterator[Cause]:
    """Check a schema and the schemas of its fields and items. Raises StepLimitExceeded."""
    if "items" in schema:
        yield from check(schema["items"], f"{path}.items", ITEMS)
    elif schema.get("type") == "array":
        yield required(f"{path}.items", "must be specified")
    for name, field in schema.get("properties", {}).items():
        yield from check(field, f"{path}.properties[{name}]", FIELDS)
    if "additionalProperties" in schema:
        below = f"{path}.additionalProperties"
        if level == AT_ROOT:
            yield forbidden(below, "must not be used at the root")
        if schema.get(EMBEDDED):
            yield forbidden(below, f"must not be used if {EMBEDDED} is set")
        if isinstance(schema["additionalProperties"], dict):
            yield from check(schema["additionalProperties"], below, FIELDS)
    for keyword in (PRESERVE, EMBEDDED):
        if schema.get(INT_OR_STRING) and schema.get(keyword):
            yield invalid_value(f"{path}.{keyword}", True, f"must be false if {INT_OR_STRING} is true")
    yield from _pattern(schema, path)
    for option, below in _options(_without_int_or_string(schema), path):
        yield from _restriction(option, below, level)
        if level == AT_ROOT:
            yield from _complete(option, below, schema, path)
    yield from _type(schema, path, level)


def _type(schema: Obj, path: str, level: str) -> Iterator[Cause]:
    kind, is_embedded = schema.get("type"), schema.get(EMBEDDED)
    if is_embedded and kind != "object":
        yield must_be(schema, path, "type", f"must be object if {EMBEDDED} is true")
    elif not kind and not schema.get(INT_OR_STRING) and not schema.get(PRESERVE):
        yield required(f"{path}.type", f"must not be empty {level}")
    if level == AT_ROOT and kind not in (None, "object"):
        yield invalid_value(f"{path}.type", kind, "must be object at the root")
    if level == AT_ROOT or is_embedded:
        yield from _header(schema.get("properties", {}), path, is_root=level == AT_ROOT)
    if is_embedded and not schema.get(PRESERVE) and not schema.get("properties"):
        yield required(f"{path}.properties", f"must not be empty if {EMBEDDED} is true without {PRESERVE}")


def _header(properties: Obj, path: str, *, is_root: bool) -> Iterator[Cause]:
    for name, kind in (("apiVersion", "string"), ("kind", "string"), ("metadata", "object")):
        if name in properties and (found := properties[name].get("type", "")) != kind:
            yield invalid_value(f"{path}.properties[{name}].type", found, f"must be {kind}")
    metadata = properties.get("metadata", {})
    others = metadata.keys() - {"type", "default", "properties"}
    if is_root and (others or metadata.get("properties", {}).keys() - {"name", "generateName"}):
        yield forbidden(f"{path}.properties[metadata]", ONLY_NAMES)


def _pattern(schema: Obj, path: str) -> Iterator[Cause]:
    if "pattern" not in schema:
        return
    try:
        re2.compile(schema["pattern"])
    except re2.PatternError as error:
        detail = f"must be a valid regular expression, but isn't: {error}"
        yield invalid_value(f"{path}.pattern", schema["pattern"], detail)


def _without_int_or_string(schema: Obj) -> Obj:
    """Remove the two spellings of "integer or string", the only places where an alternative may have a type."""
    if schema.get("anyOf") == INTEGER_OR_STRING:
        schema = schema | {"anyOf": []}
    if (options := schema.get("allOf")) and options[0].get("anyOf") == INTEGER_OR_STRING:
        schema = schema | {"allOf": [options[0] | {"anyOf": []}, *options[1:]]}
    return schema


def _options(schema: Obj, path: str) -> Iterator[tuple[Obj, str]]:
    for junctor in JUNCTORS:
        for index, option in enumerate(schema.get(junctor, ())):
            yield option, f"{path}.{junctor}[{index}]"
    if "not" in schema:
        yield schema["not"], f"{path}.not"


def _restriction(schema: Obj, path: str, level: str) -> Iterator[Cause]:
    """Check a schema inside a junctor."""
    yield from _pattern(schema, path)
    for option, below in _options(schema, path):
        yield from _restriction(option, below, level)
    if "items" in schema:
        yield from _restriction(schema["items"], f"{path}.items", level)
    for name, field in schema.get("properties", {}).items():
        yield from _restriction(field, f"{path}.properties[{name}]", FIELDS)
    for keyword, state in NOT_IN_JUNCTORS.items():
        if schema.get(keyword, False) is not False or (keyword == "default" and keyword in schema):
            yield forbidden(f"{path}.{keyword}", f"must be {state} to be structural")
    if "metadata" in schema.get("properties", {}):
        yield forbidden(f"{path}.properties[metadata]", "must not be specified in a nested context")


def _complete(option: Obj, option_path: str, schema: Obj | None, path: str) -> Iterator[Cause]:
    """A field that a junctor restricts must also be specified outside of it."""
    if schema is None:
        yield required(path, f"because it is defined in {option_path}")
        return
    for nested, below in _options(option, option_path):
        yield from _complete(nested, below, schema, path)
    if "items" in option:
        yield from _complete(option["items"], f"{option_path}.items", schema.get("items"), f"{path}.items")
    for name, field in option.get("properties", {}).items():
        step = f".properties[{name}]"
        yield from _complete(field, option_path + step, schema.get("properties", {}).get(name), path + step)
