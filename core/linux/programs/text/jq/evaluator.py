"""Runs a parsed filter. Each output carries its path in the input, if it has one, which `del` and assignments need."""

import math
import operator
from collections.abc import Callable, Iterator, Mapping
from typing import Any, NamedTuple

from core.linux.programs.text.jq.parser import Node
from core.linux.programs.text.jq.values import FilterError, Path, Unsupported, Values, is_true, type_of

COMPARISONS = {
    "==": operator.eq,
    "!=": operator.ne,
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
}


class Item(NamedTuple):
    """A value, and its path while paths are being followed."""

    value: Any
    path: Path | None = None

    def child(self, key: Any, value: Any) -> Item:
        """Return the element `value` that this item has under `key`."""
        return Item(value, None if self.path is None else (*self.path, key))


Items = Iterator[Item]


class Evaluator:
    """The variables in scope. Every method that takes an Item runs one kind of node."""

    def __init__(
        self, values: Values, functions: Mapping[str, Callable[..., Items]], variables: dict[str, Any]
    ) -> None:
        self.values, self.functions, self.variables = values, functions, variables

    def run(self, node: Node, item: Item) -> Items:
        """Yield the outputs of a node. Raises FilterError, TooMuchWork or Unsupported."""
        self.values.step()
        outputs: Items = getattr(self, f"_{node[0]}")(item, *node[1:])
        return outputs

    def each(self, node: Node, value: Any) -> Iterator[Any]:
        """Yield the outputs of a node, without paths."""
        return (item.value for item in self.run(node, Item(value)))

    def paths(self, node: Node, value: Any) -> list[Path]:
        """Return the paths that a node selects. Raises FilterError if an output has none."""
        found = []
        for item in self.run(node, Item(value, ())):
            if item.path is None:
                raise FilterError(f"Invalid path expression with result {self.values.dump(item.value)[:30]}")
            found.append(item.path)
        return found

    def _with(self, name: str, value: Any) -> Evaluator:
        return type(self)(self.values, self.functions, self.variables | {name: value})

    def _identity(self, item: Item) -> Items:
        yield item

    def _literal(self, item: Item, value: Any) -> Items:
        yield Item(value)

    def _variable(self, item: Item, name: str) -> Items:
        if name not in self.variables:
            raise FilterError(f"{name} is not defined")
        yield Item(self.variables[name])

    def _pipe(self, item: Item, _: str, left: Node, right: Node) -> Items:
        for inner in self.run(left, item):
            yield from self.run(right, inner)

    def _comma(self, item: Item, _: str, left: Node, right: Node) -> Items:
        yield from self.run(left, item)
        yield from self.run(right, item)

    def _index(self, item: Item, target: Node, keys: Node) -> Items:
        for key in self.each(keys, item.value):
            for outer in self.run(target, item):
                yield outer.child(key, self.values.index(outer.value, key))

    def _slice(self, item: Item, target: Node, starts: Node, ends: Node) -> Items:
        if item.path is not None:
            raise Unsupported("changing a slice")
        for end, start in self._pairs(item, ends, starts):
            for value in self.each(target, item.value):
                if not isinstance(value, str | list | None):
                    raise FilterError(f"Cannot index {type_of(value)} with object")
                if {type_of(start), type_of(end)} - {"null", "number"}:
                    raise FilterError("Start and end indices of an array slice must be numbers")
                self.values.step(len(value or ()))
                yield Item(value and value[start and math.floor(start) : end and math.ceil(end)])

    def _iterate(self, item: Item, target: Node) -> Items:
        for outer in self.run(target, item):
            for key, value in self.values.entries(outer.value):
                yield outer.child(key, value)

    def _collect(self, item: Item, inner: Node) -> Items:
        yield Item(list(self.each(inner, item.value)))

    def _member(self, item: Item, others: Node, keys: Node, values: Node) -> Items:
        for members in self.each(others, item.value):
            for key, value in self._pairs(item, keys, values):
                if not isinstance(key, str):
                    raise FilterError("Object keys must be strings")
                self.values.step(len(members))
                yield Item(members | {key: value})

    def _arithmetic(self, item: Item, symbol: str, left: Node, right: Node) -> Items:
        for second, first in self._pairs(item, right, left):
            yield Item(self.values.calculate(symbol, first, second))

    def _comparison(self, item: Item, symbol: str, left: Node, right: Node) -> Items:
        for second, first in self._pairs(item, right, left):
            yield Item(COMPARISONS[symbol](self.values.compare(first, second), 0))

    def _logic(self, item: Item, word: str, left: Node, right: Node) -> Items:
        for first in self.each(left, item.value):
            if is_true(first) == (word == "or"):
                yield Item(word == "or")
            else:
                yield from (Item(is_true(second)) for second in self.each(right, item.value))

    def _alternative(self, item: Item, _: str, left: Node, right: Node) -> Items:
        found = [each for each in self._attempt(item, left, None) if is_true(each.value)]
        yield from found or self.run(right, item)

    def _condition(self, item: Item, test: Node, then: Node, otherwise: Node) -> Items:
        for value in self.each(test, item.value):
            yield from self.run(then if is_true(value) else otherwise, item)

    def _attempt(self, item: Item, body: Node, handler: Node | None) -> Items:
        try:
            yield from self.run(body, item)
        except FilterError as error:
            if handler:
                yield from self.run(handler, Item(error.value))

    def _bind(self, item: Item, source: Node, name: str, body: Node) -> Items:
        for value in self.each(source, item.value):
            yield from self._with(name, value).run(body, item)

    def _reduce(self, item: Item, source: Node, name: str, initial: Node, update: Node) -> Items:
        for total in self.each(initial, item.value):
            for value in self.each(source, item.value):
                total = [None, *self._with(name, value).each(update, total)][-1]
            yield Item(total)

    def _assign(self, item: Item, symbol: str, target: Node, source: Node) -> Items:
        values, paths = self.values, self.paths(target, item.value)
        for operand in [None] if symbol == "|=" else self.each(source, item.value):
            result, emptied = item.value, []
            for path in paths:
                old = values.get_path(result, path)
                update = source if symbol == "|=" else _combine(symbol[:-1], operand)
                if (new := next(self.run(update, Item(old)), None)) is None:
                    emptied.append(path)
                else:
                    result = values.set_path(result, path, new.value)
            yield Item(values.delete_paths(result, emptied))

    def _call(self, item: Item, name: str, arguments: tuple[Node, ...]) -> Items:
        if (function := self.functions.get(f"{name}/{len(arguments)}")) is None:
            raise Unsupported(f"{name}/{len(arguments)}")
        try:
            yield from function(self, item, *arguments)
        except TypeError, AttributeError, ValueError, OverflowError:
            raise FilterError(f"{name} cannot be applied to {self.values.describe(item.value)}") from None

    def _pairs(self, item: Item, outer: Node, inner: Node) -> Iterator[tuple[Any, Any]]:
        return ((first, second) for first in self.each(outer, item.value) for second in self.each(inner, item.value))


def _combine(symbol: str, operand: Any) -> Node:
    """Return the filter that an assignment such as `+=` applies to each old value."""
    if not symbol:
        return "literal", operand
    return "alternative" if symbol == "//" else "arithmetic", symbol, ("identity",), ("literal", operand)
