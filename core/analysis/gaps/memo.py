"""Keeps the result for each object until one of the objects that it was computed from changes."""

from collections.abc import Callable, Hashable
from typing import Any, TypeVar, cast

T = TypeVar("T")
Entries = dict[Hashable, tuple[tuple[Any, ...], Any]]


class Memo:
    """The results of one pass over a cluster. It reuses those of the pass before, and drops the ones that it does not use.

    Comparing arguments is cheap, because the watch cache shares an unchanged object, and lists compare by identity first.
    """

    def __init__(self, before: Entries | None = None) -> None:
        self._before = before or {}
        self.entries: Entries = {}

    def call(self, key: Hashable, function: Callable[..., T], *arguments: Any) -> T:
        """Return `function(*arguments)`. The function must be pure, and `key` names what the call is about."""
        entry = self.entries.get((function, key)) or self._before.get((function, key))
        result = entry[1] if entry is not None and entry[0] == arguments else function(*arguments)
        self.entries[function, key] = arguments, result
        return cast("T", result)
