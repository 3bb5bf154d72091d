"""Functions on lists, and on lists as sets."""

from collections.abc import Callable
from functools import cmp_to_key
from itertools import pairwise
from typing import Any

from core.lib.apimachinery.cel.errors import NO_OVERLOAD, EvaluationError
from core.lib.apimachinery.cel.functions import FUNCTIONS, declare
from core.lib.apimachinery.cel.library.operators import ORDERED, contains
from core.lib.apimachinery.cel.values import NONE, Duration, Optional, Uint, compare, equal
from core.lib.apimachinery.steps import spend

ZEROS = {"int": 0, "uint": Uint(0), "double": 0.0, "duration": Duration(0)}


def _compare(one: Any, other: Any) -> int:
    spend(6 + (len(one) // 1000 if isinstance(one, str | bytes) else 0))
    return compare(one, other)


def _traversal_cost(value: Any, *_: Any) -> int:
    spend(2)
    if isinstance(value, list):
        return sum(map(_traversal_cost, value))
    if isinstance(value, dict):
        return sum(_traversal_cost(key) + _traversal_cost(item) for key, item in value.items())
    return len(value) // 10 if isinstance(value, str | bytes) else 1


def _extreme(choose: Callable[..., Any]) -> Callable[[list[Any]], Any]:
    def find(items: list[Any]) -> Any:
        if not items:
            raise EvaluationError(f"{choose.__name__} called on empty list")
        return choose(items, key=cmp_to_key(_compare))

    return find


def _sum(items: list[Any]) -> Any:
    total = items[0] if items else 0
    if type(total) not in map(type, ZEROS.values()) or any(type(item) is not type(total) for item in items):
        raise EvaluationError(NO_OVERLOAD)
    add = next(overload.function for overload in FUNCTIONS["_+_"] if overload.accepts((total, total)))
    for item in items[1:]:
        total = add(total, item)
    return total


def _positions(items: list[Any], value: Any) -> list[int]:
    spend(2 * len(items))
    return [index for index, item in enumerate(items) if equal(item, value)] or [-1]


def _includes(items: list[Any], others: list[Any]) -> bool:
    spend(2 * len(others))
    return all(contains(items, other) for other in others)


def _intersects(items: list[Any], others: list[Any]) -> bool:
    spend(2 * len(others))
    return any(contains(items, other) for other in others)


def _for_ordered(signature: str) -> str:
    return ";".join(signature.replace("$T", name) for name in ORDERED)


def _is_sorted(items: list[Any]) -> bool:
    return all(_compare(one, other) <= 0 for one, other in pairwise(items))


declare(".isSorted", _for_ordered("list($T) -> bool"), _is_sorted, _traversal_cost)
declare(".min", _for_ordered("list($T) -> $T"), _extreme(min), _traversal_cost)
declare(".max", _for_ordered("list($T) -> $T"), _extreme(max), _traversal_cost)
declare(".sum", ";".join(f"list({name}) -> {name}" for name in ZEROS), _sum, _traversal_cost, steps=20)
declare(".indexOf", "list($T), $T -> int", lambda items, value: _positions(items, value)[0], _traversal_cost)
declare(".lastIndexOf", "list($T), $T -> int", lambda items, value: _positions(items, value)[-1], _traversal_cost)
declare(".first", "list($T) -> optional($T)", lambda items: Optional(items[0]) if items else NONE)
declare(".last", "list($T) -> optional($T)", lambda items: Optional(items[-1]) if items else NONE)
declare("sets.contains", "list($T), list($T) -> bool", _includes, lambda a, b: 1 + len(a) * len(b))
declare("sets.intersects", "list($T), list($T) -> bool", _intersects, lambda a, b: 1 + len(a) * len(b))
declare(
    "sets.equivalent",
    "list($T), list($T) -> bool",
    lambda a, b: _includes(a, b) and _includes(b, a),
    lambda a, b: 1 + 2 * len(a) * len(b),
)
