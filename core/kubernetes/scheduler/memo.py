"""Caches filter and score results that depend only on one node and its Pods, until that node changes.

A cycle looks at hundreds of nodes in a large cluster, and the previous cycle has changed one of them.
"""

from collections.abc import Callable, Hashable
from typing import Any, TypeVar

from core.kubernetes.scheduler.nodeinfo import NodeInfo

FUNCTIONS_MAX = 32

T = TypeVar("T")


class _Results(dict[NodeInfo, Any]):
    def __init__(self, function: Callable[[NodeInfo], Any]) -> None:
        self.function = function

    def __missing__(self, node: NodeInfo) -> Any:
        self[node] = self.function(node)
        return self[node]


class NodeMemo:
    """A cache of the per-node results of filter and score functions."""

    def __init__(self) -> None:
        self._results: dict[Hashable, _Results] = {}

    def memoize(self, key: Hashable, function: Callable[[NodeInfo], T]) -> Callable[[NodeInfo], T]:
        """Return `function` with its results cached by node. `key` must identify it and all its other inputs."""
        if key not in self._results:
            if len(self._results) >= FUNCTIONS_MAX:
                self._results.clear()
            self._results[key] = _Results(function)
        return self._results[key].__getitem__

    def invalidate(self, node: NodeInfo) -> None:
        """Discard the results for a node that has changed."""
        for results in self._results.values():
            results.pop(node, None)
