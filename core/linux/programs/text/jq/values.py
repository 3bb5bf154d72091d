"""JSON values as jq treats them: their order, their operators and their text."""

import json
import math
from collections.abc import Callable, Iterator
from functools import cmp_to_key
from typing import Any

from core.linux.kernel.limits import STRING_MAX

Path = tuple[Any, ...]
TYPES = {
    type(None): "null",
    bool: "boolean",
    int: "number",
    float: "number",
    str: "string",
    list: "array",
    dict: "object",
}
RANKS = {name: rank for rank, name in enumerate(("null", "boolean", "number", "string", "array", "object"))}
VERBS = {"+": "added", "-": "subtracted", "*": "multiplied", "/": "divided", "%": "divided"}
STEPS_MAX = 400_000
ITEMS_PER_STEP = 32  # that are copied or scanned in about the time of one step


class FilterError(Exception):
    """An error that `try` can catch."""

    def __init__(self, value: Any) -> None:
        self.value = value


class Unsupported(Exception):
    """The real jq may have this feature."""


class TooMuchWork(Exception):
    """The filter reached a limit of the simulator."""


def type_of(value: Any) -> str:
    """Return jq's name for the type of a value."""
    return TYPES[type(value)]


def is_true(value: Any) -> bool:
    """Only null and false are false."""
    return value is not None and value is not False


def number(value: float) -> float:
    """Return a number as a double holds it, and as an int if it is whole."""
    value = max(-1.7976931348623157e308, min(float(value), 1.7976931348623157e308))
    return int(value) if value.is_integer() and abs(value) < 1e17 else value


