"""Builds frozen dataclasses from JSON values, and checks the types."""

from dataclasses import is_dataclass
from enum import EnumType
from types import UnionType
from typing import Any, get_args, get_origin, get_type_hints

from core.simulator.engine.history.clusterfile.type_checks import fits


def decoded(value: Any, hint: Any) -> Any:
    """Return `value` as an instance of the annotation `hint`. Raises TypeError or ValueError."""
    origin, arguments = get_origin(hint), get_args(hint)
    if origin is UnionType:  # always `X | None`
        return None if value is None else decoded(value, arguments[0])
    if origin is tuple and isinstance(value, list | tuple):
        return tuple(decoded(each, arguments[0]) for each in value)
    if origin is dict and isinstance(value, dict):
        return {name: decoded(each, arguments[1]) for name, each in value.items()}
    if isinstance(hint, EnumType):
        return hint(value)
    if isinstance(hint, type) and is_dataclass(hint) and isinstance(value, dict):
        hints = get_type_hints(hint)
        return hint(**{name: decoded(each, hints.get(name, Any)) for name, each in value.items()})
    if not fits(value, hint):
        raise TypeError(f"expected {hint.__name__}, found {type(value).__name__}")
    return value
