"""What is wrong with the types of an object's fields, in the words of Go's decoder: a walk through the definitions."""

import re
from typing import Any

from core.lib.apimachinery.compiled import INT_OR_STRING, QUANTITY, RANGES, TIMES, is_base64
from core.lib.apimachinery.gotypes import left_out_when_zero
from core.lib.kube import quantities
from core.lib.kube.definitions import REFERENCE, Definition, definitions, type_of
from core.lib.kube.objects import Obj
from core.lib.kube.times import is_timestamp

CANNOT_UNMARSHAL = "json: cannot unmarshal {found} into Go struct field {struct}.{path} of type {wanted}"
BAD_TIME = 'parsing time "{text}" as "2006-01-02T15:04:05Z07:00": cannot parse "{text}" as "2006"'
CANNOT_HANDLE = '{kind} in version "{version}" cannot be handled as a {kind}: {why}'
BAD_BASE64 = "illegal base64 data at input byte {offset}"
BASE64_PREFIX = re.compile(r"[A-Za-z0-9+/\r\n]*")
PLAIN_TYPES = {"string": str, "boolean": bool, "object": dict, "array": list}


class Mismatch(Exception):
    """A value of the wrong type; `why` is how Go tells it."""

    def __init__(self, why: str) -> None:
        super().__init__(why)
        self.why = why


def walk(value: Any, schema: Definition, path: str, struct: str, unknown: list[str]) -> None:
    """Raise Mismatch at the first value of a wrong type; take unknown fields away and note their paths; take zeros away."""
    name = schema["$ref"].removeprefix(REFERENCE) if "$ref" in schema else ""
    if name == QUANTITY:
        return _check_quantity(value)
    if name in TIMES and isinstance(value, str):
        if not is_timestamp(value):
            raise Mismatch(BAD_TIME.format(text=value))
        return None
    definition = definitions()[name] if name else schema
    if not _fits(value, definition, name):
        plain = re.sub(r"\[\d+\]", "", path)
        found = _found(value)
        raise Mismatch(
            CANNOT_UNMARSHAL.format(
                found=found, struct=struct or name.rpartition(".")[2], path=plain, wanted=_go(schema)
            )
        )
    if isinstance(value, str):
        if definition.get("format") == "byte" and not is_base64(value):
            raise Mismatch(BAD_BASE64.format(offset=_base64_error_offset(value)))
    elif isinstance(value, list) and isinstance(definition.get("items"), dict):
        for index, child in enumerate(value):
            walk(child, definition["items"], f"{path}[{index}]", struct, unknown)
    elif isinstance(value, dict):
        _walk_fields(value, definition, path, name.rpartition(".")[2] or struct, unknown)
        for zero in left_out_when_zero(name) & value.keys():
            if not value[zero]:
                del value[zero]
    return None


def _walk_fields(value: Obj, definition: Definition, path: str, struct: str, unknown: list[str]) -> None:
    properties, others = definition.get("properties"), definition.get("additionalProperties")
    for key in list(value):
        below = f"{path}.{key}" if path else key
        if properties is not None and key in properties:
            walk(value[key], properties[key], below, struct, unknown)
        elif properties is not None:
            unknown.append(below)
            del value[key]
        elif isinstance(others, dict):
            walk(value[key], others, below, struct, unknown)


def _base64_error_offset(text: str) -> int:
    """Where Go's decoder gives up on text that is not base64. It skips line breaks, and counts them."""
    prefix = BASE64_PREFIX.match(text)
    end = prefix.end() if prefix else 0
    pending = (end - text.count("\n", 0, end) - text.count("\r", 0, end)) % 4  # characters of the unfinished group
    if end == len(text):
        return end - pending
    if text[end] != "=" or pending < 2:
        return end
    rest = text[end + 1 :].lstrip("\r\n")
    if pending == 2:  # a second "=" has to follow
        if not rest.startswith("="):
            return len(text) - len(rest) - bool(rest)
        rest = rest[1:].lstrip("\r\n")
    return len(text) - len(rest)


def _check_quantity(value: Any) -> None:
    if isinstance(value, bool) or not isinstance(value, (str, int, float)):
        raise Mismatch(quantities.BAD)
    try:
        quantities.parse(value)
    except quantities.BadQuantity as error:
        raise Mismatch(str(error)) from None


def _fits(value: Any, definition: Definition, name: str) -> bool:
    if name == INT_OR_STRING:
        return isinstance(value, (str, int)) and not isinstance(value, bool)
    kind = type_of(definition)
    if kind == "integer":
        low, high = RANGES.get(definition.get("format", ""), RANGES["int64"])
        return isinstance(value, int) and not isinstance(value, bool) and low <= value <= high
    if kind == "number":
        return isinstance(value, (int, float)) and not isinstance(value, bool)
    return not kind or isinstance(value, PLAIN_TYPES[kind])


def _found(value: Any) -> str:
    """What Go calls a JSON value that does not fit."""
    if isinstance(value, bool):
        return "bool"
    if isinstance(value, (int, float)):
        return f"number {value}" if isinstance(value, float) or abs(value) >= 2**31 else "number"
    return "string" if isinstance(value, str) else "object" if isinstance(value, dict) else "array"


def _go(schema: Definition) -> str:
    """The Go type of a field: `[]v1.Container`, `map[string]string`."""
    if "$ref" in schema:
        name = schema["$ref"].removeprefix(REFERENCE)
        if name in TIMES:
            return "string"
        return ".".join(name.split(".")[-2:]) if name != INT_OR_STRING else "intstr.IntOrString"
    kind = type_of(schema)
    if kind == "array":
        return f"[]{_go(schema.get('items', {}))}"
    if kind == "object":
        others = schema.get("additionalProperties")
        return f"map[string]{_go(others) if isinstance(others, dict) else 'interface {}'}"
    if schema.get("format") == "byte":
        return "[]uint8"
    if kind == "integer":
        return str(schema.get("format", "int64"))
    return {"boolean": "bool", "number": "float64"}.get(kind, kind)
