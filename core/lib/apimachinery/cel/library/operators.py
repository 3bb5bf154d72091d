"""Arithmetic, comparison, indexing, and optional values."""

import math
import operator
from collections.abc import Callable
from typing import Any

from core.lib.apimachinery.cel.errors import EvaluationError
from core.lib.apimachinery.cel.functions import declare, tenth
from core.lib.apimachinery.cel.values import (
    NONE,
    NUMBERS,
    Lazy,
    Optional,
    UnorderedList,
    allocate,
    checked_int,
    checked_uint,
    compare,
    equal,
    size,
    type_name,
)
from core.lib.apimachinery.steps import spend

ORDERED = ("bool", "int", "uint", "double", "string", "bytes", "duration", "timestamp")
NUMERIC = ("int", "uint", "double")
KEY_SHOWN_MAX = 1000


def has_key(container: Any, key: Any) -> bool:
    """Return whether `container[key]` exists."""
    if isinstance(container, Optional):
        return container.is_present and has_key(container.value, key)
    if isinstance(container, dict | Lazy):
        return isinstance(key, str | int | float) and key in container
    return isinstance(container, list) and 0 <= _index(key) < len(container)


def select(container: Any, key: Any) -> Any:
    """Return a field, an entry or an item. In an optional container, a missing one is not an error."""
    if isinstance(container, Optional):
        return Optional(select(container.value, key)) if has_key(container, key) else NONE
    if has_key(container, key):
        return container[_index(key) if isinstance(container, list) else key]
    if isinstance(container, list):
        raise EvaluationError(f"index out of bounds: {key}")
    if not isinstance(key, str | int | float):
        raise EvaluationError(f"invalid qualifier type: {type_name(key)}")
    raise EvaluationError(f"no such key: {key[:KEY_SHOWN_MAX] if isinstance(key, str) else str(key).lower()}")


def _index(key: Any) -> int:
    if type(key) not in NUMBERS or key % 1 != 0:
        raise EvaluationError(f"unsupported index type '{type_name(key)}' in list")
    return int(key)


def contains(items: list[Any], value: Any) -> bool:
    """Return whether a list has an item that equals `value`."""
    spend(2 * len(items))
    return any(equal(value, item) for item in items)


def _divide(one: int, other: int) -> int:
    if other == 0:
        raise EvaluationError("division by zero")
    return abs(one) // abs(other) * (1 if (one < 0) == (other < 0) else -1)


def _remainder(one: int, other: int) -> int:
    if other == 0:
        raise EvaluationError("modulus by zero")
    return one - other * checked_int(_divide(one, other)) if one < 0 or other < 0 else one % other


def _divide_doubles(one: float, other: float) -> float:
    return one / other if other else one * math.copysign(math.inf, other)


def _concatenate(one: Any, other: Any) -> Any:
    allocate(len(one) + len(other))
    return one + other


def _add_lists(one: list[Any], other: list[Any]) -> list[Any]:
    """A set gains the new items. In a list of type map, an item replaces the one with the same keys."""
    spend((len(one) + len(other)) // 4)
    if isinstance(one, UnorderedList):
        return UnorderedList({one.identity(item): item for item in (*one, *other)}.values(), one.keys)
    return one + other


def _smaller(one: Any, other: Any) -> int:
    return tenth(min(size(one), size(other)))


def _declare_arithmetic(sign: str, function: Callable[[int, int], int]) -> None:
    declare(sign, "int, int -> int", lambda one, other: checked_int(function(one, other)))
    declare(sign, "uint, uint -> uint", lambda one, other: checked_uint(function(one, other)))


def _declare_comparison(sign: str, function: Callable[[Any, Any], bool]) -> None:
    declare(sign, "int, int -> bool", function)
    pairs = [f"{each}, {each} -> bool" for each in ORDERED if each != "int"]
    pairs += [f"{one}, {other} -> bool" for one in NUMERIC for other in NUMERIC if one != other]
    declare(sign, ";".join(pairs), lambda one, other: function(compare(one, other), 0), _smaller, steps=6)


def _value(optional: Optional) -> Any:
    if not optional.is_present:
        raise EvaluationError("optional.none() dereference")
    return optional.value


def _unwrap(items: list[Any]) -> list[Any]:
    spend(len(items))
    return [item.value for item in items if isinstance(item, Optional) and item.is_present]


for _sign, _function in {"_+_": operator.add, "_-_": operator.sub, "_*_": operator.mul}.items():
    _declare_arithmetic(_sign, _function)
    declare(_sign, "double, double -> double", _function)
_declare_arithmetic("_/_", _divide)
_declare_arithmetic("_%_", _remainder)
declare("_/_", "double, double -> double", _divide_doubles)
declare("-_", "int -> int", lambda value: checked_int(-value))
declare("-_", "double -> double", operator.neg)
declare("!_", "bool -> bool", operator.not_)
declare("_+_", "string, string -> string; bytes, bytes -> bytes", _concatenate, lambda a, b: tenth(len(a) + len(b)))
declare("_+_", "list($T), list($T) -> list($T)", _add_lists)

for _sign, _function in {"_<_": operator.lt, "_<=_": operator.le, "_>_": operator.gt, "_>=_": operator.ge}.items():
    _declare_comparison(_sign, _function)
declare("_==_", "$T, $T -> bool", equal, _smaller, steps=4)
declare("_!=_", "$T, $T -> bool", lambda one, other: not equal(one, other), _smaller, steps=4)
declare("@in", "$T, list($T) -> bool", lambda value, items: contains(items, value), lambda _, items: len(items))
declare("@in", "$K, map($K, $T) -> bool", lambda key, entries: has_key(entries, key))

declare("_[_]", "list($T), int -> $T; map($K, $T), $K -> $T", select, steps=4)
declare("_[_]", "optional(list($T)), int -> optional($T); optional(map($K, $T)), $K -> optional($T)", select, steps=8)
declare("_[?_]", "optional(list($T)), int -> optional($T); optional(map($K, $T)), $K -> optional($T)", select, steps=8)
declare(
    "_[?_]",
    "list($T), int -> optional($T); map($K, $T), $K -> optional($T)",
    lambda container, key: select(Optional(container), key),
    steps=8,
)
for _name in ("size", ".size"):
    declare(_name, "string -> int; bytes -> int; list($T) -> int; map($K, $T) -> int", len)

declare("optional.of", "$T -> optional($T)", Optional)
declare("optional.none", "-> optional($T)", lambda: NONE)
declare(
    "optional.ofNonZeroValue",
    "$T -> optional($T)",
    lambda value: Optional(value) if getattr(value, "nanoseconds", value) else NONE,
)
declare("optional.unwrap", "list(optional($T)) -> list($T)", _unwrap)
declare(".unwrapOpt", "list(optional($T)) -> list($T)", _unwrap)
declare(".hasValue", "optional($T) -> bool", lambda optional: optional.is_present)
declare(".value", "optional($T) -> $T", _value)

# The interpreter evaluates these itself, to skip the operand that it does not need.
declare("_?_:_", "bool, $T, $T -> $T", lambda condition, one, other: one if condition else other)
declare(".or", "optional($T), optional($T) -> optional($T)", lambda one, other: one if one.is_present else other)
declare(".orValue", "optional($T), $T -> $T", lambda one, other: one.value if one.is_present else other)
