"""Bytes from a stranger to a JSON value: the one place that knows the limits on what a client may send.

Size, depth, the range of numbers, what text may contain, the danger of YAML. Everything that is refused becomes an
`ApiError` with a 4xx code whose text is the real server's where clients read it; nothing else is ever raised. The walk
over the value (`check`) runs also on a patched object, since a patch can build what no client could send.

Reference: apimachinery `serializer/json`, apiserver `limitedReadBody`.
"""

import json
import math
import re
from dataclasses import dataclass
from typing import Any

import orjson

from core.lib.apimachinery import plainyaml
from core.lib.apimachinery.fieldorder import DUPLICATE, field_order
from core.lib.kube.errors import ApiError, BadRequest, TooLarge, UnsupportedMediaType
from core.lib.kube.nesting import DEPTH_MAX, TOO_DEEP, is_too_deep

BODY_BYTES_MAX = 3 * 1024 * 1024
YAML_BYTES_MAX = 256 * 1024
"""The real server takes 3 MiB of YAML too. A Python reader needs seconds for a megabyte, and clients send JSON."""
INT_MIN, INT_MAX = -(2**63), 2**63 - 1
SHOWN_BYTES = 30
LARGE_NUMBER = re.compile(rb"[0-9](?:[0-9]{18}|[eE][-+]?[0-9]+(?:[\s,\]}]|$))")  # 19 digits, or an exponent
NUL_ESCAPE = re.compile(rb"(\\\\)|\\u0000")  # an escaped backslash comes first, and stays

JSON_TYPES = frozenset(
    (
        "",
        "application/json",
        "application/json-patch+json",
        "application/merge-patch+json",
        "application/strategic-merge-patch+json",
    )
)
YAML_TYPES = frozenset(("application/yaml", "application/x-yaml", "text/yaml", "application/apply-patch+yaml"))

TOO_LARGE = "Request entity too large: limit is {limit}"
UNKNOWN_TYPE = (
    "the body of the request was in an unknown format - accepted media types include:"
    " application/json, application/yaml, application/vnd.kubernetes.protobuf"
)
UNRECOGNIZED = (
    "the object provided is unrecognized (must be of type {kind}): couldn't get version/kind; {why} ({shown})"
)
BAD_PATCH = "error decoding patch: {why}"
BAD_BODY = "couldn't get version/kind; {why} ({shown})"
PATCHES = "-patch+"

JSON_ENDS = "unexpected end of JSON input"
NUL = "text must not contain NUL characters"
SURROGATE = "text must be valid Unicode"
RANGE = "a number is out of the range of 64-bit integers"
FINITE = "a number is not finite"

# What Go says where Python's parser stops, by what Python says.
GO_TEXTS = (
    ("Expecting value", "looking for beginning of value"),
    ("Expecting property name", "looking for beginning of object key string"),
    ("Illegal trailing comma before end of object", "looking for beginning of object key string"),
    ("Illegal trailing comma before end of array", "looking for beginning of value"),
    ("Expecting ':'", "after object key"),
    ("Expecting ','", "after object key:value pair"),
    ("Extra data", "after top-level value"),
    ("Invalid control character", "in string literal"),
    ("Invalid \\", "in string escape code"),
)


@dataclass(frozen=True, slots=True)
class Decoded:
    """A value, and what was wrong with its text though it could be read: duplicate fields, last one taken."""

    value: Any
    warnings: tuple[str, ...] = ()
    order: tuple[str, ...] = ()
    """Of JSON with duplicate fields: the paths of its fields in the order of the text."""


def decode_body(
    raw: bytes,
    content_type: str,
    *,
    kind: str = "",
    find_duplicates: bool = False,
    yaml_bytes_max: int = YAML_BYTES_MAX,
) -> Decoded:
    """The value in a request's body. `kind` is what the texts of errors call the object wanted.

    Duplicate fields are only looked for when asked (`fieldValidation` Warn or Strict): that needs a slower parser.
    Raises BadRequest, TooLarge or UnsupportedMediaType.
    """
    if len(raw) > BODY_BYTES_MAX:
        raise TooLarge(TOO_LARGE.format(limit=BODY_BYTES_MAX))
    media_type = content_type.partition(";")[0].strip().lower()
    if media_type not in JSON_TYPES and media_type not in YAML_TYPES:
        raise UnsupportedMediaType(UNKNOWN_TYPE)
    try:
        decoded = _json(raw, find_duplicates)
    except _Unreadable as error:
        if media_type in JSON_TYPES:
            raise unreadable(raw, media_type, kind, error.why) from None
        decoded = _yaml(raw, media_type, kind, yaml_bytes_max)
    fault = None if media_type in JSON_TYPES and _is_plain(raw) else check(decoded.value)
    if fault:
        raise unreadable(raw, media_type, kind, f"json parse error: {fault}")
    return decoded


def unreadable(raw: bytes, media_type: str, kind: str, why: str) -> ApiError:
    """The error for a body that is no JSON (or YAML)."""
    if PATCHES in media_type:
        return BadRequest(BAD_PATCH.format(why=why.removeprefix("json parse error: ")))
    shown = raw[:SHOWN_BYTES].decode("utf-8", "replace").replace("\0", "\ufffd") + " ..." if raw else "<empty>"
    text = UNRECOGNIZED if kind else BAD_BODY
    return BadRequest(text.format(kind=kind, why=why, shown=shown))


