"""awk's values: None for an unset variable, numbers, strings, strings from the input, and arrays."""

import math
import re
from collections.abc import Sequence
from typing import Any

from core.linux.programs.text.awk.syntax import AwkError

Value = Any
NUMBER = re.compile(r"[ \t\n]*([-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)[ \t\n]*", re.ASCII)
FORMAT = re.compile(r"%([-+ 0#]*)(\*|\d*)(?:\.(\*|\d*))?l?([a-zA-Z%])", re.ASCII)
NOT_A_SCALAR = "attempt to use an array as a scalar"
WIDTH_MAX = 10_000


class Input(str):
    """A string from the input, which compares as a number if it looks like one."""

    __slots__ = ()


def to_number(value: Value) -> float:
    """Return the number that a value starts with."""
    if isinstance(value, float):
        return value
    found = NUMBER.match(to_string(value))
    return float(found[1]) if found else 0.0


def to_integer(value: Value) -> int:
    """Return a value without its fraction."""
    number = to_number(value)
    return int(number) if math.isfinite(number) else 0


def to_string(value: Value) -> str:
    """Return a value as `print` shows it."""
    if isinstance(value, float):
        return str(int(value)) if value.is_integer() and abs(value) < 1e16 else f"{value:.6g}"
    if isinstance(value, dict):
        raise AwkError(NOT_A_SCALAR)
    return str(value or "")


def is_numeric(value: Value) -> bool:
    """Return whether a value compares as a number."""
    return value is None or isinstance(value, float) or (isinstance(value, Input) and bool(NUMBER.fullmatch(value)))


def is_true(value: Value) -> bool:
    """Return whether a value holds as a condition."""
    return bool(to_number(value) if is_numeric(value) else value)


def format_values(values: Sequence[Value]) -> str:
    """Return the result of `sprintf`."""
    rest = iter(values[1:])

    def count(text: str) -> int:
        number = to_integer(next(rest, None)) if text == "*" else int(text[:9] or 0)
        if abs(number) > WIDTH_MAX:
            raise AwkError("a field of printf is too wide")
        return number

    def convert(found: re.Match[str]) -> str:
        flags, width, precision, letter = found.groups()
        if letter == "%":
            return "%"
        start = f"%{flags}{count(width) or ''}" + ("" if precision is None else f".{abs(count(precision))}")
        value = next(rest, None)
        if letter == "c":
            return f"{start}s" % (chr(to_integer(value) & 0xFF) if isinstance(value, float) else to_string(value)[:1])
        for letters, to_type in (("s", to_string), ("diuoxX", to_integer), ("eEfFgG", to_number)):
            if letter in letters:
                return f"{start}{letter}" % to_type(value)
        raise AwkError("Invalid format specifier")

    template = to_string(values[0]) if values else ""
    if template.count("%") > WIDTH_MAX // 10:
        raise AwkError("a format of printf has too many fields")
    return FORMAT.sub(convert, template)


def to_json(value: Value) -> Any:
    """Return a value in a form that JSON can hold."""
    if isinstance(value, dict):
        return {key: to_json(each) for key, each in value.items()}
    if isinstance(value, float) and not math.isfinite(value):
        return [repr(value), "number"]
    return [str(value)] if isinstance(value, Input) else value


def from_json(stored: Any) -> Value:
    """Return the value that `to_json` converted."""
    if isinstance(stored, dict):
        return {key: from_json(each) for key, each in stored.items()}
    if isinstance(stored, list):
        return float(stored[0]) if stored[1:] else Input(stored[0])
    return stored
