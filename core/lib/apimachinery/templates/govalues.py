"""Formats, parses and compares JSON values as Go does."""

import json
import operator
import re
from collections.abc import Callable
from typing import Any

from core.lib.apimachinery.gojson import ESCAPES
from core.lib.apimachinery.templates.budget import TemplateError

ESCAPE = re.compile(r"\\(x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|.?)", re.DOTALL)
ESCAPED = dict(zip("abfnrtv\\'\"", "\a\b\f\n\r\t\v\\'\"", strict=True))
COMPARISONS: dict[str, Callable[[Any, Any], bool]] = {
    "==": operator.eq,
    "!=": operator.ne,
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
}
TYPES = {dict: "map[string]interface {}", list: "[]interface {}", str: "string", int: "int64", float: "float64"}


def go_text(value: Any) -> str:
    """Format a value as `%v` does: `map[app:web]`, `[80 443]`."""
    match value:
        case None:
            return "<nil>"
        case bool():
            return str(value).lower()
        case dict():
            return f"map[{' '.join(f'{key}:{go_text(value[key])}' for key in sorted(value))}]"
        case list():
            return f"[{' '.join(map(go_text, value))}]"
    return str(value)


def go_json(value: Any, indent: int | None = None) -> str:
    """Encode a value as `json.Marshal` does: sorted keys, and HTML characters escaped."""
    text = json.dumps(
        value, indent=indent, sort_keys=True, ensure_ascii=False, separators=(",", ": " if indent else ":")
    )
    for character, escape in ESCAPES:
        text = text.replace(character.decode(), escape.decode())
    return text


def go_type(value: Any) -> str:
    """Return the Go type of a decoded JSON value, for error messages."""
    return TYPES.get(type(value), type(value).__name__)


def quote(text: str) -> str:
    """Format a string as `%q` does."""
    return json.dumps(text, ensure_ascii=False)


def unquote(literal: str) -> str:
    """Return the value of a quoted string. Raises TemplateError."""

    def character(found: re.Match[str]) -> str:
        if len(found[1]) > 1 and not 0xD800 <= (code := int(found[1][1:], 16)) <= 0xDFFF:
            return chr(code)
        if found[1] not in ESCAPED:
            raise TemplateError(f"unquote string {literal} error invalid syntax")
        return ESCAPED[found[1]]

    return literal[1:-1] if literal[0] == "`" else ESCAPE.sub(character, literal[1:-1])


def compare(sign: str, left: Any, right: Any) -> bool:
    """Compare two scalars of the same type. Raises TemplateError."""
    allowed = (str, int, float, bool) if sign in ("==", "!=") else (str, int, float)
    if type(left) not in allowed or type(right) not in allowed:
        raise TemplateError("invalid type for comparison")
    if type(left) is not type(right):
        raise TemplateError("incompatible types for comparison")
    return COMPARISONS[sign](left, right)