def check(value: Any) -> str | None:
    """Why `value` cannot be taken: too deep, a number out of range, text that no database stores. None when it can."""
    level: list[Any] = [value]
    for number in range(1, DEPTH_MAX + 2):
        below: list[Any] = []
        for node in level:
            kind = type(node)
            if kind is str:
                fault = _text_fault(node)
                if fault:
                    return fault
            elif kind is dict:
                for key in node:
                    fault = _text_fault(key)
                    if fault:
                        return fault
                below.extend(node.values())
            elif kind is list:
                below.extend(node)
            elif kind is int or kind is float:
                fault = _number_fault(node)
                if fault:
                    return fault
        if not below:
            break
        if number == DEPTH_MAX and any(isinstance(node, (dict, list)) for node in below):
            return TOO_DEEP
        level = below
    return None


def has_nul(text: bytes) -> bool:
    """Return whether JSON may hold a NUL."""
    return text.find(rb"\u0000") >= 0


def without_nul(text: bytes) -> bytes:
    """Replace each NUL in JSON by U+FFFD. For what a component writes, such as a container's termination message."""
    return NUL_ESCAPE.sub(lambda match: match[1] or rb"\ufffd", text) if has_nul(text) else text


def _number_fault(number: float) -> str | None:
    if type(number) is int:
        return None if INT_MIN <= number <= INT_MAX else RANGE
    if not math.isfinite(number):
        return FINITE
    return None if INT_MIN < number < INT_MAX else RANGE  # orjson reads whole numbers that are too large as floats


def _text_fault(text: str) -> str | None:
    if text.isascii():
        return NUL if "\0" in text else None
    if "\0" in text:
        return NUL
    try:
        text.encode()
    except UnicodeEncodeError:
        return SURROGATE
    return None


class _Unreadable(Exception):
    def __init__(self, why: str) -> None:
        super().__init__(why)
        self.why = why


def _json(raw: bytes, find_duplicates: bool) -> Decoded:
    try:
        value = orjson.loads(raw)
    except orjson.JSONDecodeError as error:
        raise _Unreadable(f"json parse error: {_why_not_json(raw, error)}") from None
    if not find_duplicates or (_is_plain(raw) and _has_all_strings(value, raw)):
        return Decoded(value)
    # The parser that sees duplicates recurses, and what is too deep is refused anyway.
    duplicates = () if is_too_deep(value) else tuple(_duplicates(raw))
    return Decoded(value, duplicates, field_order(raw) if duplicates else ())


def _is_plain(raw: bytes) -> bool:
    """Whether valid JSON certainly passes `check`: it has no `\\u` escape, no large number and few brackets."""
    return raw.count(b"{") + raw.count(b"[") < DEPTH_MAX and raw.find(rb"\u") < 0 and not LARGE_NUMBER.search(raw)


def _has_all_strings(value: Any, raw: bytes) -> bool:
    """Whether the parser kept every string of plain JSON. Of a duplicate field it drops at least the name."""
    return orjson.dumps(value).count(b'"') == raw.count(b'"')


def _yaml(raw: bytes, media_type: str, kind: str, bytes_max: int) -> Decoded:
    if len(raw) > bytes_max:
        raise TooLarge(TOO_LARGE.format(limit=bytes_max))
    try:
        value, warnings = plainyaml.load(raw, DEPTH_MAX)
    except plainyaml.YamlError as error:
        raise unreadable(raw, media_type, kind, f"error converting YAML to JSON: {error}") from None
    return Decoded(value, tuple(warnings))


def _why_not_json(raw: bytes, error: orjson.JSONDecodeError) -> str:
    """What Go's parser says of `raw`, which orjson refused. Cold path: Python's parser finds the place."""
    try:
        text = raw.decode()
    except UnicodeDecodeError:
        return "invalid UTF-8"
    if error.msg.startswith("depth limit"):
        return TOO_DEEP
    try:
        json.loads(text)
    except json.JSONDecodeError as found:
        if found.pos >= len(text.rstrip()) or found.msg.startswith("Unterminated string"):
            return JSON_ENDS
        where = next((go for python, go in GO_TEXTS if found.msg.startswith(python)), "in JSON")
        is_comma = found.msg.startswith("Illegal trailing comma")  # Go names the bracket that follows it
        character = text[found.pos + 1 :].lstrip()[0] if is_comma else text[found.pos]
        return f"invalid character '{character}' {where}"
    except ValueError, RecursionError:
        return RANGE
    return error.msg.partition(":")[0]  # read by Python, refused by orjson: NaN, lone surrogates, 1e999


def _duplicates(raw: bytes) -> list[str]:
    """A line for each field that stands twice in one object, in the order of the text."""
    doubled: dict[int, list[str]] = {}

    def build(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
        built = dict(pairs)
        if len(built) != len(pairs):
            seen: set[str] = set()
            doubled[id(built)] = [key for key, _ in pairs if key in seen or seen.add(key)]  # type: ignore[func-returns-value]
        return built

    value = json.loads(raw, object_pairs_hook=build)
    return [DUPLICATE.format(path=path) for path in _paths(value, "", doubled)] if doubled else []


def _paths(value: Any, path: str, doubled: dict[int, list[str]]) -> list[str]:
    """Paths of the doubled keys below `value`; its depth was looked at before."""
    if isinstance(value, dict):
        prefix = f"{path}." if path else ""
        found = [prefix + key for key in doubled.get(id(value), ())]
        for key, child in value.items():
            found += _paths(child, prefix + key, doubled)
        return found
    if isinstance(value, list):
        return [line for index, child in enumerate(value) for line in _paths(child, f"{path}[{index}]", doubled)]
    return []
