"""Whether an object has the shape of its kind, yes or no, in microseconds.

jsonschema-rs compiles one self-contained schema a kind, at its first use, out of the parts of the definitions that can be
checked so: types, formats, names of fields, and that no zero is written which Go would leave out.
"""

import re
from collections.abc import Iterator
from functools import cache
from typing import Any

import jsonschema_rs

from core.lib.apimachinery.gotypes import left_out_when_zero
from core.lib.apimachinery.structs import times_of
from core.lib.kube.definitions import REFERENCE, Definition, definition_name, definitions, type_of
from core.lib.kube.resources import Resource
from core.lib.kube.times import is_timestamp

META = "io.k8s.apimachinery.pkg.apis.meta.v1."
QUANTITY = "io.k8s.apimachinery.pkg.api.resource.Quantity"
INT_OR_STRING = "io.k8s.apimachinery.pkg.util.intstr.IntOrString"
TIMES = (f"{META}Time", f"{META}MicroTime")
QUANTITY_PATTERN = r"^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][-+]?[0-9]{1,3})?$"
PLAIN_TIME_PATTERN = (
    r"^[0-9]{4}-((0[1-9]|1[0-2])-(0[1-9]|1[0-9]|2[0-8])|(0[13-9]|1[0-2])-(29|30))"
    r"T([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](\.[0-9]{6})?Z$"
)
"""Most timestamps. The validator accepts these without calling `is_timestamp`, which is Python."""
NOT_ZERO: dict[str, Definition] = {
    "string": {"minLength": 1},
    "integer": {"not": {"enum": [0]}},
    "number": {"not": {"enum": [0]}},
    "boolean": {"enum": [True]},
    "array": {"minItems": 1},
    "object": {"minProperties": 1},
}
"""How a compiled schema says that a value is no zero: so those that mean absence cost a look only where they are."""
RANGES = {"int32": (-(2**31), 2**31 - 1), "int64": (-(2**63), 2**63 - 1)}


@cache
def validator(resource: Resource) -> Any:
    """The compiled yes-or-no schema of a kind."""
    name = definition_name(resource)
    wanted: dict[str, Definition] = {}
    pending = [name]
    while pending:
        current = pending.pop()
        if current not in wanted:
            wanted[current] = _compact(current)
            pending += _references(wanted[current])
    schema = {"allOf": [{"$ref": REFERENCE + name}], "$defs": wanted}
    # Draft 4 is the one in which 1.0 is no integer: Python code that counts with it would fail.
    return jsonschema_rs.Draft4Validator(
        schema, formats={"byte": is_base64, "time": is_timestamp}, validate_formats=True
    )


def _compact(name: str) -> Definition:
    """A definition with types, formats and names of fields only."""
    if name == QUANTITY:
        return {"anyOf": [{"type": "string", "pattern": QUANTITY_PATTERN}, {"type": "number"}]}
    if name == INT_OR_STRING:
        return {"type": ["string", "integer"]}
    if name in TIMES:
        return {"type": "string", "anyOf": [{"pattern": PLAIN_TIME_PATTERN}, {"format": "time"}]}
    compact = _compact_field(definitions()[name])
    for field in times_of(name):  # Go writes null where they are zero: a null there is nothing to mend
        compact["properties"][field] = {"anyOf": [compact["properties"][field], {"type": "null"}]}
    for zero in left_out_when_zero(name):
        compact["properties"][zero] |= NOT_ZERO[compact["properties"][zero]["type"]]
    return compact


def _compact_field(schema: Definition) -> Definition:
    if "$ref" in schema:
        return {"$ref": schema["$ref"]}
    kind = type_of(schema)
    compact: Definition = {"type": kind} if kind else {}
    if kind == "integer":
        compact["minimum"], compact["maximum"] = RANGES.get(schema.get("format", ""), RANGES["int64"])
    elif schema.get("format") == "byte":
        compact["format"] = "byte"
    if "properties" in schema:
        compact["properties"] = {name: _compact_field(field) for name, field in schema["properties"].items()}
        compact["additionalProperties"] = False
    elif isinstance(schema.get("additionalProperties"), dict):
        compact["additionalProperties"] = _compact_field(schema["additionalProperties"])
    if isinstance(schema.get("items"), dict):
        compact["items"] = _compact_field(schema["items"])
    return compact


def _references(schema: Any) -> Iterator[str]:
    if isinstance(schema, dict):
        for key, value in schema.items():
            if key == "$ref" and isinstance(value, str):
                yield value.removeprefix(REFERENCE)
            else:
                yield from _references(value)
    elif isinstance(schema, list):
        for value in schema:
            yield from _references(value)


def is_base64(text: str) -> bool:
    """As Go decodes it: line breaks are allowed, missing padding is not."""
    return bool(
        re.fullmatch(r"(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?", re.sub(r"[\r\n]", "", text))
    )
