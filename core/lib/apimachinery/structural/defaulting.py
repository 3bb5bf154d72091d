"""Fills in a schema's defaults, from the top down: a default is itself completed with the defaults of its fields."""

from typing import Any

import orjson

from core.lib.apimachinery.structural.nodes import Node

DEFAULTS_MAX = 512 * 1024
"""Bytes that defaults may add to one object. Nested lists of defaults would otherwise grow exponentially."""


class TooManyDefaults(Exception):
    """The defaults would add more than `DEFAULTS_MAX` bytes."""


class Budget:
    """The bytes that defaults may still add."""

    def __init__(self) -> None:
        self.left = DEFAULTS_MAX

    def spend(self, size: int) -> None:
        """Raises TooManyDefaults."""
        self.left -= size
        if self.left < 0:
            raise TooManyDefaults


def default(value: Any, node: Node) -> None:
    """Fill in the defaults in place. Raises TooManyDefaults."""
    if node.contains_defaults:
        _default(value, node, Budget())


def _default(value: Any, node: Node, budget: Budget) -> None:
    if isinstance(value, dict):
        for name in node.defaulted:
            if name not in value:
                budget.spend(len(name) + len('"":,'))
                value[name] = _copy(node.defaulted[name], budget)
        for name, child in value.items():
            if (field := node.field(name)) is not None:
                value[name] = _defaulted(child, field, budget)
    elif isinstance(value, list) and node.items is not None:
        value[:] = [_defaulted(item, node.items, budget) for item in value]


def _defaulted(value: Any, node: Node, budget: Budget) -> Any:
    if value is None and node.has_default and not node.is_nullable:
        value = _copy(node, budget)
    if node.contains_defaults:
        _default(value, node, budget)
    return value


def _copy(node: Node, budget: Budget) -> Any:
    budget.spend(len(node.default))
    return orjson.loads(node.default)
