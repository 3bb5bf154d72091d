"""Follows the schemas of the variables through an expression, and reports fields and comparisons that cannot work."""

import re
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from difflib import get_close_matches
from typing import Any

from core.lib.apimachinery.cel.parser import CONDITIONAL
from core.lib.apimachinery.cel.tree import Kind, Node
from core.lib.apimachinery.cel.values import type_name
from core.teaching.authoring.value_schemas import (
    ANY,
    BOOL,
    Schema,
    event_schema,
    from_type,
    object_schema,
    write_schema,
)
from core.teaching.expressions.compiling import CUSTOM, RESOURCES
from core.teaching.parsing.suggestions import suggestion

NUMBERS = {"int", "uint", "double"}
Scope = Mapping[str, Schema]


def constant(value: Any) -> Schema:
    """Return the schema of a literal."""
    return Schema(type_name(value), constants=(value,), is_constant=True)


class Inference:
    """Collects the `problems` of one expression."""

    def __init__(self) -> None:
        self.problems: list[str] = []

    def infer(self, node: Node, scope: Scope) -> Schema:
        """Return the schema of a node's value."""
        match node.kind:
            case Kind.LITERAL:
                return constant(node.value)
            case Kind.NAME:
                return scope.get(node.value, ANY)
            case Kind.SELECT | Kind.HAS | Kind.SELECT_OPTIONAL:
                selected = self._select(self.infer(node.children[0], scope), node.value)
                return selected if node.kind is Kind.SELECT else from_type(node.type)
            case Kind.LOGICAL:
                return self._logical(node, scope)
            case Kind.MACRO:
                return self._macro(node, scope)
            case Kind.CALL if node.value == CONDITIONAL:
                condition, if_true, if_false = node.children
                self._condition(condition, scope)
                first = self.infer(if_true, _narrowed(scope, condition, holds=True))
                return _either([first, self.infer(if_false, _narrowed(scope, condition, holds=False))])
        children = [self.infer(child, scope) for child in node.children]
        if node.kind is Kind.CALL:
            return self._call(node, children)
        if node.kind is Kind.LIST and not any(node.value):
            return Schema("list", item=_either(children))
        return from_type(node.type)

    def _condition(self, node: Node, scope: Scope) -> Schema:
        schema = self.infer(node, scope)
        if schema.type not in ("bool", "dyn"):
            self.problems.append(f"a condition must be a bool, not a value of type {schema.type}; add a comparison")
        return schema

    def _logical(self, node: Node, scope: Scope) -> Schema:
        decisive = node.value == "||"
        inner = _narrowed(scope, node, holds=not decisive)
        operands = [self._condition(child, inner) for child in node.children]
        return constant(decisive) if constant(decisive) in operands else BOOL

    def _select(self, owner: Schema, name: str) -> Schema:
        if owner.source == "objects":
            return Schema("list", item=object_schema(RESOURCES.get(name, name)))
        if owner.type not in ("map", "dyn", "optional_type"):
            advice = "; use an index, `exists` or `all`" if owner.type == "list" else ""
            self.problems.append(f"a value of type {owner.type} has no field {name!r}{advice}")
            return ANY
        properties = owner.properties()
        if properties is None:
            self._check_value(owner.key or ANY, name)
            return owner.item or ANY
        if name not in properties:
            path = _path_to(name, properties)
            advice = f"; did you mean {path!r}?" if path else ""
            if not path or get_close_matches(name, properties, 1, 0.85):
                advice = suggestion(name, properties)
            self.problems.append(f"{owner.label} has no field {name!r}{advice}")
        return properties.get(name, ANY)

    def _macro(self, node: Node, scope: Scope) -> Schema:
        receiver, *bodies = node.children
        over = self.infer(receiver, scope)
        if over.type not in ("list", "map", "dyn", "optional_type"):
            self.problems.append(f"`{node.value}` needs a list or map, not a value of type {over.type}")
        item = (over.key if over.type == "map" and len(node.names) == 1 else over.item) or ANY
        inner = {**scope, **dict.fromkeys(node.names, ANY), node.names[-1]: item}
        if node.value in ("all", "exists", "exists_one", "filter") or len(bodies) == 2:
            condition = bodies.pop(0)
            self._condition(condition, inner)
            inner = _narrowed(inner, condition, holds=True)
        results = [self.infer(body, inner) for body in bodies]
        if node.value == "filter":
            return Schema("list", item=inner[node.names[-1]])
        return Schema("list", item=results[0]) if node.value == "map" else from_type(node.type)

    def _call(self, node: Node, arguments: list[Schema]) -> Schema:
        match node.value, arguments:
            case "dyn", [value]:
                return value
            case "_==_" | "_!=_", [one, other]:
                self._compare(one, other)
                return BOOL
            case "@in", [value, Schema("list") as items]:
                self._compare(value, items.item or ANY)
                return BOOL
            case "@in", [Schema("string", constants=(name,)), Schema("map") as owner]:
                self._select(owner, name)
                return BOOL
            case "_[_]", [Schema("map") as owner, Schema("string", constants=(name,), is_constant=True)]:
                return self._select(owner, name)
            case "_[_]", [Schema("list" | "map") as owner, index] if owner.type == "map" or index.type != "string":
                return owner.item or ANY
            case "_+_", [Schema("list") as one, Schema("list") as other]:
                return Schema("list", item=_either([one.item or ANY, other.item or ANY]))
        return self._overloaded(node, arguments)

    def _overloaded(self, node: Node, arguments: list[Schema]) -> Schema:
        results = [
            from_type(overload.result)
            for overload in node.overloads
            if all(
                parameter.is_parameter or "dyn" in (parameter.name, argument.type) or parameter.name == argument.type
                for parameter, argument in zip(overload.parameters, arguments, strict=True)
            )
        ]
        if not results:
            name, types = node.value.strip("._@"), " and ".join(argument.type for argument in arguments)
            self.problems.append(f"`{name}` does not work on {types}; convert with int(), double() or string()")
        return _either(results)

    def _compare(self, one: Schema, other: Schema) -> None:
        types = {one.type, other.type}
        if len(types) == 2 and not types & {"dyn", "null_type"} and not types <= NUMBERS:
            self.problems.append(f"values of types {one.type} and {other.type} are never equal{_retyped(one, other)}")
            return
        for schema, literals in ((one, other), (other, one)):
            for value in literals.constants:
                self._check_value(schema, value)

    def _check_value(self, schema: Schema, value: Any) -> None:
        if not isinstance(value, str) or not value or (schema.label == "resource" and CUSTOM.fullmatch(value)):
            return
        if schema.allowed and value not in schema.allowed:
            full_name = RESOURCES.get(value, value) if schema.label == "resource" else value
            self.problems.append(f"the value is never {value!r}{suggestion(full_name, schema.allowed)}")
        elif _is_misspelled(value, schema.usual):
            self.problems.append(f"the value is never {value!r}{suggestion(value, schema.usual)}")


