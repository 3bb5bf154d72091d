"""Checks the type of a value, and the keywords that apply to strings and numbers."""

import math
from collections.abc import Iterator
from decimal import Decimal
from typing import Any

from core.lib.apimachinery import re2, steps
from core.lib.apimachinery.causes import Cause, Rendered, invalid_value, shown
from core.lib.apimachinery.structural.limits import ROOT, VALUE_STEPS
from core.lib.apimachinery.structural.nodes import Node
from core.lib.apimachinery.structural.stringformats import check_of

TYPE_NAMES = {dict: "object", list: "array", str: "string", bool: "boolean", int: "integer", float: "number"}
SAFE_INTEGER = 2**53 - 1
BOUNDS = (("minimum", "exclusiveMinimum", "greater", -1), ("maximum", "exclusiveMaximum", "less", 1))


def in_body(path: str, value: Any, detail: str) -> Cause:
    """Return an error in the words of the OpenAPI validator."""
    return invalid_value(path or ROOT, value, f"{path} in body {detail}")


def of_schema(detail: str) -> Cause:
    """Return an error for which the OpenAPI validator names no field."""
    return invalid_value(ROOT, "", detail)


def wrong_type(path: str, wanted: str, found: str) -> Cause:
    """Return the error for a wrong type or format."""
    return in_body(path, found, f"must be of type {wanted}: {shown(found)}")._replace(reason="FieldValueTypeInvalid")


def format_of(node: Node) -> str:
    """Return the schema's format if Kubernetes checks it, which it does only for strings."""
    name: str = node.schema.get("format", "")
    return name if node.schema.get("type", "string") == "string" and check_of(name) else ""


def check_type(value: Any, node: Node, path: str) -> Iterator[Cause]:
    """A whole number is an integer, and an integer is a number."""
    found = TYPE_NAMES.get(type(value), "null")
    if found == "integer" and value >= 2**63:
        found = "number"
    if not node.types or found in node.types or (value is None and node.is_nullable):
        return
    if found == "integer" and "number" in node.types:
        return
    if found == "number" and "integer" in node.types and abs(value) <= SAFE_INTEGER and value.is_integer():
        return
    if (name := format_of(node)) and found not in ("array", "null"):
        yield wrong_type(path, name, {"integer": "int64", "number": "float64"}.get(found, ""))
    else:
        yield wrong_type(path, ",".join(node.types), found)


def check_string(text: str, node: Node, path: str) -> Iterator[Cause]:
    """Of the length and the pattern, only the first error is reported."""
    schema = node.schema
    if len(text) > (most := schema.get("maxLength", math.inf)):
        unit = "byte" if most == 1 else "bytes"
        yield Cause(path, "FieldValueTooLong", f"Too long: may not be more than {most} {unit}")
    elif len(text) < schema.get("minLength", 0):
        yield in_body(path, text, f"should be at least {schema['minLength']} chars long")
    elif "pattern" in schema and not re2.compile(schema["pattern"]).matches(text):
        yield in_body(path, text, f"should match '{schema['pattern']}'")
    if "format" in schema and (check := check_of(format_of(node))):
        steps.spend(VALUE_STEPS + len(text) // 2)
        if not check(text):
            yield wrong_type(path, schema["format"], text)


def check_number(number: float, node: Node, path: str) -> Iterator[Cause]:
    """Check `multipleOf` and the bounds. For an integer, Kubernetes drops their fractions."""
    limits: dict[str, float] = {
        name: type(number)(node.schema[name]) for name in ("multipleOf", "minimum", "maximum") if name in node.schema
    }
    if (factor := limits.get("multipleOf")) is not None:
        if factor <= 0:
            printed = _printed(factor)
            yield invalid_value(path, printed, f"factor MultipleOf declared for {path} must be positive: {printed}")
        elif not _is_multiple(number, factor):
            yield in_body(path, _printed(number), f"should be a multiple of {_printed(factor)}")
    for keyword, exclusive, word, sign in BOUNDS:
        bound = limits.get(keyword)
        if bound is not None and (sign * number > sign * bound or (number == bound and node.schema.get(exclusive))):
            equal = "" if node.schema.get(exclusive) else " or equal to"
            yield in_body(path, _printed(number), f"should be {word} than{equal} {_printed(bound)}")


def _is_multiple(number: float, factor: float) -> bool:
    if isinstance(number, int):
        return number % factor == 0
    quotient = number / factor
    return abs(quotient) <= SAFE_INTEGER and math.isclose(quotient, round(quotient), rel_tol=1e-9)


def _printed(number: float) -> Rendered:
    """Render a number as Go does."""
    if isinstance(number, int):
        return Rendered(number)
    exact = Decimal(repr(number)).normalize()
    if -4 <= exact.adjusted() < 6:
        return Rendered(f"{exact:f}")
    return Rendered(f"{exact.scaleb(-exact.adjusted())}e{exact.adjusted():+03d}")
