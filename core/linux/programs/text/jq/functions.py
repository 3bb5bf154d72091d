"""The built-in functions of jq, by `name/number of arguments`, except those on strings."""

import math
from collections.abc import Callable
from functools import partial, reduce
from itertools import groupby, islice, product
from typing import Any

from core.linux.programs.text.jq.evaluator import Evaluator, Item, Items
from core.linux.programs.text.jq.parser import IDENTITY, Node, parse_filter
from core.linux.programs.text.jq.values import RANKS, FilterError, Values, is_true, number, type_of

Function = Callable[..., Items]
CHILDREN = parse_filter(".[]?")


def on_values(function: Callable[..., Any]) -> Function:
    """Adapt `function(values, input, *arguments)`, which has one output for each combination of its arguments."""

    def call(jq: Evaluator, item: Item, *nodes: Node) -> Items:
        for arguments in product(*(jq.each(node, item.value) for node in nodes)):
            jq.values.step(len(item.value) if isinstance(item.value, str | list | dict) else 0)
            yield Item(function(jq.values, item.value, *arguments))

    return call


def on_filter(function: Callable[[Evaluator, Any, Node], Any]) -> Function:
    """Adapt a function that runs its argument itself and has one output. The argument defaults to `.`."""

    def call(jq: Evaluator, item: Item, node: Node = IDENTITY) -> Items:
        yield Item(function(jq, item.value, node))

    return call


def array(value: Any) -> list[Any]:
    """Return an array. Raises TypeError for anything else."""
    if not isinstance(value, list):
        raise TypeError
    return value


def _elements(values: Values, value: Any) -> list[Any]:
    return [element for _, element in values.entries(value)]


def _map(jq: Evaluator, value: Any, node: Node) -> list[Any]:
    return [output for element in _elements(jq.values, value) for output in jq.each(node, element)]


def _groups(jq: Evaluator, value: Any, node: Node) -> list[list[Any]]:
    key = jq.values.sort_key
    pairs = sorted(((key(list(jq.each(node, each))), each) for each in array(value)), key=lambda pair: pair[0])
    return [[each for _, each in group] for _, group in groupby(pairs, lambda pair: pair[0])]


def _contains(values: Values, whole: Any, part: Any) -> bool:
    values.step(len(whole) if isinstance(whole, str) else 0)
    if type_of(whole) != type_of(part):
        return False
    if isinstance(whole, dict):
        return all(key in whole and _contains(values, whole[key], each) for key, each in part.items())
    if isinstance(whole, list):
        return all(any(_contains(values, element, each) for element in whole) for each in part)
    return bool(part in whole if isinstance(whole, str) else whole == part)


def _check_contains(values: Values, whole: Any, part: Any) -> bool:
    if type_of(whole) != type_of(part):
        raise FilterError(f"{values.describe(whole)} and {values.describe(part)} cannot have their containment checked")
    return _contains(values, whole, part)


def _has(values: Values, value: Any, key: Any) -> bool:
    values.index(value, key)
    return 0 <= key < len(value) if isinstance(value, list) else key in (value or ())


def _flatten(values: Values, value: Any, depth: float = math.inf) -> list[Any]:
    values.step(len(array(value)) * 32)
    nested = (_flatten(values, each, depth - 1) if isinstance(each, list) and depth > 0 else [each] for each in value)
    return [each for part in nested for each in part]


def _to_entries(values: Values, value: Any) -> list[Any]:
    return [{"key": key, "value": each} for key, each in values.entries(value)]


def _from_entries(values: Values, entries: Any) -> dict[str, Any]:
    def field(entry: dict[str, Any], *names: str) -> Any:
        return next((entry[name] for name in names if entry.get(name) is not None), None)

    return {
        values.text(field(entry, "key", "name", "Name", "Key")): field(entry, "value", "Value")
        for entry in _elements(values, entries)
    }


def _select(jq: Evaluator, item: Item, test: Node) -> Items:
    return (item for value in jq.each(test, item.value) if is_true(value))


def _of_type(wanted: set[str], jq: Evaluator, item: Item) -> Items:
    return iter([item] if type_of(item.value) in wanted else [])


def _recurse(jq: Evaluator, item: Item, children: Node = CHILDREN) -> Items:
    yield item
    for child in jq.run(children, item):
        yield from _recurse(jq, child, children)


def _paths(jq: Evaluator, item: Item, test: Node = ("literal", True)) -> Items:
    for inner in _recurse(jq, Item(item.value, ())):
        if inner.path and any(map(is_true, jq.each(test, inner.value))):
            yield Item(list(inner.path))


def _range(jq: Evaluator, item: Item, *nodes: Node) -> Items:
    for bounds in product(*(jq.each(node, item.value) for node in nodes)):
        for value in range(*bounds):
            jq.values.step()
            yield Item(value)


