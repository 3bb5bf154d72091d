"""Compares two versions of an object field by field."""

from collections.abc import Iterator
from typing import Any, NamedTuple

from core.lib.kube.edits import changed_fields

IGNORED_FIELDS = frozenset({"managedFields", "resourceVersion"})
"""Fields that differ whenever anything does."""


class Difference(NamedTuple):
    """A field, as one reads it in YAML: `spec.replicas`, `status.conditions[0].status`. What is not there is None."""

    path: str
    before: Any
    after: Any


def differences(before: Any, after: Any) -> Iterator[Difference]:
    """From the top. What one side lacks is told as a whole."""
    for path, old, new in changed_fields(before, after):
        if IGNORED_FIELDS.isdisjoint(path):
            text = "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in path)
            yield Difference(text.removeprefix("."), old, new)
