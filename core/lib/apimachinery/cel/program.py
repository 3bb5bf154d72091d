"""Compiles an expression, and evaluates it within a cost budget."""

from base64 import b64encode
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from math import isfinite
from typing import Any

from core.lib.apimachinery.cel.checker import check
from core.lib.apimachinery.cel.errors import BudgetExceeded, CompileError, CostLimitExceeded, EvaluationError
from core.lib.apimachinery.cel.frames import NODE_STEPS, Frame
from core.lib.apimachinery.cel.interpreter import build
from core.lib.apimachinery.cel.library.authorizer import AUTHORIZER, RESOURCE_CHECK, Authorizer
from core.lib.apimachinery.cel.library.conversions import to_string
from core.lib.apimachinery.cel.parser import parse
from core.lib.apimachinery.cel.tree import Kind
from core.lib.apimachinery.cel.types import DYN, Type
from core.lib.apimachinery.cel.values import Duration, Optional, Timestamp, Uint, allocate, type_name
from core.lib.apimachinery.steps import EXCEEDED, StepLimitExceeded, counting, spend
from core.lib.kube.remembering import remembered

REQUEST_BUDGET = 10_000_000  # for the rules of one object, or the expressions of one policy binding
COMPILE_STEPS = 10  # for each character
EVALUATION_STEPS = 20
REQUEST_RESOURCE = "authorizer.requestResource"


@dataclass(slots=True)
class Budget:
    """The cost that several evaluations may still have together."""

    remaining: int = REQUEST_BUDGET


class Program:
    """A compiled expression. Raises CompileError."""

    def __init__(self, source: str, variables: Mapping[str, Type], *, mutating: bool = False) -> None:
        self.tree = parse(source)
        check(source, self.tree, variables, mutating=mutating)
        self.result_type = self.tree.type
        self.names = frozenset(node.value for node in self.tree.walk() if node.kind is Kind.NAME)
        self._evaluate = build(self.tree)

    def evaluate(self, variables: Mapping[str, Any], budget: Budget) -> Any:
        """Return the value, which may share parts with the variables. Raises EvaluationError."""
        frame = Frame(dict(variables))
        if REQUEST_RESOURCE in self.names and isinstance(authorizer := variables.get("authorizer"), Authorizer):
            frame.variables[REQUEST_RESOURCE] = authorizer.request_resource
        try:
            with counting():
                spend(EVALUATION_STEPS + NODE_STEPS * self.tree.count)
                value = self._evaluate(frame)
            frame.charge(0)
        except StepLimitExceeded, RecursionError:
            raise CostLimitExceeded from None
        finally:
            budget.remaining -= frame.cost
            if budget.remaining < 0:
                raise BudgetExceeded
        return value


def compile(source: str, variables: Iterable[str] | Mapping[str, Type], *, mutating: bool = False) -> Program:
    """Compile an expression, or take it from a cache. Raises CompileError.

    A variable without a type is dynamic, except for `authorizer`. `mutating` adds `Object` and `JSONPatch`.
    """
    types = dict(variables) if isinstance(variables, Mapping) else dict.fromkeys(variables, DYN)
    if "authorizer" in types:
        types |= {"authorizer": AUTHORIZER, REQUEST_RESOURCE: RESOURCE_CHECK}
    try:
        spend(COMPILE_STEPS * len(source) + sum(4 * len(type_.fields or ()) for type_ in types.values()))
    except StepLimitExceeded:
        raise CompileError(source, [(-1, EXCEEDED)]) from None
    return _cached(source, _Declarations(types), mutating)


class _Declarations:
    """Variables as a cache key. Object types are equal by name, so the key also has to describe their fields."""

    def __init__(self, types: dict[str, Type]) -> None:
        self.types = types
        self._key = tuple((name, _described(type_)) for name, type_ in types.items())

    def __hash__(self) -> int:
        return hash(self._key)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, _Declarations) and self._key == other._key


def _described(type_: Type) -> tuple[Any, ...]:
    fields = type_.fields and tuple((name, _described(each)) for name, each in type_.fields.items())
    return type_.name, fields or (), *map(_described, type_.parameters)


@remembered(256, 2048)
def _cached(source: str, declarations: _Declarations, mutating: bool) -> Program:
    return Program(source, declarations.types, mutating=mutating)


def to_json(value: Any) -> Any:
    """Return a copy of a value as JSON data. Raises EvaluationError."""
    try:
        with counting():
            return _to_json(value)
    except StepLimitExceeded, RecursionError:
        raise CostLimitExceeded from None


def _to_json(value: Any) -> Any:
    spend(4)
    if isinstance(value, list):
        return [_to_json(item) for item in value]
    if isinstance(value, dict) and all(isinstance(key, str) for key in value):
        return {_to_json(key): _to_json(item) for key, item in value.items()}
    if isinstance(value, Optional) and value.is_present:
        return _to_json(value.value)
    if isinstance(value, str | bytes):
        allocate(len(value))
        return value if isinstance(value, str) else b64encode(value).decode()
    if isinstance(value, Duration | Timestamp):
        return to_string(value)
    if value is None or isinstance(value, int) or (isinstance(value, float) and isfinite(value)):
        return int(value) if isinstance(value, Uint) else value
    raise EvaluationError(f"type conversion error from '{type_name(value)}' to JSON")