def _is_misspelled(value: str, usual: Collection[str]) -> bool:
    """Numbers do not count, because a student can add members and nodes. Neither does the node of a component."""
    word, *known = (re.sub(r"\d+", "0", each).partition("/")[0] for each in (value, *usual))
    return word not in known and bool(get_close_matches(word.lower(), [each.lower() for each in known], 1, 0.8))


def _retyped(one: Schema, other: Schema) -> str:
    """Suggest how to write the literal of a comparison."""
    for schema, literal in ((one, other), (other, one)):
        for value in literal.constants:
            if schema.type == "string":
                return f"; did you mean {str(value)!r}?"
            with suppress(TypeError):
                if re.fullmatch(r"-?[\d.]+|true|false", value):
                    return f"; did you mean {value}, without quotes?"
    return "; compare values of the same type"


def _path_to(name: str, properties: Mapping[str, Schema]) -> str:
    """Return the path of a field with this name one level down, such as `metadata.name`."""
    paths = (f"{parent}.{name}" for parent, schema in properties.items() if name in (schema.properties() or ()))
    return next(paths, "")


def _either(schemas: list[Schema]) -> Schema:
    """Return the schema of a value that has one of these schemas."""
    plain = [replace(each, constants=(), is_constant=False) for each in schemas]
    if not plain:
        return ANY
    common = Schema(plain[0].type) if len({each.type for each in plain}) == 1 else ANY
    if all(each == plain[0] for each in plain):
        common = plain[0]
    constants = tuple(dict.fromkeys(value for each in schemas for value in each.constants))
    return replace(common, constants=constants, is_constant=all(each.is_constant for each in schemas))


def _narrowed(scope: Scope, condition: Node, *, holds: bool) -> dict[str, Schema]:
    """Give entries of `history` and `journal` the fields of the resource or kind that the condition requires."""
    narrowed = dict(scope)
    for name, values in _required(condition, holds=holds):
        variable, _, field = name.partition(".")
        match scope.get(variable, ANY).source, field:
            case "history", "resource":
                narrowed[variable] = write_schema(values)
            case "journal", "kind":
                narrowed[variable] = event_schema(values)
    return narrowed


def _required(condition: Node, *, holds: bool) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield each field that has one of some literal values whenever the condition has the value `holds`."""
    match condition:
        case Node(Kind.LOGICAL, _, sign, operands) if (sign == "&&") == holds:
            for operand in operands:
                yield from _required(operand, holds=holds)
        case Node(Kind.CALL, _, "!_", (operand,)):
            yield from _required(operand, holds=not holds)
        case Node(Kind.CALL, _, "_==_" | "_!=_" as sign, (one, other)) if (sign == "_==_") == holds:
            for field, literal in ((one, other), (other, one)):
                if literal.kind is Kind.LITERAL:
                    yield field.qualified_name, (literal.value,)
        case Node(Kind.CALL, _, "@in", (field, Node(Kind.LIST, _, _, items))) if holds:
            if all(item.kind is Kind.LITERAL for item in items):
                yield field.qualified_name, tuple(item.value for item in items)
