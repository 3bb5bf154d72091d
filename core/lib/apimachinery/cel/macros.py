"""Evaluates the macros that bind variables: `all`, `exists`, `map`, `filter`, `transformMap`, `optMap` and so on."""

from collections.abc import Iterable, Iterator
from typing import Any

from core.lib.apimachinery.cel.errors import NO_OVERLOAD, CostLimitExceeded, EvaluationError
from core.lib.apimachinery.cel.frames import LIST_COST, NODE_STEPS, Evaluator, Frame, truth
from core.lib.apimachinery.cel.tree import Node
from core.lib.apimachinery.cel.values import NONE, Optional, sorted_keys, type_name
from core.lib.apimachinery.steps import spend

ERROR_STEPS = 10
ITERATION_COSTS = {"all": 3, "exists": 4}
"""What cel-go's expansion of a macro costs for each item."""
RESULT_COSTS = {"exists_one": 2, "filter": 3 + LIST_COST, "transformMap": 2, "transformMapEntry": 2}
RESULT_COSTS |= dict.fromkeys(("map", "transformList"), 2 + LIST_COST)
"""What it costs in addition for each item that passes the filter."""

Entry = tuple[Any, Any]


def build(node: Node, children: list[Evaluator]) -> Evaluator:
    """Return the function that evaluates a macro."""
    receiver, *expressions = children
    finish = {"all": _search, "exists": _search, "optMap": _optional, "optFlatMap": _optional}.get(node.value, _collect)

    def evaluate(frame: Frame) -> Any:
        value = receiver(frame)
        outer, frame.variables = frame.variables, dict(frame.variables)
        frame.cost += 1
        try:
            return finish(node, frame, value, expressions)
        finally:
            frame.variables = outer

    return evaluate


def _iterate(node: Node, frame: Frame, value: Any) -> Iterator[Entry]:
    """Bind the variables to each item in turn. Yield its key or index, and the value of the last variable."""
    entries: Iterable[Entry]
    if isinstance(value, list):
        entries = enumerate(value)
    elif isinstance(value, dict):
        entries = ((key, value[key] if len(node.names) == 2 else key) for key in sorted_keys(value))
    else:
        raise EvaluationError(f"got 'types.{type_name(value).removesuffix('_type').title()}', expected iterable type")
    variables, first, last = frame.variables, node.names[0], node.names[-1]
    cost, steps = ITERATION_COSTS.get(node.value, 0), NODE_STEPS * (node.count - node.children[0].count)
    for entry in entries:
        frame.charge(cost)
        spend(steps)
        variables[first], variables[last] = entry
        yield entry


def _search(node: Node, frame: Frame, value: Any, expressions: list[Evaluator]) -> bool:
    """As with `&&` and `||`, an error counts only if no item decides the result."""
    (predicate,), decisive, failure = expressions, node.value == "exists", None
    for _ in _iterate(node, frame, value):
        try:
            if truth(predicate(frame)) is decisive:
                return decisive
        except CostLimitExceeded:
            raise
        except EvaluationError as error:
            spend(ERROR_STEPS)
            failure = failure or error
    if failure is not None:
        raise failure
    return not decisive


def _collect(node: Node, frame: Frame, value: Any, expressions: list[Evaluator]) -> Any:
    name = node.value
    only_filters = name in ("filter", "exists_one")
    predicate = expressions[0] if only_filters or len(expressions) == 2 else None
    keys, results = [], []
    for key, item in _iterate(node, frame, value):
        if predicate is None or truth(predicate(frame)):
            frame.cost += RESULT_COSTS[name]
            keys.append(key)
            results.append(item if only_filters else expressions[-1](frame))
    if name == "exists_one":
        return len(results) == 1
    if name == "transformMap":
        return dict(zip(keys, results, strict=True))
    if name == "transformMapEntry":
        return _merge(results)
    return results


def _merge(maps: list[Any]) -> dict[Any, Any]:
    merged = {}
    for entries in maps:
        if not isinstance(entries, dict):
            raise EvaluationError(NO_OVERLOAD)
        for key in sorted_keys(entries):
            if key in merged:
                raise EvaluationError(f"insert failed: key {key} already exists")
            merged[key] = entries[key]
    return merged


def _optional(node: Node, frame: Frame, value: Any, expressions: list[Evaluator]) -> Any:
    if not isinstance(value, Optional):
        raise EvaluationError(NO_OVERLOAD)
    if not value.is_present:
        return NONE
    frame.variables[node.names[0]] = value.value
    result = expressions[0](frame)
    return Optional(result) if node.value == "optMap" else result
