"""Estimates the worst-case cost of an expression from the sizes that a schema allows, as Kubernetes does."""

from collections.abc import Mapping
from typing import NamedTuple

from core.lib.apimachinery.cel.frames import LIST_COST, MAP_COST
from core.lib.apimachinery.cel.functions import regex_cost, tenth
from core.lib.apimachinery.cel.macros import ITERATION_COSTS, RESULT_COSTS
from core.lib.apimachinery.cel.parser import CONDITIONAL
from core.lib.apimachinery.cel.tree import Kind, Node
from core.lib.apimachinery.cel.types import Type
from core.lib.apimachinery.cel.values import UINT_MAX, size

UNKNOWN = UINT_MAX
FIXED_SIZE = frozenset({"bool", "int", "uint", "double", "google.protobuf.Duration", "google.protobuf.Timestamp"})
TEXT = ("string", "bytes")
COMPARISONS = frozenset({"_<_", "_<=_", "_>_", "_>=_"})
FORMAT_PATTERN_LENGTH = 128
SELF = "self"
"""Kubernetes gives its size to every name that is not a part of it, such as an item of a computed list."""


class Estimate(NamedTuple):
    """
    size        the most characters, items or entries of the value
    declared    the schema's type, if the value is a part of a variable
    item_size   the size of the largest item, for a list or map that the expression builds
    """

    cost: int
    size: int = UNKNOWN
    declared: Type | None = None
    item_size: int = UNKNOWN

    def part(self, index: int = -1) -> Estimate:
        """Return the estimate for an item, or with index 0 for a map's key."""
        if self.declared is not None and self.declared.parameters:
            return _of(self.declared.parameters[index])
        return Estimate(0, self.item_size)


Scope = Mapping[str, Estimate]


def max_cost(tree: Node, variables: Mapping[str, Type]) -> int:
    """Return the highest cost that an evaluation can have."""
    return _estimate(tree, {name: _of(type_) for name, type_ in variables.items()}).cost


def _of(declared: Type | None) -> Estimate:
    return Estimate(0) if declared is None else Estimate(0, declared.max_size, declared)


def _estimate(node: Node, scope: Scope) -> Estimate:
    found = _macro(node, scope) if node.kind is Kind.MACRO else _combine(node, scope)
    length = 1 if found.size == UNKNOWN and node.type.name in FIXED_SIZE else min(found.size, UNKNOWN)
    return found._replace(cost=min(found.cost, UNKNOWN), size=length)


def _combine(node: Node, scope: Scope) -> Estimate:
    parts = [_estimate(child, scope) for child in node.children]
    cost = sum(part.cost for part in parts)
    match node.kind:
        case Kind.LITERAL:
            return Estimate(1, scope[SELF].size) if isinstance(node.value, Type) else Estimate(0, size(node.value))
        case Kind.NAME:
            return scope[node.value]._replace(cost=1)
        case Kind.SELECT:
            operand, fields = node.children[0].type, parts[0].declared and parts[0].declared.fields
            is_counted = operand.name == "map" or operand.fields is not None
            return _of(fields.get(node.value) if fields else None)._replace(cost=cost + is_counted)
        case Kind.SELECT_OPTIONAL:
            return Estimate(cost + 1)
        case Kind.LIST | Kind.MAP:
            base = LIST_COST if node.kind is Kind.LIST else MAP_COST
            return Estimate(cost + base, len(node.value), None, max((part.size for part in parts), default=0))
        case Kind.CALL if node.value == CONDITIONAL:
            condition, one, other = parts
            cost = condition.cost + max(one.cost, other.cost)
            return Estimate(cost, max(one.size, other.size), None, max(one.item_size, other.item_size))
        case Kind.CALL:
            found = _operator(node, parts) or _text_function(node, parts) or _list_function(node, parts) or Estimate(1)
            return found._replace(cost=cost + found.cost)
    return Estimate(cost)


def _operator(node: Node, parts: list[Estimate]) -> Estimate | None:
    name, sizes = node.value, [part.size for part in parts]
    takes = {overload.parameters[-1].name for overload in node.overloads if overload.parameters}
    if name in ("_==_", "_!=_"):
        is_library_type = node.children[0].type.name.startswith(("net.", "kubernetes."))
        return Estimate(1 if is_library_type and name == "_==_" else tenth(min(sizes)))
    if name in COMPARISONS and takes.intersection(TEXT):
        return Estimate(max(tenth(min(sizes)), len(takes) > 1))
    if name == "_+_" and takes.intersection(TEXT):
        return Estimate(tenth(min(sum(sizes), UNKNOWN)), sum(sizes))
    if name == "_+_" and "list" in takes:
        return Estimate(1, sum(sizes), None, max(part.item_size for part in parts))
    if name == "@in" and "list" in takes:
        return Estimate(sizes[1])
    if name == "_[_]":
        return parts[0].part()._replace(cost=1)
    if name == "dyn":
        return parts[0]._replace(cost=1, declared=None)
    if name == "string" and "bytes" in takes:
        return Estimate(tenth(sizes[0]), sizes[0])
    if name == "bytes" and "string" in takes:
        return Estimate(tenth(sizes[0]), 4 * sizes[0])
    return None