def _limit(jq: Evaluator, item: Item, counts: Node, node: Node) -> Items:
    return (each for count in jq.each(counts, item.value) for each in islice(jq.run(node, item), count))


def _quantify(quantifier: Callable[[Any], bool], jq: Evaluator, item: Item, source: Node, test: Node) -> Items:
    yield Item(quantifier(is_true(each) for value in jq.each(source, item.value) for each in jq.each(test, value)))


def _error(values: Values, value: Any, *message: Any) -> None:
    raise FilterError(message[0] if message else value)


def _alias(source: str) -> Function:
    node = parse_filter(source)
    return lambda jq, item: jq.run(node, item)


ON_VALUES: dict[str, Callable[..., Any]] = {
    "length/0": lambda _, value: abs(value) if type_of(value) == "number" else 0 if value is None else len(value),
    "type/0": lambda _, value: type_of(value),
    "not/0": lambda _, value: not is_true(value),
    "keys/0": lambda values, value: sorted(key for key, _ in values.entries(value)),
    "keys_unsorted/0": lambda values, value: [key for key, _ in values.entries(value)],
    "has/1": _has,
    "in/1": lambda values, key, value: _has(values, value, key),
    "contains/1": _check_contains,
    "inside/1": lambda values, part, whole: _check_contains(values, whole, part),
    "add/0": lambda values, value: reduce(partial(values.calculate, "+"), _elements(values, value), None),
    "reverse/0": lambda _, value: [] if value is None else value[::-1],
    "to_entries/0": _to_entries,
    "from_entries/0": _from_entries,
    "getpath/1": lambda values, value, path: values.get_path(value, tuple(array(path))),
    "setpath/2": lambda values, value, path, new: values.set_path(value, tuple(array(path)), new),
    "floor/0": lambda _, value: number(math.floor(value)),
    "ceil/0": lambda _, value: number(math.ceil(value)),
    "round/0": lambda _, value: number(math.copysign(math.floor(abs(value) + 0.5), value)),
    "sqrt/0": lambda _, value: number(math.sqrt(value)),
    **dict.fromkeys(("flatten/0", "flatten/1"), _flatten),
    **dict.fromkeys(("error/0", "error/1"), _error),
}
BY_KEY: dict[str, Callable[[Evaluator, Any, Node], Any]] = {
    "sort": lambda *call: [each for group in _groups(*call) for each in group],
    "unique": lambda *call: [group[0] for group in _groups(*call)],
    "min": lambda *call: (_groups(*call) or [[None]])[0][0],
    "max": lambda *call: (_groups(*call) or [[None]])[-1][-1],
}
ON_FILTER: dict[str, Callable[[Evaluator, Any, Node], Any]] = {
    "map/1": _map,
    "group_by/1": _groups,
    "del/1": lambda jq, value, node: jq.values.delete_paths(value, jq.paths(node, value)),
    "with_entries/1": lambda jq, value, node: _from_entries(jq.values, _map(jq, _to_entries(jq.values, value), node)),
    **{name + ending: function for name, function in BY_KEY.items() for ending in ("/0", "_by/1")},
    **dict.fromkeys(("any/0", "any/1"), lambda *call: any(map(is_true, _map(*call)))),
    **dict.fromkeys(("all/0", "all/1"), lambda *call: all(map(is_true, _map(*call)))),
}
SELECTORS = {f"{name}s": {name} for name in RANKS} | {
    "values": set(RANKS) - {"null"},
    "iterables": {"array", "object"},
    "scalars": set(RANKS) - {"array", "object"},
}
FUNCTIONS: dict[str, Function] = {
    **{name: on_values(function) for name, function in ON_VALUES.items()},
    **{name: on_filter(function) for name, function in ON_FILTER.items()},
    **{f"{name}/0": partial(_of_type, wanted) for name, wanted in SELECTORS.items()},
    **dict.fromkeys(("recurse/0", "recurse/1"), _recurse),
    **dict.fromkeys(("paths/0", "paths/1"), _paths),
    **dict.fromkeys(("range/1", "range/2", "range/3"), _range),
    "empty/0": lambda jq, item: iter(()),
    "select/1": _select,
    "limit/2": _limit,
    "first/0": _alias(".[0]"),
    "last/0": _alias(".[-1]"),
    "first/1": lambda jq, item, node: islice(jq.run(node, item), 1),
    "last/1": lambda jq, item, node: iter(list(jq.run(node, item))[-1:]),
    "any/2": partial(_quantify, any),
    "all/2": partial(_quantify, all),
    "path/1": lambda jq, item, node: (Item(list(path)) for path in jq.paths(node, item.value)),
    "map_values/1": lambda jq, item, node: jq.run(("assign", "|=", ("iterate", IDENTITY), node), item),
}
