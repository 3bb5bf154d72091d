"""Compares, reverts and splits the edits of an object, field by field. None stands for an absent field. Pure."""

from collections.abc import Iterator
from typing import Any

IDENTITIES = ("name", "key", "host", "path")  # of the items of a list
MAPS = ("labels", "annotations", "data", "resources", "limits", "requests", "nodeSelector", "securityContext")
SELECTORS = ("selector", "podSelector", "namespaceSelector")  # a part of one would select too much


def changed_fields(before: Any, after: Any, *path: str | int) -> Iterator[tuple[tuple[str | int, ...], Any, Any]]:
    """Yield the path and both values of each difference. A list whose length has changed is one value."""
    if isinstance(before, dict) and isinstance(after, dict):
        for name in before | after:
            yield from changed_fields(before.get(name), after.get(name), *path, name)
    elif isinstance(before, list) and isinstance(after, list) and len(before) == len(after):
        for index, (old, new) in enumerate(zip(before, after, strict=True)):
            yield from changed_fields(old, new, *path, index)
    elif before != after:
        yield path, before, after


def reverted(before: Any, after: Any, current: Any) -> Any:
    """Return `current` without the change from `before` to `after`, but with all later changes of other fields."""
    if before == after:
        return current
    if current in (after, None) or not (maps := _as_maps(before, after, current)):
        return before
    return _like(current, {key: reverted(*(each.get(key) for each in maps)) for key in maps[2] | maps[0]})


def single_edits(before: Any, after: Any, field: str = "") -> Iterator[Any]:
    """Yield `before` with one setting of `after` at a time. A new or removed structure, such as a probe, is one."""
    maps = _as_maps(before, after)
    is_divisible = None not in (before, after) or field in MAPS or isinstance(before or after, list)
    if maps and maps[0] != maps[1] and is_divisible and field not in SELECTORS:
        old, new = maps
        for key in old | new:
            ordered = old if key in old else dict.fromkeys(new) | old
            for value in single_edits(old.get(key), new.get(key), key):
                yield _like(before or after, ordered | {key: value})
    elif before != after:
        yield after


def _as_maps(*versions: Any) -> list[dict[Any, Any]]:
    """Return the versions of a map or of a list of objects as maps, or nothing if their entries cannot be paired."""
    if all(isinstance(each, dict | None) for each in versions):
        return [each or {} for each in versions]
    lists: list[Any] = [[] if each is None else each for each in versions]
    if not all(isinstance(each, list) and all(isinstance(item, dict) for item in each) for each in lists):
        return []
    has_one_length = len(set(map(len, lists))) == 1
    for key in IDENTITIES[:1] if has_one_length else IDENTITIES:
        maps = [{str(item[key]): item for item in each if key in item} for each in lists]
        if list(map(len, maps)) == list(map(len, lists)):
            return maps
    return [dict(enumerate(each)) for each in lists if has_one_length]


def _like(original: Any, entries: dict[Any, Any]) -> Any:
    present = {key: value for key, value in entries.items() if value is not None}
    return list(present.values()) if isinstance(original, list) else present