def _text_function(node: Node, parts: list[Estimate]) -> Estimate | None:
    first, second, last = (parts[index].size if len(parts) > max(index, 0) else 0 for index in (0, 1, -1))
    match node.value:
        case ".startsWith" | ".endsWith":
            return Estimate(tenth(second))
        case ".contains":
            return Estimate(tenth(first) * tenth(second))
        case ".matches" | ".find" | ".findAll":
            return Estimate(regex_cost(first, second), UNKNOWN if node.value == ".matches" else first)
        case ".lowerAscii" | ".upperAscii" | ".substring" | ".trim" | "url":
            return Estimate(tenth(first), first)
        case ".format" | "quantity" | "isQuantity" | "semver" | "isSemver" | "ip" | "isIP" | "cidr" | "isCIDR":
            return Estimate(tenth(first))
        case "ip.isCanonical":
            return Estimate(tenth(2 * first))
        case "strings.quote":
            return Estimate(tenth(first), 2 * first + 2)
        case ".split":
            is_limited = len(parts) == 3 and node.children[2].kind is Kind.LITERAL and node.children[2].value >= 0
            return Estimate(tenth(2 * first), node.children[2].value if is_limited else first)
        case ".replace":
            shortest, new = second if node.children[1].kind is Kind.LITERAL else 0, parts[2].size
            grown = first + (first + 1) * new if not shortest else max(first, -(-first // shortest) * new)
            return Estimate(tenth(2 * first), grown)
        case ".join":
            length = min(first * _item(parts[0]) + second * max(first - 1, 0), UNKNOWN)
            return Estimate(tenth(length), length)
        case ".validate":
            return Estimate(tenth(last) * FORMAT_PATTERN_LENGTH // 4)
        case ".containsIP" | ".containsCIDR":
            parsing = tenth(last) if node.children[1].type.name == "string" else 0
            return Estimate(parsing + (4 if node.value == ".containsIP" else 7))
    return None


def _item(items: Estimate) -> int:
    """Kubernetes' own functions know the size of a list's items only from a schema."""
    return UNKNOWN if items.declared is None else items.part().size


def _list_function(node: Node, parts: list[Estimate]) -> Estimate | None:
    length = parts[0].size if parts else 0
    match node.value:
        case ".isSorted" | ".sum" | ".min" | ".max" | ".indexOf" | ".lastIndexOf":
            receiver = node.children[0].type
            if receiver.name != "list":
                return Estimate(tenth(length))
            return Estimate(length * (1 + (tenth(_item(parts[0])) if receiver.parameters[0].name in TEXT else 0)))
        case "sets.contains" | "sets.intersects" | "sets.equivalent":
            return Estimate(1 + length * parts[1].size * (2 if node.value == "sets.equivalent" else 1))
    return None


def _macro(node: Node, scope: Scope) -> Estimate:
    name, receiver = node.value, _estimate(node.children[0], scope)
    is_map = node.children[0].type.name == "map"
    key = receiver.part(0) if is_map else Estimate(0)
    item = Estimate(0) if name.startswith("opt") else receiver.part()
    if receiver.declared is None and not name.startswith("opt"):
        key = item = scope[SELF]
    variables = (key, item) if len(node.names) == 2 else (key if is_map else item,)
    inner = {**scope, **dict(zip(node.names, variables, strict=True))}
    parts = [_estimate(child, inner) for child in node.children[1:]]
    step = sum(part.cost for part in parts) + ITERATION_COSTS.get(name, 0) + RESULT_COSTS.get(name, 0)
    if name.startswith("opt"):
        return Estimate(2 * receiver.cost + step + LIST_COST + 3)
    cost = receiver.cost + receiver.size * step + 1
    if node.type.name == "bool":
        return Estimate(cost + (name == "exists_one"))
    cost += MAP_COST if node.type.name == "map" else LIST_COST
    return Estimate(cost, receiver.size, None, (variables[0] if name == "filter" else parts[-1]).size)
