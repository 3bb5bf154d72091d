"""Validates a value against the OpenAPI keywords of its schema.

An update is ratcheted: a value that did not change is accepted even if the schema has become stricter. A value is matched
with its old one by field name, or by key in a map list. Items of other lists have no old value.
Reference: kube-openapi `pkg/validation/validate`, apiextensions-apiserver `pkg/apiserver/validation`.
"""

import math
from collections.abc import Iterable, Iterator
from typing import Any

import orjson

from core.lib.apimachinery import steps
from core.lib.apimachinery.causes import Cause, invalid_value, not_supported, required, shown
from core.lib.apimachinery.structural import scalars
from core.lib.apimachinery.structural.limits import BYTES_PER_STEP, ROOT, VALUE_STEPS
from core.lib.apimachinery.structural.nodes import LIST_TYPE, Node, child_path, identity
from core.lib.apimachinery.structural.scalars import in_body, of_schema
from core.lib.kube.objects import Obj

ABSENT = object()
"""There is no old value."""


def validate(value: Any, node: Node, path: str = "", old: Any = ABSENT) -> Iterator[Cause]:
    """Yield the errors of `value`. Raises StepLimitExceeded."""
    steps.spend(VALUE_STEPS + len(path) // BYTES_PER_STEP)
    if old is not ABSENT and value == old and identity(value) == identity(old):
        return
    for cause in _check(value, node, path):
        steps.spend(VALUE_STEPS + len(cause.message) // BYTES_PER_STEP)
        yield cause
    if isinstance(value, dict):
        yield from _object(value, node, path, old if isinstance(old, dict) else {})
    elif isinstance(value, list):
        yield from _list(value, node, path, old if isinstance(old, list) else [])


def _check(value: Any, node: Node, path: str) -> Iterator[Cause]:
    yield from scalars.check_type(value, node, path)
    if node.junctors and value is not None:
        yield from _junctors(value, node, path)
    if isinstance(value, str):
        yield from scalars.check_string(value, node, path)
    elif isinstance(value, (int, float)) and not isinstance(value, bool):
        yield from scalars.check_number(value, node, path)
    if node.enum:
        key = identity(value)
        steps.spend(len(key) // BYTES_PER_STEP if isinstance(key, bytes) else 0)
        if key not in node.enum:
            steps.spend(len(node.schema["enum"]))
            allowed = (entry if isinstance(entry, str) else shown(entry) for entry in node.schema["enum"])
            yield not_supported(path or ROOT, value, allowed)


def _junctors(value: Any, node: Node, path: str) -> Iterator[Cause]:
    name = orjson.dumps(path).decode()
    for junctor in ("anyOf", "oneOf", "allOf", "not"):
        if junctor not in node.junctors:
            continue
        results = [list(validate(value, option, path)) for option in node.junctors[junctor]]
        valid = sum(not causes for causes in results)
        if junctor == "anyOf" and not valid:
            yield of_schema(f"{name} must validate at least one schema (anyOf)")
            yield from _closest(value, node.junctors[junctor], results, path)
        elif junctor == "oneOf" and valid != 1:
            found = f"{valid} valid alternatives" if valid else "none valid"
            yield of_schema(f"{name} must validate one and only one schema (oneOf). Found {found}")
            yield from _closest(value, node.junctors[junctor], results, path)
        elif junctor == "allOf" and valid < len(results):
            yield from (cause for causes in results for cause in causes)
            yield of_schema(f"{name} must validate all the schemas (allOf){'' if valid else '. None validated'}")
        elif junctor == "not" and valid:
            yield of_schema(f"{name} must not validate the schema (not)")


def _closest(value: Any, options: Iterable[Node], results: list[list[Cause]], path: str) -> list[Cause]:
    """Return the errors of the alternative that accepts the most fields of `value`, and then has the fewest errors."""

    def distance(option: Node, causes: list[Cause]) -> tuple[bool, int, int]:
        fields = (name for name in option.properties if causes and isinstance(value, dict) and name in value)
        accepted = sum(next(validate(value[name], option.properties[name], path), None) is None for name in fields)
        return bool(causes), -accepted, len(causes)

    return min(zip(options, results, strict=True), key=lambda pair: distance(*pair))[1]


def _object(obj: Obj, node: Node, path: str, old: Obj) -> Iterator[Cause]:
    steps.spend(len(obj) + len(node.required))
    yield from _size(len(obj), node, path, "Properties")
    is_closed = node.schema.get("additionalProperties") is False
    for name in sorted(obj):
        if (field := node.field(name)) is not None:
            yield from validate(obj[name], field, child_path(path, name), old.get(name, ABSENT))
        elif is_closed:
            yield invalid_value(path or ROOT, name, f"{path}.{name} in body is a forbidden property")
    for name in node.required:
        if name not in obj:
            steps.spend(VALUE_STEPS + (len(path) + len(name)) // BYTES_PER_STEP)
            yield required(child_path(path, name))


def _list(items: list[Any], node: Node, path: str, old: list[Any]) -> Iterator[Cause]:
    if node.items is not None:
        is_map = node.schema.get(LIST_TYPE) == "map"
        by_key = {identity(node.key_of(item)): item for item in old if is_map and isinstance(item, dict)}
        for index, item in enumerate(items):
            before = by_key.get(identity(node.key_of(item)), ABSENT) if by_key and isinstance(item, dict) else ABSENT
            yield from validate(item, node.items, f"{path}[{index}]", before)
    yield from _size(len(items), node, path, "Items")


def _size(count: int, node: Node, path: str, what: str) -> Iterator[Cause]:
    if count < (least := node.schema.get(f"min{what}", 0)):
        yield in_body(path, count, f"should have at least {least} {what.lower()}")
    if count > (most := node.schema.get(f"max{what}", math.inf)):
        unit = "item" if most == 1 else "items"
        yield Cause(path or ROOT, "FieldValueTooMany", f"Too many: {count}: must have at most {most} {unit}")
