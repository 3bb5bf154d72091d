"""Kubernetes' library for resource quantities."""

from collections.abc import Callable
from dataclasses import dataclass, field
from fractions import Fraction
from typing import Any

from core.lib.apimachinery.cel.errors import EvaluationError
from core.lib.apimachinery.cel.functions import declare, reads_first
from core.lib.apimachinery.cel.values import INT_MAX, INT_MIN, Opaque
from core.lib.apimachinery.steps import spend
from core.lib.kube import quantities

QUANTITY = "kubernetes.Quantity"


@dataclass(frozen=True, order=True)
class Quantity(Opaque):
    """The value of `quantity()`. One that is written in fractional units, such as `1000m`, is not an integer."""

    type_name = QUANTITY
    value: Fraction
    is_scaled: bool = field(default=False, compare=False)


def succeeds(parse: Callable[..., Any]) -> Callable[..., bool]:
    """Return a function such as `isQuantity`, which reports whether `parse` accepts its arguments."""

    def test(*arguments: Any) -> bool:
        try:
            parse(*arguments)
        except EvaluationError:
            return False
        return True

    return test


def declare_ordering(name: str) -> None:
    """Declare the methods that compare two values of a type."""
    declare(".isGreaterThan", f"{name}, {name} -> bool", lambda a, b: a > b, steps=10)
    declare(".isLessThan", f"{name}, {name} -> bool", lambda a, b: a < b, steps=10)
    declare(".compareTo", f"{name}, {name} -> int", lambda a, b: (a > b) - (a < b), steps=20)


def _parse(text: str) -> Quantity:
    spend(40 + len(text))
    try:
        return Quantity(Fraction(quantities.parse(text)), text.endswith(("m", "u", "n")))
    except quantities.BadQuantity as error:
        raise EvaluationError(str(error)) from None


def _as_integer(quantity: Quantity) -> int:
    if quantity.is_scaled or quantity.value.denominator != 1 or not INT_MIN <= quantity.value <= INT_MAX:
        raise EvaluationError("cannot convert value to integer")
    return int(quantity.value)


def _number(operand: Quantity | int) -> Fraction | int:
    return operand.value if isinstance(operand, Quantity) else operand


_ARITHMETIC = f"{QUANTITY}, {QUANTITY} -> {QUANTITY}; {QUANTITY}, int -> {QUANTITY}"

declare("quantity", f"string -> {QUANTITY}", _parse, reads_first)
declare("isQuantity", "string -> bool", succeeds(_parse), reads_first)
declare("sign", f"{QUANTITY} -> int", lambda quantity: (quantity.value > 0) - (quantity.value < 0), steps=10)
declare(".asInteger", f"{QUANTITY} -> int", _as_integer, steps=10)
declare(".isInteger", f"{QUANTITY} -> bool", succeeds(_as_integer), steps=10)
declare(".asApproximateFloat", f"{QUANTITY} -> double", lambda quantity: float(quantity.value))
declare(".add", _ARITHMETIC, lambda a, b: Quantity(a.value + _number(b)), steps=10)
declare(".sub", _ARITHMETIC, lambda a, b: Quantity(a.value - _number(b)), steps=10)
declare_ordering(QUANTITY)
