"""The registry of functions and operators, which the modules in `library/` fill."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from core.lib.apimachinery.cel.types import DURATION, DYN, OPTIONAL, TIMESTAMP, Type
from core.lib.apimachinery.cel.values import size, type_name

ALIASES = {"duration": DURATION.name, "timestamp": TIMESTAMP.name, "optional": OPTIONAL}

Cost = Callable[..., int]
"""Computes the cost of a call in Kubernetes' units, from its arguments."""


@dataclass(frozen=True, slots=True)
class Overload:
    """One signature of a function. A method's receiver is its first parameter. Without `cost`, a call costs 1."""

    parameters: tuple[Type, ...]
    result: Type
    function: Callable[..., Any]
    cost: Cost | None
    steps: int

    def accepts(self, arguments: Sequence[Any]) -> bool:
        """Return whether the values have the types of the parameters. The items of lists and maps are not checked."""
        return len(arguments) == len(self.parameters) and all(
            parameter == DYN or parameter.is_parameter or parameter.name == type_name(argument)
            for parameter, argument in zip(self.parameters, arguments, strict=True)
        )


FUNCTIONS: dict[str, list[Overload]] = {}
"""The overloads by name. The name of a method starts with a dot."""


def declare(name: str, signatures: str, function: Callable[..., Any], cost: Cost | None = None, steps: int = 0) -> None:
    """Add overloads. `signatures` looks like `list($T), int -> $T; string -> int`. A slow function states its `steps`."""
    FUNCTIONS.setdefault(name, []).extend(overloads(signatures, function, cost, steps))


def overloads(
    signatures: str, function: Callable[..., Any], cost: Cost | None = None, steps: int = 0
) -> list[Overload]:
    """Return an overload for each signature, without declaring it."""
    parts = (signature.partition("->") for signature in signatures.split(";"))
    return [Overload(_types(parameters), _types(result)[0], function, cost, steps) for parameters, _, result in parts]


def _types(text: str) -> tuple[Type, ...]:
    stack: list[list[Type]] = [[]]
    for word in re.findall(r"[$\w.]+|[()]", text):
        if word == "(":
            stack.append([])
        elif word == ")":
            parameters = tuple(stack.pop())
            stack[-1].append(Type(stack[-1].pop().name, parameters))
        else:
            stack[-1].append(Type(ALIASES.get(word, word)))
    return tuple(stack[0])


def tenth(length: int) -> int:
    """Return the cost of reading a string of this length."""
    return -(-length // 10)


def regex_cost(text_length: int, pattern_length: int) -> int:
    """Return the cost of matching a regular expression."""
    return tenth(text_length + 1) * -(-pattern_length // 4)


def reads_first(first: Any, *_: Any) -> int:
    """Return the cost of a function that reads its first argument once."""
    return tenth(size(first))


def copies_first(first: Any, *_: Any) -> int:
    """Return the cost of a function that reads its first argument and builds a result of that size."""
    return tenth(2 * size(first))