class Values:
    """The operations whose cost depends on the size of a value. They share one budget of steps."""

    def __init__(self) -> None:
        self.steps = 0

    def step(self, items: int = 0) -> None:
        """Count one step that handles `items` characters or elements. Raises TooMuchWork."""
        self.steps += 1 + items // ITEMS_PER_STEP
        if self.steps > STEPS_MAX or items > STRING_MAX:
            raise TooMuchWork

    def compare(self, left: Any, right: Any) -> int:
        """Return a negative number, zero or a positive number."""
        self.step(len(left) // ITEMS_PER_STEP if isinstance(left, str) else 0)
        if difference := RANKS[type_of(left)] - RANKS[type_of(right)]:
            return difference
        if isinstance(left, dict):
            self.step(len(left) + len(right))
            keys = sorted(left)
            return self.compare(keys, sorted(right)) or self.compare([left[k] for k in keys], [right[k] for k in keys])
        if isinstance(left, list):
            return next(filter(None, map(self.compare, left, right, strict=False)), len(left) - len(right))
        return 0 if left is None else int(left > right) - int(left < right)

    @property
    def sort_key(self) -> Callable[[Any], Any]:
        """The key that sorts values in jq's order."""
        return cmp_to_key(self.compare)

    def dump(self, value: Any, indent: str = "", *, sort: bool = False) -> str:
        """Return a value as JSON, on one line if `indent` is empty."""

        def pieces(value: Any, margin: str) -> Iterator[str]:
            self.step(len(margin) + (len(value) if isinstance(value, str) else 0))
            if not isinstance(value, list | dict) or not value:
                yield json.dumps(value, ensure_ascii=False)
                return
            inner, is_object = margin + indent, isinstance(value, dict)
            keys = (sorted(value) if sort else value) if is_object else range(len(value))
            for position, key in enumerate(keys):
                yield ("," if position else "[{"[is_object]) + inner
                if is_object:
                    yield from pieces(key, "")
                    yield ": " if indent else ":"
                yield from pieces(value[key], inner)
            yield margin + "]}"[is_object]

        return "".join(pieces(value, "\n" if indent else ""))

    def text(self, value: Any) -> str:
        """Return a string as it is, and anything else as JSON."""
        return value if isinstance(value, str) else self.dump(value)

    def describe(self, value: Any) -> str:
        """Return a value as an error message names it."""
        text = self.dump(value)
        return f"{type_of(value)} ({text if len(text) < 15 else f'{text[:11]}...'})"

    def entries(self, value: Any) -> list[tuple[Any, Any]]:
        """Return the keys and values of an array or object. Raises FilterError."""
        if not isinstance(value, list | dict):
            raise FilterError(f"Cannot iterate over {self.describe(value)}")
        self.step(len(value) * 4)
        return list(value.items() if isinstance(value, dict) else enumerate(value))

    def index(self, value: Any, key: Any) -> Any:
        """Return `value[key]`. Raises FilterError."""
        match type_of(value), type_of(key):
            case "null", "string" | "number":
                return None
            case "object", "string":
                return value.get(key)
            case "array", "number":
                return value[math.floor(key)] if -len(value) <= key < len(value) else None
        named = f"string {json.dumps(key[:80])}" if isinstance(key, str) else type_of(key)
        raise FilterError(f"Cannot index {type_of(value)} with {named}")

    def get_path(self, value: Any, path: Path) -> Any:
        """Return the value at a path, or null."""
        self.step(len(path) * ITEMS_PER_STEP)
        for key in path:
            value = self.index(value, key)
        return value

    def set_path(self, value: Any, path: Path, new: Any) -> Any:
        """Return a copy with `new` at a path."""
        if not path:
            return new
        key = path[0]
        inner = self.set_path(self.index(value, key), path[1:], new)
        self.step(len(value or ()) + (0 if isinstance(key, str) else abs(int(key))))
        if isinstance(key, str):
            return {**(value or {}), key: inner}
        copy = [*(value or ()), *[None] * (int(key) + 1 - len(value or ()))]
        if key < -len(copy):
            raise FilterError("Out of bounds negative array index")
        copy[int(key)] = inner
        return copy

    def delete_paths(self, value: Any, paths: list[Path]) -> Any:
        """Return a copy without the values at these paths."""
        if () in paths:
            return None
        if value is None or not paths:
            return value
        inner: dict[Any, list[Path]] = {}
        for key, *rest in paths:
            self.step()
            self.index(value, key)
            inner.setdefault(key if isinstance(key, str) or key >= 0 else key + len(value), []).append(tuple(rest))
        kept = {k: self.delete_paths(v, inner.get(k, [])) for k, v in self.entries(value) if () not in inner.get(k, [])}
        return kept if isinstance(value, dict) else list(kept.values())

    def calculate(self, operator: str, left: Any, right: Any) -> Any:
        """Apply an arithmetic operator. Raises FilterError."""
        self.step(sum(len(each) for each in (left, right) if isinstance(each, str | list | dict)))
        match operator, type_of(left), type_of(right):
            case ("+", "null", _) | ("+", _, "null"):
                return right if left is None else left
            case "/" | "%", "number", "number" if not (right if operator == "/" else int(right)):
                pair = f"{self.describe(left)} and {self.describe(right)}"
                raise FilterError(f"{pair} cannot be divided because the divisor is zero")
            case "%", "number", "number":
                return number(math.fmod(int(left), int(right)))
            case "/", "number", "number":
                return number(left / right)
            case _, "number", "number":
                return number(float(left) * right if operator == "*" else left + (right if operator == "+" else -right))
            case ("+", "string", "string") | ("+", "array", "array"):
                return left + right
            case "+", "object", "object":
                return left | right
            case "-", "array", "array":
                return [each for each in left if all(self.compare(each, other) for other in right)]
            case "*", "object", "object":
                both = (k for k, v in right.items() if isinstance(v, dict) and isinstance(left.get(k), dict))
                return left | right | {key: self.calculate("*", left[key], right[key]) for key in both}
            case "*", "string", "number":
                self.step(len(left) * max(int(right), 0))
                return left * min(max(int(right), 1), STRING_MAX) if right > 0 else None
            case "/", "string", "string":
                return left.split(right) if left and right else list(left)
        raise FilterError(f"{self.describe(left)} and {self.describe(right)} cannot be {VERBS[operator]}")
