"""Evaluates the `x-kubernetes-validations` of a schema. Reference: apiextensions-apiserver `pkg/apiserver/schema/cel`."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import Any
from weakref import WeakKeyDictionary

from core.lib.apimachinery import cel
from core.lib.apimachinery.causes import OMITTED, WARNING, Cause, forbidden, invalid_value, required, shown
from core.lib.apimachinery.cel.errors import NO_OVERLOAD, OUT_OF_BUDGET
from core.lib.apimachinery.cel.program import COMPILE_STEPS
from core.lib.apimachinery.cel.types import optional_of
from core.lib.apimachinery.cel.values import NONE, Optional
from core.lib.apimachinery.steps import StepLimitExceeded, spend
from core.lib.apimachinery.structural.celtypes import Converter, type_of
from core.lib.apimachinery.structural.limits import ROOT
from core.lib.apimachinery.structural.nodes import LIST_TYPE, RULES, Node, child_path, identity
from core.lib.kube.objects import Obj

MESSAGE_MAX = 5 * 1024
VISIT_STEPS = 6
BLOCKING = frozenset(f"FieldValue{name}" for name in ("NotSupported", "Required", "TooLong", "TooMany", "TypeInvalid"))
"""The reasons of schema errors after which rules cannot rely on the types and sizes of values."""
NOT_CHECKED = invalid_value(
    ROOT,
    None,
    "some validation rules were not checked because the object was invalid; correct the existing errors to complete"
    " validation",
)
NO_FURTHER = "no further validation rules will be run"

_STEP = re.compile(r"\.([^.\[\]]+)|\['((?:[^'\\]|\\.)*+)'\]")
_rules: WeakKeyDictionary[Node, list[Rule]] = WeakKeyDictionary()


@dataclass
class Rule:
    """One entry of `x-kubernetes-validations`, for values of the type `self_type`."""

    entry: Obj
    self_type: cel.Type

    @property
    def variables(self) -> dict[str, cel.Type]:
        """The types of `self` and `oldSelf`."""
        old = optional_of(self.self_type) if self.entry.get("optionalOldSelf") else self.self_type
        return {"self": self.self_type, "oldSelf": old}

    @cached_property
    def program(self) -> cel.Program:
        """Raises CompileError."""
        return cel.Program(self.entry.get("rule", ""), self.variables)

    @cached_property
    def message_program(self) -> cel.Program:
        """Raises CompileError."""
        return cel.Program(self.entry["messageExpression"], self.variables)

    @property
    def title(self) -> str:
        """How an error refers to the rule."""
        return str(self.entry.get("message") or self.entry.get("rule", "")).strip()


def rules_of(node: Node, *, is_root: bool) -> list[Rule]:
    """Return the rules of one schema, without those of its fields."""
    if RULES not in node.schema:
        return []
    if node not in _rules:
        self_type = type_of(node, is_root=is_root) or cel.DYN
        _rules[node] = [Rule(entry, self_type) for entry in node.schema[RULES]]
    return _rules[node]


def resolve_field_path(text: str, node: Node) -> str | None:
    """Return a rule's `fieldPath` as errors print it, or None if the schema has no such field."""
    path, at = "", 0
    while at < len(text):
        if not (found := _STEP.match(text, at)):
            return None
        name, at = found[1] or re.sub(r"\\(.)", r"\1", found[2]), found.end()
        if (child := node.field(name)) is None:
            return None
        path, node = child_path(path, name) if node.properties else f"{path}[{name}]", child
    return path


def validate(value: Any, old: Any, node: Node, *, is_root: bool = True) -> Iterator[Cause]:
    """Yield the errors of all rules. A rule that fails for an unchanged value yields a `WARNING` instead (ratcheting)."""
    validation = _Validation(node if is_root else None)
    try:
        yield from validation.visit(value, old, node, "", is_unchanged=False)
    except StepLimitExceeded:
        yield invalid_value(ROOT, "object", OUT_OF_BUDGET)
    except _Stopped as stopped:
        yield stopped.cause


class _Stopped(Exception):
    def __init__(self, cause: Cause) -> None:
        super().__init__()
        self.cause = cause


