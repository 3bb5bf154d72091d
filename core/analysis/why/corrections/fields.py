"""Reads the fields of an object by their paths. Pure."""

from collections.abc import Iterator
from typing import Any

from core.analysis.references.model import Path


def value_at(value: Any, path: Path) -> Any:
    """Return the value of a field, or None if it is absent."""
    try:
        for step in path:
            value = value[step]
    except LookupError, TypeError:
        return None
    return value


def fields_in(value: Any, path: Path = ()) -> Iterator[tuple[Path, Any]]:
    """Yield the path and value of each scalar field."""
    if isinstance(value, dict | list):
        for step, part in value.items() if isinstance(value, dict) else enumerate(value):
            yield from fields_in(part, (*path, step))
    else:
        yield path, value


def end_of(obj: Any, path: Path) -> Path:
    """Return the path at which a correction appends an item to a list, which need not exist yet."""
    return *path, len(value_at(obj, path) or ())
