"""Compares two versions of an object field by field."""

from collections.abc import Iterator
from typing import Any, NamedTuple

UNTOLD = frozenset({"managedFields", "resourceVersion"})
"""Fields that differ whenever anything does."""


class Difference(NamedTuple):
    """A field, as one reads it in YAML: `spec.replicas`, `status.conditions[0].status`. What is not there is None."""

    path: str
    before: Any
    after: Any


def differences(before: Any, after: Any, path: str = "") -> Iterator[Difference]:
    """From the top. What one side lacks is told as a whole."""
    if isinstance(before, dict) and isinstance(after, dict):
        for name in dict.fromkeys((*before, *after)):
            if name not in UNTOLD:
                yield from differences(before.get(name), after.get(name), f"{path}.{name}" if path else name)
    elif isinstance(before, list) and isinstance(after, list) and len(before) == len(after):
        for i, (one, other) in enumerate(zip(before, after, strict=True)):
            yield from differences(one, other, f"{path}[{i}]")
    elif before != after:
        yield Difference(path, before, after)
