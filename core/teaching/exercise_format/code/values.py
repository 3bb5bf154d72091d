"""What a value is to others: the same, before another, in words, copied.

Python would do all of it by itself, and walk for years through a list that holds another one twice, which holds another one
twice … Here each part that is looked at costs a step, and no value is followed deeper than `DEPTH_MAX`.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from core.lib.language import phrase
from core.teaching.exercise_format.code.budget import Budget, Stopped

DEPTH_MAX = 30
TOO_DEEP = phrase("a value is nested too deeply or contains itself")
UNLIKE = phrase("cannot compare {one} with {other}; only two numbers or two strings have an order")
NO_PART = phrase("an object can contain strings, numbers, lists and dicts, but not {what}")
NO_FIELD = phrase("a field name must be a string, not {what}")
NO_KEY = phrase("a dict key or a set entry must be a string or a number, not {what}")


@dataclass(frozen=True, slots=True, eq=False)
class Set:
    """A set that keeps the order of insertion. Python's order differs between processes, and a verdict must not."""

    entries: dict[Any, None]

    def __iter__(self) -> Iterator[Any]:
        return iter(self.entries)

    def __len__(self) -> int:
        return len(self.entries)


NUMBERS = (int, float, bool)
KEYS = (str, *NUMBERS, type(None))
WORDS: dict[type, str] = {
    str: phrase("a string"),
    int: phrase("a number"),
    float: phrase("a number"),
    bool: phrase("a boolean"),
    list: phrase("a list"),
    tuple: phrase("a tuple"),
    dict: phrase("a dict"),
    Set: phrase("a set"),
    type(None): "None",
}


def word(value: Any) -> str:
    """What kind of thing it is."""
    return WORDS.get(type(value), phrase("a function"))


def is_same(one: Any, other: Any, budget: Budget, depth: int = 0) -> bool:
    """As `==`."""
    _go_down(depth, budget)
    if type(one) is not type(other):
        return type(one) in NUMBERS and type(other) in NUMBERS and bool(one == other)
    if isinstance(one, list | tuple):
        return len(one) == len(other) and all(
            is_same(mine, its, budget, depth + 1) for mine, its in zip(one, other, strict=True)
        )
    if isinstance(one, Set):
        return is_same(one.entries, other.entries, budget, depth)
    if isinstance(one, dict):
        budget.spend_on(one)
        return one.keys() == other.keys() and all(
            is_same(value, other[key], budget, depth + 1) for key, value in one.items()
        )
    if isinstance(one, str):
        budget.spend_on(one)
    return bool(one == other)


def is_before(one: Any, other: Any, budget: Budget) -> bool:
    """As `<`."""
    if isinstance(one, str) and isinstance(other, str):
        budget.spend_on(one)
        return one < other
    if type(one) in NUMBERS and type(other) in NUMBERS:
        budget.spend(1)
        return bool(one < other)
    raise Stopped(UNLIKE.format(one=word(one), other=word(other)))


def in_words(value: Any, budget: Budget, depth: int = 0) -> str:
    """As `str()`; a text within a list stands in quotes."""
    _go_down(depth, budget)
    if isinstance(value, str):
        budget.spend_on(value, 2)
        return repr(value) if depth else value
    if isinstance(value, list | tuple):
        parts = ", ".join(in_words(each, budget, depth + 1) for each in value)
        comma = "," if isinstance(value, tuple) and len(value) == 1 else ""
        return f"[{parts}]" if isinstance(value, list) else f"({parts}{comma})"
    if isinstance(value, Set):
        return f"{{{', '.join(in_words(each, budget, depth + 1) for each in value)}}}" if value else "set()"
    if isinstance(value, dict):
        pairs = (
            f"{in_words(name, budget, depth + 1)}: {in_words(each, budget, depth + 1)}" for name, each in value.items()
        )
        return f"{{{', '.join(pairs)}}}"
    return str(value) if type(value) in KEYS else str(word(value))


def copied(value: Any, budget: Budget, depth: int = 0) -> Any:
    """What leaves the program: plain JSON, of which it holds no part any more."""
    _go_down(depth, budget)
    if isinstance(value, list | tuple):
        return [copied(each, budget, depth + 1) for each in value]
    if isinstance(value, dict):
        return {_field(name): copied(each, budget, depth + 1) for name, each in value.items()}
    if type(value) not in KEYS:
        raise Stopped(NO_PART.format(what=word(value)))
    if isinstance(value, str):
        budget.spend_on(value)
    return value


def _field(name: Any) -> str:
    if not isinstance(name, str):
        raise Stopped(NO_FIELD.format(what=word(name)))
    return name


def key(value: Any) -> Any:
    """`value`, if a dict can have it for a key. Raises Stopped."""
    if type(value) not in KEYS:
        raise Stopped(NO_KEY.format(what=word(value)))
    return value


def _go_down(depth: int, budget: Budget) -> None:
    budget.spend(1)
    if depth > DEPTH_MAX:
        raise Stopped(TOO_DEEP)
