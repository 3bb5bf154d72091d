"""Functions on strings, including regular expressions and `format`."""

import re
from itertools import islice
from string import ascii_lowercase, ascii_uppercase
from typing import Any

from core.lib.apimachinery import re2
from core.lib.apimachinery.cel.errors import EvaluationError
from core.lib.apimachinery.cel.functions import copies_first, declare, reads_first, regex_cost, tenth
from core.lib.apimachinery.cel.library.conversions import to_string
from core.lib.apimachinery.cel.tokens import ESCAPES
from core.lib.apimachinery.cel.types import Type
from core.lib.apimachinery.cel.values import Duration, Timestamp, allocate, sorted_keys, type_name
from core.lib.apimachinery.steps import spend

LOWER, UPPER = str.maketrans(ascii_uppercase, ascii_lowercase), str.maketrans(ascii_lowercase, ascii_uppercase)
QUOTED = str.maketrans({value: f"\\{name}" for name, value in ESCAPES.items()} | {"\\": "\\\\", '"': '\\"'})
SUPERSCRIPTS = str.maketrans("0123456789-", "⁰¹²³⁴⁵⁶⁷⁸⁹⁻", "+")
CLAUSES = {
    "d": "decimal clause",
    "f": "fixed-point clause",
    "e": "scientific clause",
    "b": "binary clause",
    "o": "octal clause",
    "x": "hex clause",
}

_CLAUSE = re.compile(r"%(?:\.([0-9]{1,3}))?(.?)", re.DOTALL)


def _scanned(text: str) -> str:
    """Count the steps for reading or copying a string."""
    allocate(len(text))
    return text


