"""Conversions between types."""

import math
import re
from decimal import Decimal
from typing import Any

from core.lib.apimachinery.cel.errors import EvaluationError
from core.lib.apimachinery.cel.functions import declare, reads_first
from core.lib.apimachinery.cel.library.times import NOT_CONVERTIBLE, format_timestamp
from core.lib.apimachinery.cel.types import Type
from core.lib.apimachinery.cel.values import (
    INT_MAX,
    INT_MIN,
    UINT_MAX,
    Duration,
    Timestamp,
    Uint,
    allocate,
    checked_int,
    checked_uint,
    type_name,
)
from core.lib.kube.go.duration import SECOND
from core.lib.kube.go.strconv import BOOLEANS

_INTEGER = re.compile(r"[-+]?[0-9]{1,100}")
_DOUBLE = re.compile(r"[-+]?(?:(?:[0-9]++\.?[0-9]*+|\.[0-9]++)(?:e[-+]?[0-9]++)?|inf|infinity|nan)", re.I | re.ASCII)


def to_string(value: Any) -> str:
    """Format a scalar as `string()` does."""
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, float):
        return format_double(value)
    if isinstance(value, Duration):
        return f"{Decimal(repr(value.nanoseconds / SECOND)).normalize():f}s"
    if isinstance(value, Timestamp):
        return format_timestamp(value)
    if isinstance(value, bytes):
        allocate(len(value))
        try:
            return value.decode()
        except UnicodeDecodeError:
            raise EvaluationError("invalid UTF-8 in bytes, cannot convert to string") from None
    return str(value)


def format_double(value: float) -> str:
    """Format as Go's `%g` does."""
    if not math.isfinite(value):
        return "NaN" if math.isnan(value) else "+Inf" if value > 0 else "-Inf"
    number = Decimal(repr(value)).normalize()
    exponent = number.adjusted()
    return f"{number:f}" if -4 <= exponent < 6 else f"{number.scaleb(-exponent):f}e{exponent:+03}"


def _parse_int(text: str) -> int:
    if not _INTEGER.fullmatch(text) or not INT_MIN <= int(text) <= INT_MAX:
        raise EvaluationError(NOT_CONVERTIBLE.format("int"))
    return int(text)


def _parse_uint(text: str) -> Uint:
    if not _INTEGER.fullmatch(text) or not text.isdigit() or int(text) > UINT_MAX:
        raise EvaluationError(NOT_CONVERTIBLE.format("uint"))
    return Uint(text)


def _parse_double(text: str) -> float:
    allocate(len(text))
    if not _DOUBLE.fullmatch(text):
        raise EvaluationError(NOT_CONVERTIBLE.format("double"))
    return float(text)


def _parse_bool(text: str) -> bool:
    if text not in BOOLEANS:
        raise EvaluationError(NOT_CONVERTIBLE.format("bool"))
    return BOOLEANS[text]


def _truncate(value: float) -> int:
    return int(value) if math.isfinite(value) else UINT_MAX + 1


def _encode(text: str) -> bytes:
    allocate(4 * len(text))
    return text.encode()


declare("int", "int -> int; uint -> int; double -> int", lambda value: checked_int(_truncate(value)))
declare("int", "string -> int", _parse_int, steps=4)
declare("int", "timestamp -> int", lambda value: value.nanoseconds // SECOND)
declare("int", "duration -> int", lambda value: value.nanoseconds)
declare("uint", "uint -> uint; int -> uint; double -> uint", lambda value: checked_uint(_truncate(value)))
declare("uint", "string -> uint", _parse_uint, steps=4)
declare("double", "double -> double; int -> double; uint -> double", float)
declare("double", "string -> double", _parse_double, steps=4)
declare("bool", "bool -> bool", bool)
declare("bool", "string -> bool", _parse_bool)
declare("bytes", "bytes -> bytes", bytes)
declare("bytes", "string -> bytes", _encode, reads_first)
declare("string", "bytes -> string", to_string, reads_first)
for _name in ("string", "bool", "int", "uint", "double", "duration", "timestamp"):
    declare("string", f"{_name} -> string", to_string, steps=8)
declare("dyn", "$T -> dyn", lambda value: value)
declare("type", "$T -> type($T)", lambda value: Type(type_name(value)), steps=4)
