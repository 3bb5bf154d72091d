"""The types of a description's values. A type is a function that returns the converted value, or raises InvalidValue."""

import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from difflib import get_close_matches
from typing import Any

from core.lib.kube import quantities
from core.lib.kube.go.duration import parse_duration

ITEMS_MAX, QUOTED_MAX = 64, 40

Type = Callable[[Any], Any]
Path = tuple[str | int, ...]


class InvalidValue(Exception):
    """`problem` completes a sentence that starts with the key. `path` leads to that key from the value being converted."""

    def __init__(self, problem: str, *path: str | int) -> None:
        super().__init__(problem)
        self.problem = problem
        self.path: Path = path


def text(value: Any) -> str:
    """A string."""
    if not isinstance(value, str):
        raise InvalidValue("must be a string in quotation marks")
    return value


def flag(value: Any) -> bool:
    """true or false."""
    if not isinstance(value, bool):
        raise InvalidValue("must be true or false, without quotation marks")
    return value


def matching(pattern: str, what: str) -> Type:
    """A string that matches a regular expression. `what` describes it."""

    def convert(value: Any) -> str:
        if not re.fullmatch(pattern, text(value), re.ASCII):
            raise InvalidValue(f"must be {what}")
        return str(value)

    return convert


def whole(least: int, most: int) -> Type:
    """A whole number in a range."""

    def convert(value: Any) -> int:
        if type(value) is not int or not least <= value <= most:
            raise InvalidValue(f"must be a whole number from {least} to {most}")
        return value

    return convert


def seconds(most: float, least: float = 0) -> Type:
    """A number of seconds, or a duration such as "20ms". The result is in seconds."""

    def convert(value: Any) -> float:
        with suppress(ValueError):
            value = parse_duration(value) if isinstance(value, str) else value
        if type(value) not in (int, float) or not least <= value <= most:
            raise InvalidValue(f'must be a number of seconds from {least:g} to {most:g}, or a duration such as "20ms"')
        return float(value)

    return convert


def fraction(value: Any) -> float:
    """A share of a whole."""
    if type(value) not in (int, float) or not 0.001 <= value <= 1:
        raise InvalidValue("must be a number from 0.001 to 1")
    return float(value)


def mebibytes(value: Any) -> float:
    """A quantity of memory, such as "40Mi". The result is in MiB."""
    with suppress(quantities.BadQuantity):
        if isinstance(value, str) and 1 << 10 <= (size := quantities.whole(value)) <= 1 << 40:
            return size / (1 << 20)
    raise InvalidValue('must be a quantity from "1Ki" to "1Ti", such as "40Mi"')


def one_of(*words: str) -> Type:
    """One of a few strings."""

    def convert(value: Any) -> str:
        if value not in words:
            raise InvalidValue("must be one of " + ", ".join(f'"{word}"' for word in words))
        return str(value)

    return convert


def list_of(item: Type) -> Type:
    """A list whose items have one type."""

    def convert(value: Any) -> list[Any]:
        if not isinstance(value, list) or len(value) > ITEMS_MAX:
            raise InvalidValue(f"must be a list in square brackets, with at most {ITEMS_MAX} items")
        return [_below(index, item, each) for index, each in enumerate(value)]

    return convert


def map_of(name: Type, item: Type) -> Type:
    """A table whose keys the author chooses."""

    def convert(value: Any) -> dict[str, Any]:
        if not isinstance(value, dict) or len(value) > ITEMS_MAX:
            raise InvalidValue(f"must be a table with at most {ITEMS_MAX} keys")
        return {_below(key, name, key): _below(key, item, each) for key, each in value.items()}

    return convert


def table(keys: Mapping[str, Type], *, required: tuple[str, ...] = ()) -> Type:
    """A table with the given keys."""

    def convert(value: Any) -> dict[str, Any]:
        if not isinstance(value, dict):
            raise InvalidValue("must be a table")
        for key in value:
            if key not in keys:
                raise InvalidValue(f"is an unknown key; {_suggestion(key, keys)}", key)
        for key in required:
            if key not in value:
                raise InvalidValue(f'needs the key "{key}"')
        return {key: _below(key, keys[key], each) for key, each in value.items()}

    return convert


def _below(step: str | int, convert: Type, value: Any) -> Any:
    try:
        return convert(value)
    except InvalidValue as error:
        raise InvalidValue(error.problem, step, *error.path) from None


def _suggestion(key: str, keys: Mapping[str, Type]) -> str:
    if key[:1].isdecimal():
        return "put a name that contains a dot in quotation marks"
    close = get_close_matches(key[:QUOTED_MAX].lower(), keys, 1)
    return f'did you mean "{close[0]}"?' if close else f"choose from: {', '.join(keys)}"