def _translate(text: str, table: dict[int, Any]) -> str:
    spend(len(text) // 4)
    return text.translate(table)


def _offset(text: str, index: int) -> int:
    if not 0 <= index <= len(text):
        raise EvaluationError(f"index out of range: {index}")
    return index


def _substring(text: str, start: int, end: int | None = None) -> str:
    end = len(text) if end is None else end
    if _offset(text, start) > _offset(text, end):
        raise EvaluationError(f"invalid substring range. start: {start}, end: {end}")
    return _scanned(text)[start:end]


def _index_of(text: str, part: str, start: int = 0) -> int:
    return _scanned(text).find(part, _offset(text, start) if start < 0 else start)


def _last_index_of(text: str, part: str, start: int | None = None) -> int:
    spend(len(text) * (len(part) + 16) // 256)  # a search from the right can take quadratic time
    if start is None:
        return text.rfind(part)
    return -1 if start >= len(text) and part else text.rfind(part, 0, _offset(text, start) + len(part))


def _replace(text: str, old: str, new: str, limit: int = -1) -> str:
    count = _scanned(text).count(old)
    allocate((count if limit < 0 else min(count, limit)) * (len(new) + 1))
    return text.replace(old, new, limit)


def _split(text: str, separator: str, limit: int = -1) -> list[str]:
    spend(_scanned(text).count(separator))
    if limit == 0:
        return []
    if separator:
        return text.split(separator, max(limit - 1, -1))
    return [*text[: limit - 1], text[limit - 1 :]] if 0 < limit < len(text) else list(text)


def _joined_length(items: list[Any], separator: str = "") -> int:
    spend(len(items))
    for item in items:
        if not isinstance(item, str):
            raise EvaluationError(f"join: invalid input: {type_name(item)}")
    return sum(map(len, items)) + len(separator) * max(len(items) - 1, 0)


def _join(items: list[str], separator: str = "") -> str:
    allocate(_joined_length(items, separator))
    return separator.join(items)


def _quote(text: str) -> str:
    return f'"{_translate(text, QUOTED)}"'


def _pattern(source: str, prefix: str = "") -> re2.Pattern:
    try:
        return re2.compile(source)
    except re2.PatternError as error:
        raise EvaluationError(f"{prefix}{error}") from None


def _find_all(text: str, pattern: str, limit: int = -1) -> list[str]:
    return list(islice(_pattern(pattern, "Illegal regex: ").find_all(text), None if limit < 0 else limit))


def _regex_cost(text: str, pattern: str, _: int = 0) -> int:
    return regex_cost(len(text), len(pattern))


def _format(template: str, arguments: list[Any]) -> str:
    used = 0

    def substitute(found: re.Match[str]) -> str:
        nonlocal used
        spend(10)
        if found[0] == "%%":
            return "%"
        if used >= len(arguments):
            raise EvaluationError(f"index {used} out of range")
        used += 1
        return _scanned(_clause(found[2], int(found[1] or 6), arguments[used - 1]))

    return _CLAUSE.sub(substitute, _scanned(template))


def _clause(verb: str, precision: int, value: Any) -> str:
    if verb == "s":
        return _display(value, is_nested=False)
    if verb not in CLAUSES and verb != "X":
        raise EvaluationError(f'could not parse formatting clause: unrecognized formatting clause "{verb}"')
    if verb == "f" and isinstance(value, float):
        return f"{value:,.{precision}f}"
    if verb == "e" and isinstance(value, float):
        mantissa, _, exponent = f"{value:.6e}".partition("e")
        return f"{mantissa}×10{exponent.translate(SUPERSCRIPTS)}" if exponent else mantissa
    if verb in "xX" and isinstance(value, str | bytes):
        digits = (value.encode() if isinstance(value, str) else value).hex()
        return digits.upper() if verb == "X" else digits
    if verb not in "fe" and isinstance(value, int) and (verb == "b" or not isinstance(value, bool)):
        return format(int(value), verb)
    allowed = "doubles" if verb in "fe" else "integers"
    clause = CLAUSES[verb.lower()]
    raise EvaluationError(
        f"error during formatting: {clause} can only be used on {allowed}, was given {type_name(value)}"
    )


def _display(value: Any, *, is_nested: bool = True) -> str:
    spend(8)
    if isinstance(value, list):
        return _scanned(f"[{', '.join(map(_display, value))}]")
    if isinstance(value, dict):
        return _scanned("{" + ", ".join(f"{_display(key)}:{_display(value[key])}" for key in sorted_keys(value)) + "}")
    if value is None or isinstance(value, Type):
        return "null" if value is None else value.name
    if not isinstance(value, str | bytes | int | float | Duration | Timestamp):
        raise EvaluationError(f"error during formatting: no formatting function for {type_name(value)}")
    text = to_string(value)
    if not is_nested or isinstance(value, int):
        return text
    if isinstance(value, float):
        return f"{value:.6f}"
    shape = {bytes: "b{}", Duration: "duration({})", Timestamp: "timestamp({})"}.get(type(value), "{}")
    return shape.format(_quote(text))


declare(
    ".contains", "string, string -> bool", lambda a, b: b in _scanned(a), lambda a, b: tenth(len(a)) * tenth(len(b))
)
declare(".startsWith", "string, string -> bool", lambda text, part: text.startswith(_scanned(part)), reads_first)
declare(".endsWith", "string, string -> bool", lambda text, part: text.endswith(_scanned(part)), reads_first)
declare(".charAt", "string, int -> string", lambda text, index: text[_offset(text, index) : index + 1])
declare(".indexOf", "string, string -> int; string, string, int -> int", _index_of, reads_first)
declare(".lastIndexOf", "string, string -> int; string, string, int -> int", _last_index_of, reads_first)
declare(".lowerAscii", "string -> string", lambda text: _translate(text, LOWER), reads_first)
declare(".upperAscii", "string -> string", lambda text: _translate(text, UPPER), reads_first)
declare(".trim", "string -> string", lambda text: _scanned(text).strip(), reads_first)
declare(".substring", "string, int -> string; string, int, int -> string", _substring, reads_first)
declare(".replace", "string, string, string -> string; string, string, string, int -> string", _replace, copies_first)
declare(".split", "string, string -> list(string); string, string, int -> list(string)", _split, copies_first)
declare(
    ".join",
    "list(string) -> string; list(string), string -> string",
    _join,
    lambda *arguments: tenth(2 * _joined_length(*arguments)),
)
declare(".format", "string, list(dyn) -> string", _format, reads_first)
declare("strings.quote", "string -> string", _quote, reads_first)
declare(
    "jsonpatch.escapeKey", "string -> string", lambda key: _replace(_replace(key, "~", "~0"), "/", "~1"), reads_first
)
for _name in ("matches", ".matches"):
    declare(_name, "string, string -> bool", lambda text, pattern: _pattern(pattern).matches(text), _regex_cost, 10)
declare(".find", "string, string -> string", lambda text, pattern: "".join(_find_all(text, pattern, 1)), _regex_cost)
declare(".findAll", "string, string -> list(string); string, string, int -> list(string)", _find_all, _regex_cost)
