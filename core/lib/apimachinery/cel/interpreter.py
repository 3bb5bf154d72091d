"""Turns a checked tree into closures that evaluate it and count its cost as cel-go does.

A variable or a selection costs 1, and a call costs what its overload declares. The cost is compared with the limit
wherever it can grow faster than the expression: in each iteration of a macro, and before a call with a variable cost.
"""

from collections.abc import Callable, Mapping
from typing import Any

from core.lib.apimachinery.cel import macros
from core.lib.apimachinery.cel.errors import NO_OVERLOAD, CostLimitExceeded, EvaluationError
from core.lib.apimachinery.cel.frames import LIST_COST, MAP_COST, OBJECT_COST, Evaluator, Frame, truth
from core.lib.apimachinery.cel.functions import Overload
from core.lib.apimachinery.cel.library.operators import has_key, select
from core.lib.apimachinery.cel.parser import CONDITIONAL
from core.lib.apimachinery.cel.tree import Kind, Node
from core.lib.apimachinery.cel.values import NONE, Optional, type_name
from core.lib.apimachinery.steps import spend

Builder = Callable[[Node, list[Evaluator]], Evaluator]


def build(node: Node, builders: Mapping[Kind, Builder] | None = None) -> Evaluator:
    """Return the function that evaluates a node. A dialect passes its own `builders`."""
    return (builders or BUILDERS)[node.kind](node, [build(child, builders) for child in node.children])


def _literal(node: Node, _: list[Evaluator]) -> Evaluator:
    value = node.value
    return lambda frame: value


def _name(node: Node, _: list[Evaluator]) -> Evaluator:
    name = node.value

    def evaluate(frame: Frame) -> Any:
        frame.cost += 1
        try:
            return frame.variables[name]
        except KeyError:
            raise EvaluationError(f"no such attribute(s): {name}") from None

    return evaluate


def _select(node: Node, children: list[Evaluator]) -> Evaluator:
    (operand,), name = children, node.value

    def evaluate(frame: Frame) -> Any:
        value = operand(frame)
        frame.cost += 1
        return value[name] if type(value) is dict and name in value else select(value, name)

    return evaluate


def _select_optional(node: Node, children: list[Evaluator]) -> Evaluator:
    def evaluate(frame: Frame) -> Any:
        value = children[0](frame)
        frame.cost += 1
        return select(value if isinstance(value, Optional) else Optional(value), node.value)

    return evaluate


def _has(node: Node, children: list[Evaluator]) -> Evaluator:
    return lambda frame: has_key(children[0](frame), node.value)


def _logical(node: Node, operands: list[Evaluator]) -> Evaluator:
    decisive = node.value == "||"

    def evaluate(frame: Frame) -> bool:
        failure = None
        for operand in operands:
            try:
                if truth(operand(frame)) is decisive:
                    return decisive
            except CostLimitExceeded:
                raise
            except EvaluationError as error:
                spend(macros.ERROR_STEPS)
                failure = failure or error
        if failure is not None:
            raise failure
        return not decisive

    return evaluate


def _call(node: Node, arguments: list[Evaluator]) -> Evaluator:
    if node.value == CONDITIONAL:
        condition, if_true, if_false = arguments
        return lambda frame: if_true(frame) if truth(condition(frame)) else if_false(frame)
    if node.value in (".or", ".orValue"):
        return _alternative(node, *arguments)
    by_classes: dict[tuple[type, ...], Overload] = {}

    def evaluate(frame: Frame) -> Any:
        values = [argument(frame) for argument in arguments]
        classes = tuple(map(type, values))
        overload = by_classes.get(classes)
        if overload is None:
            overload = by_classes[classes] = _dispatch(node, values)
        if overload.steps:
            spend(overload.steps)
        if overload.cost is None:
            frame.cost += 1
        else:
            frame.charge(overload.cost(*values))
        return overload.function(*values)

    return evaluate


def _dispatch(node: Node, values: list[Any]) -> Overload:
    for overload in node.overloads:
        if overload.accepts(values):
            return overload
    name = node.value.removeprefix(".")
    if name == "size":
        raise EvaluationError(f"{NO_OVERLOAD}: size")
    if name in OWN_DISPATCH or not name.replace(".", "").isalnum():
        raise EvaluationError(NO_OVERLOAD)
    raise EvaluationError(f"{NO_OVERLOAD}: {name}({', '.join(map(type_name, values))})")


def _alternative(node: Node, first: Evaluator, second: Evaluator) -> Evaluator:
    def evaluate(frame: Frame) -> Any:
        value = _optional(first(frame))
        if not value.is_present:
            return second(frame)
        return value if node.value == ".or" else value.value

    return evaluate


def _optional(value: Any) -> Optional:
    if not isinstance(value, Optional):
        raise EvaluationError(NO_OVERLOAD)
    return value


def _literal_cost(node: Node, cost: int) -> int:
    """cel-go builds a list or map of constants once, when it compiles the expression."""
    is_constant = all(each.kind in (Kind.LITERAL, Kind.LIST, Kind.MAP) for each in node.walk())
    return 0 if is_constant else cost


def _list(node: Node, items: list[Evaluator]) -> Evaluator:
    cost = _literal_cost(node, LIST_COST)

    def evaluate(frame: Frame) -> list[Any]:
        frame.cost += cost
        values = [item(frame) for item in items]
        if not any(node.value):
            return values
        pairs = zip(values, node.value, strict=True)
        return [_optional(value).value if flag else value for value, flag in pairs if not (flag and value is NONE)]

    return evaluate


def _map(node: Node, children: list[Evaluator]) -> Evaluator:
    cost = OBJECT_COST if node.kind is Kind.OBJECT else _literal_cost(node, MAP_COST)
    entries = list(zip(children[::2], children[1::2], node.value, strict=True))

    def evaluate(frame: Frame) -> dict[Any, Any]:
        frame.cost += cost
        result = {}
        for key_of, value_of, is_optional in entries:
            key, value = key_of(frame), value_of(frame)
            if not isinstance(key, str | int | float):
                raise EvaluationError(f"unsupported key type: {type_name(key)}")
            if not is_optional:
                result[key] = value
            elif _optional(value).is_present:
                result[key] = value.value
        return result

    return evaluate


OWN_DISPATCH = frozenset({"matches", "contains", "startsWith", "endsWith"})
"""Functions whose error does not name the types of the arguments."""

BUILDERS: dict[Kind, Builder] = {
    Kind.LITERAL: _literal,
    Kind.NAME: _name,
    Kind.SELECT: _select,
    Kind.SELECT_OPTIONAL: _select_optional,
    Kind.HAS: _has,
    Kind.LOGICAL: _logical,
    Kind.CALL: _call,
    Kind.LIST: _list,
    Kind.MAP: _map,
    Kind.OBJECT: _map,
    Kind.MACRO: macros.build,
}