class _Validation:
    def __init__(self, root: Node | None) -> None:
        self.root = root
        self.budget = cel.Budget()
        self.converter = Converter(root)

    def visit(self, value: Any, old: Any, node: Node | None, path: str, is_unchanged: bool) -> Iterator[Cause]:
        if node is None or value is None or not node.contains_rules:
            return
        spend(VISIT_STEPS)
        is_unchanged = is_unchanged or value == old
        for rule in rules_of(node, is_root=node is self.root):
            if cause := self.evaluate(rule, value, old, node, path, is_unchanged):
                yield cause
        if isinstance(value, dict):
            before = old if isinstance(old, dict) else {}
            for name in sorted(value):
                at = child_path(path, name) if name in node.properties else f"{path}[{name}]"
                yield from self.visit(value[name], before.get(name), node.field(name), at, is_unchanged)
        elif isinstance(value, list):
            is_map = node.schema.get(LIST_TYPE) == "map" and isinstance(old, list)
            by_key = {identity(node.key_of(item)): item for item in old if isinstance(item, dict)} if is_map else {}
            for index, item in enumerate(value):
                earlier = by_key.get(identity(node.key_of(item))) if by_key and isinstance(item, dict) else None
                yield from self.visit(item, earlier, node.items, f"{path}[{index}]", is_unchanged)

    def evaluate(self, rule: Rule, value: Any, old: Any, node: Node, path: str, is_unchanged: bool) -> Cause | None:
        def error(detail: str) -> Cause:
            return invalid_value(path or ROOT, node.schema.get("type", ""), detail)

        try:
            is_transition = "oldSelf" in rule.program.names
            variables = {"self": self.converter.convert(value, node)}
            if old is not None:
                variables["oldSelf"] = self.converter.convert(old, node)
            if rule.entry.get("optionalOldSelf"):
                variables["oldSelf"] = NONE if old is None else Optional(variables["oldSelf"])
            if (is_transition and "oldSelf" not in variables) or rule.program.evaluate(variables, self.budget) is True:
                return None
        except cel.CompileError as problem:  # a cluster file can hold a definition that was never validated
            spend(COMPILE_STEPS * len(rule.entry.get("rule", "")))
            return error(f"rule compile error: compilation failed: {problem}")
        except cel.BudgetExceeded:
            raise _Stopped(error(OUT_OF_BUDGET)) from None
        except cel.CostLimitExceeded as problem:
            raise _Stopped(
                error(f"'{problem}': {NO_FURTHER} due to call cost exceeds limit for rule: {rule.title}")
            ) from None
        except cel.EvaluationError as problem:
            if not str(problem).startswith(NO_OVERLOAD):
                return error(f"{problem} evaluating rule: {rule.title}")
            mismatch = "call arguments did not match a supported operator, function or macro signature"
            return error(f"'{problem}': {mismatch} for rule: {rule.title}")
        if relative := resolve_field_path(rule.entry.get("fieldPath", ""), node):
            path = child_path(path, relative)
        try:
            message = self.message(rule, variables)
        except cel.BudgetExceeded:
            detail = f"messageExpression evaluation failed due to running out of cost budget, {NO_FURTHER}"
            raise _Stopped(error(detail)) from None
        except cel.CostLimitExceeded:
            source = shown(rule.entry["messageExpression"])
            raise _Stopped(
                error(f"{NO_FURTHER} due to call cost exceeds limit for messageExpression: {source}")
            ) from None
        cause = _failure(
            rule.entry.get("reason"), path or ROOT, OMITTED if isinstance(value, dict | list) else value, message
        )
        return cause._replace(reason=WARNING) if is_unchanged and not is_transition else cause

    def message(self, rule: Rule, variables: dict[str, Any]) -> str:
        """The static message stands in for a `messageExpression` that fails or does not yield one line."""
        computed = None
        try:
            if rule.entry.get("messageExpression"):
                computed = rule.message_program.evaluate(variables, self.budget)
        except cel.CostLimitExceeded:
            raise
        except cel.CompileError:
            spend(COMPILE_STEPS * len(rule.entry["messageExpression"]))
        except cel.EvaluationError:
            pass
        if isinstance(computed, str) and 0 < len(text := computed.strip()) <= MESSAGE_MAX and "\n" not in text:
            return text
        return rule.title if rule.entry.get("message") else f"failed rule: {rule.title}"


def _failure(reason: str | None, field: str, value: Any, message: str) -> Cause:
    if reason == "FieldValueForbidden":
        return forbidden(field, message)
    if reason == "FieldValueRequired":
        return required(field, message)
    if reason == "FieldValueDuplicate":
        return Cause(field, reason, "Duplicate value" if value is OMITTED else f"Duplicate value: {shown(value)}")
    return invalid_value(field, value, message)
