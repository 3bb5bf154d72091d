"""Checks a value against its type annotation.

Classes that are built from stored JSON do not validate their fields. An imported file may have a string in place of a
number, which would otherwise fail much later.
"""

from collections.abc import Callable, Mapping
from dataclasses import fields, is_dataclass
from functools import cache
from operator import call
from types import UnionType
from typing import Any, Union, get_args, get_origin, get_type_hints

NUMBERS = {int: (int,), float: (int, float)}

Check = Callable[[Any], bool]


def fits(value: Any, hint: Any) -> bool:
    """Return whether `value` matches the annotation `hint`, including the fields of dataclasses and named tuples."""
    return _check_for(hint)(value)


@cache
def _check_for(hint: Any) -> Check:
    """Inspect an annotation once: a large file has a million values, and only a few dozen annotations."""
    if hint is Any:
        return lambda _: True
    if hint is None:
        return lambda value: value is None
    if hint in NUMBERS:
        numbers = NUMBERS[hint]
        return lambda value: type(value) in numbers  # isinstance would accept True
    if get_origin(hint) in (Union, UnionType, tuple, dict, Mapping, list):
        return _generic_check(get_origin(hint), get_args(hint))
    if parts := _parts(hint).items():  # looked up late, because a class can refer to itself
        return lambda value: isinstance(value, hint) and all(fits(getattr(value, name), of) for name, of in parts)
    return lambda value: isinstance(value, hint)


def _generic_check(origin: Any, arguments: tuple[Any, ...]) -> Check:
    checks = [_check_for(argument) for argument in arguments if argument is not Ellipsis]
    if origin in (Union, UnionType):
        return lambda value: any(check(value) for check in checks)
    if origin in (dict, Mapping):
        keys, values = checks
        return lambda value: isinstance(value, dict) and all(map(keys, value)) and all(map(values, value.values()))
    if origin is list or Ellipsis in arguments:
        return lambda value: isinstance(value, origin) and all(map(checks[0], value))
    return lambda value: (
        isinstance(value, tuple) and len(value) == len(checks) and all(map(call, checks, value, strict=False))
    )


def _parts(hint: type[Any]) -> dict[str, Any]:
    """The fields of a class of values, with their annotations; none of a plain type."""
    names = [field.name for field in fields(hint)] if is_dataclass(hint) else getattr(hint, "_fields", ())
    hints = get_type_hints(hint) if names else {}
    return {name: hints[name] for name in names}
