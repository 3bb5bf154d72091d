"""The order of strict decoding errors: Go reports unknown and duplicate fields as it meets them in the text.

Reference: `sigs.k8s.io/json`, UnmarshalStrict.
"""

import json
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Any

DUPLICATE, UNKNOWN = 'duplicate field "{path}"', 'unknown field "{path}"'
FIELDS_MAX, PATH_MAX = 10_000, 512  # errors in later fields, or in longer paths, come last


def field_order(raw: bytes) -> tuple[str, ...]:
    """The path of every field of a JSON text, in order and with repetitions. Its depth must have been checked."""
    return tuple(islice(_paths(json.loads(raw, object_pairs_hook=tuple), ""), FIELDS_MAX))


def strict_errors(duplicates: Sequence[str], unknown: Sequence[str], order: Sequence[str]) -> list[str]:
    """The messages `duplicates` and those for the paths `unknown`, by `order`. Without an order, duplicates come first.

    The decoder skips the value of an unknown field, so nothing in it counts as a duplicate.
    """
    errors = dict.fromkeys((*duplicates, *(UNKNOWN.format(path=path) for path in unknown)))
    ordered: list[str] = []
    seen: set[str] = set()
    skipped: tuple[str, ...] = ()
    is_unknown = set(unknown)
    for path in order:
        duplicate = DUPLICATE.format(path=path)
        if path in is_unknown:
            skipped = (f"{path}.", f"{path}[")
            ordered.append(UNKNOWN.format(path=path))
        if path in is_unknown or path.startswith(skipped):
            errors.pop(duplicate, None)
        elif path in seen and duplicate in errors:
            ordered.append(duplicate)
        seen.add(path)
    return list(dict.fromkeys((*ordered, *errors)))


def _paths(value: Any, path: str) -> Iterator[str]:
    if len(path) > PATH_MAX:
        return
    if isinstance(value, tuple):
        for key, child in value:
            below = f"{path}.{key}" if path else key
            yield below
            yield from _paths(child, below)
    elif isinstance(value, list):
        for index, child in enumerate(value):
            yield from _paths(child, f"{path}[{index}]")
