"""Three-way merge of two concurrent edits. Where they conflict, the user's own value wins. No I/O."""

from typing import Any, NamedTuple

NOTHING = object()
"""What stands in the place of a field that is not there."""


class MergeConflict(NamedTuple):
    """A field that both sides changed to different values. A missing value is None."""

    path: str
    mine: Any
    theirs: Any


def merge(base: Any, mine: Any, theirs: Any, path: str = "") -> tuple[Any, list[MergeConflict]]:
    """`mine` and `theirs` were both made of `base`."""
    if theirs in (base, mine) or mine == base:
        return (theirs if mine == base else mine), []
    parts = (base, mine, theirs)
    if all(isinstance(part, dict) for part in parts):
        return merged_fields(base, mine, theirs, path)
    if all(isinstance(part, list) and len(part) == len(base) for part in parts):
        items = enumerate(zip(base, mine, theirs, strict=True))
        pairs = [merge(was, own, other, f"{path}[{i}]") for i, (was, own, other) in items]
        return [value for value, _ in pairs], [clash for _, clashes in pairs for clash in clashes]
    return mine, [MergeConflict(path, *(None if part is NOTHING else part for part in (mine, theirs)))]


def merged_fields(
    base: dict[str, Any], mine: dict[str, Any], theirs: dict[str, Any], path: str
) -> tuple[dict[str, Any], list[MergeConflict]]:
    """Field by field: one may have been added or taken away."""
    made: dict[str, Any] = {}
    found: list[MergeConflict] = []
    for name in dict.fromkeys((*mine, *theirs)):
        was, own, other = (part.get(name, NOTHING) for part in (base, mine, theirs))
        value, clashes = merge(was, own, other, f"{path}.{name}" if path else name)
        found += clashes
        if value is not NOTHING:
            made[name] = value
    return made, found
