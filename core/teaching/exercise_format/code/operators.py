"""Computing and comparing. Each operator is a row of a table; one that has no row is not known."""

import ast
import math
import operator
from collections.abc import Callable
from typing import Any

from core.lib.language import phrase
from core.teaching.exercise_format.code import sets, values
from core.teaching.exercise_format.code.budget import Budget, Stopped
from core.teaching.exercise_format.code.values import NUMBERS, Set, word

LARGEST = 2**63
TOO_LARGE = phrase("the number is too large")
BY_ZERO = phrase("division by zero")
NOT_TOGETHER = phrase("unsupported operands: {one} {sign} {other}")
NOT_IN = phrase("`in` cannot search {other} for this value")
SAMENESS = phrase("use `is` only with None, True or False; compare other values with `==`")


def number(value: Any) -> Any:
    """A number within its bounds, infinity being none. Raises Stopped."""
    if abs(value) > LARGEST if isinstance(value, int) else not math.isfinite(value):
        raise Stopped(TOO_LARGE)
    return value


def _computed(sign: str, compute: Callable[[Any, Any], Any]) -> Compute:
    def of_numbers(one: Any, other: Any, budget: Budget) -> Any:
        if type(one) not in NUMBERS or type(other) not in NUMBERS:
            raise Stopped(NOT_TOGETHER.format(one=word(one), sign=sign, other=word(other)))
        try:
            return number(compute(one, other))
        except ZeroDivisionError:
            raise Stopped(BY_ZERO) from None
        except OverflowError:
            raise Stopped(TOO_LARGE) from None

    return of_numbers


def add(one: Any, other: Any, budget: Budget) -> Any:
    """As `+`: also texts and lists, one behind the other."""
    if type(one) is type(other) and isinstance(one, str | list | tuple):
        budget.spend_on(one)
        budget.spend_on(other)
        return one + other
    return _ADD(one, other, budget)


def _multiply(one: Any, other: Any, budget: Budget) -> Any:
    """Also a text or a list, so many times."""
    many, times = (one, other) if isinstance(one, str | list | tuple) else (other, one)
    if isinstance(many, str | list | tuple) and type(times) in (int, bool):
        budget.spend_on(many, times)
        return many * times
    return _MULTIPLY(one, other, budget)


def _of_sets(sign: str, operation: sets.Operation, otherwise: Compute | None = None) -> Compute:
    def compute(one: Any, other: Any, budget: Budget) -> Any:
        if isinstance(one, Set) and isinstance(other, Set):
            return operation(one, other, budget)
        if otherwise is None:
            raise Stopped(NOT_TOGETHER.format(one=word(one), sign=sign, other=word(other)))
        return otherwise(one, other, budget)

    return compute


def _is_at_most(one: Any, other: Any, budget: Budget) -> bool:
    """`<=`; of two sets, whether the first is a subset."""
    if isinstance(one, Set) and isinstance(other, Set):
        return not sets.difference(one, other, budget)
    return not values.is_before(other, one, budget)


def _is_in(one: Any, other: Any, budget: Budget) -> bool:
    if isinstance(other, str) and isinstance(one, str):
        budget.spend_on(other)
        return one in other
    if isinstance(other, dict):
        return values.key(one) in other
    if isinstance(other, Set):
        return values.key(one) in other.entries
    if isinstance(other, list | tuple):
        return any(values.is_same(one, each, budget) for each in other)
    raise Stopped(NOT_IN.format(other=word(other)))


def _is(one: Any, other: Any, budget: Budget) -> bool:
    """Which of two equal numbers are one thing is Python's own affair, and another on the next machine."""
    if not any(each is None or isinstance(each, bool) for each in (one, other)):
        raise Stopped(SAMENESS)
    return one is other


_ADD, _MULTIPLY = _computed("+", operator.add), _computed("*", operator.mul)

Compute = Callable[[Any, Any, Budget], Any]
COMPUTE: dict[type[ast.operator], Compute] = {
    ast.Add: add,
    ast.Sub: _of_sets("-", sets.difference, _computed("-", operator.sub)),
    ast.BitOr: _of_sets("|", sets.union),
    ast.BitAnd: _of_sets("&", sets.intersection),
    ast.Mult: _multiply,
    ast.Div: _computed("/", operator.truediv),
    ast.FloorDiv: _computed("//", operator.floordiv),
    ast.Mod: _computed("%", operator.mod),
}
COMPARE: dict[type[ast.cmpop], Callable[[Any, Any, Budget], bool]] = {
    ast.Eq: values.is_same,
    ast.NotEq: lambda one, other, budget: not values.is_same(one, other, budget),
    ast.Lt: values.is_before,
    ast.Gt: lambda one, other, budget: values.is_before(other, one, budget),
    ast.LtE: _is_at_most,
    ast.GtE: lambda one, other, budget: _is_at_most(other, one, budget),
    ast.In: _is_in,
    ast.NotIn: lambda one, other, budget: not _is_in(one, other, budget),
    ast.Is: _is,
    ast.IsNot: lambda one, other, budget: not _is(one, other, budget),
}
