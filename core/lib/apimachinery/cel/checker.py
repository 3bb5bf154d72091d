"""Infers the type of each node of a tree, and selects the overloads that each call can reach."""

from collections.abc import Callable, Mapping, Sequence

from core.lib.apimachinery.cel import types
from core.lib.apimachinery.cel.errors import ISSUES_MAX, CompileError, EvaluationError, Issue
from core.lib.apimachinery.cel.functions import FUNCTIONS, Overload
from core.lib.apimachinery.cel.library.times import parse_duration, parse_timestamp
from core.lib.apimachinery.cel.tree import Kind, Node
from core.lib.apimachinery.cel.types import BOOL, DYN, ERROR, INT, OPTIONAL, STRING, Type, list_of, map_of, optional_of
from core.lib.apimachinery.cel.values import type_name
from core.lib.apimachinery.re2 import PatternError
from core.lib.apimachinery.re2.syntax import parse as parse_pattern

COMPLEXITY_MAX = 30  # of a type, which can otherwise double with each macro
TYPE_NAMES = frozenset(
    {*types.NOT_NULLABLE, *types.SHORT_NAMES, OPTIONAL, "net.IP", "net.CIDR"},
)
JSON_PATCH = types.object_of("JSONPatch", {"op": STRING, "path": STRING, "from": STRING, "value": DYN})
LITERAL_PARSERS: dict[str, Callable[[str], object]] = {"duration": parse_duration, "timestamp": parse_timestamp}
LITERAL_PARSERS |= dict.fromkeys((".matches", ".find", ".findAll"), parse_pattern)
UNDECLARED = "undeclared reference to '{}' (in container '')"


def check(source: str, tree: Node, variables: Mapping[str, Type], *, mutating: bool) -> None:
    """Annotate the tree. Only with `mutating` can it construct `Object` and `JSONPatch`. Raises CompileError."""
    Checker(source, dict(variables), mutating).check(tree)


class Checker:
    """Checks one expression by the rules of Kubernetes."""

    functions: Mapping[str, Sequence[Overload]] = FUNCTIONS
    checks_literals = True

    def __init__(self, source: str, variables: dict[str, Type], mutating: bool) -> None:
        self.source, self.variables, self.mutating = source, variables, mutating
        self.issues: list[Issue] = []
        self.literal_issues: list[Issue] = []  # reported only for an expression whose types are correct
        self.allows_mixed_literals = False
        self.parameters = 0

    def check(self, tree: Node) -> None:
        """Annotate the tree. Raises CompileError."""
        self.infer(tree)
        if self.issues or (self.checks_literals and self.literal_issues):
            raise CompileError(self.source, self.issues or self.literal_issues)
        for node in tree.walk():
            node.type = types.substitute(node.type, {}, DYN)

    def report(self, node: Node, message: str) -> Type:
        """Record an issue, and return the type of an invalid expression."""
        self.issues.append((node.at, message))
        if len(self.issues) >= ISSUES_MAX:
            raise CompileError(self.source, self.issues)
        return ERROR

    def _unknown(self) -> Type:
        self.parameters += 1
        return Type(f"${self.parameters}")

    def infer(self, node: Node) -> Type:
        """Set and return the type of a node."""
        match node.kind:
            case Kind.LITERAL:
                found = Type(type_name(node.value))
            case Kind.NAME:
                found = self._name(node)
            case Kind.SELECT | Kind.SELECT_OPTIONAL | Kind.HAS:
                found = self._select(node)
            case Kind.CALL:
                found = self._call(node)
            case Kind.LOGICAL:
                for child in node.children:
                    self._require(child, self.infer(child), BOOL)
                found = BOOL
            case Kind.LIST:
                found = list_of(self.common(node.children, node.value))
            case Kind.MAP:
                keys = self.common(node.children[::2], [False] * len(node.value))
                found = map_of(keys, self.common(node.children[1::2], node.value))
            case Kind.OBJECT:
                found = self.construct(node)
            case Kind.MACRO:
                found = self._macro(node)
        node.type = found if types.complexity(found) <= COMPLEXITY_MAX else DYN
        return node.type

    def _require(self, node: Node, found: Type, wanted: Type) -> None:
        if not types.unify(found, wanted, {}):
            self.report(node, _mismatch(wanted, found))

    def _name(self, node: Node) -> Type:
        if node.value in self.variables:
            return self.variables[node.value]
        if node.value not in TYPE_NAMES:
            return self.report(node, UNDECLARED.format(node.value))
        node.kind, node.value = Kind.LITERAL, Type(node.value)
        return Type("type", (node.value,))

    def _select(self, node: Node) -> Type:
        if (name := node.qualified_name) in self.variables or name in TYPE_NAMES:
            node.kind, node.value, node.children = Kind.NAME, name, ()
            return self._name(node)
        operand = self.infer(node.children[0])
        is_optional = operand.name == OPTIONAL
        if is_optional:
            operand = operand.parameters[0]
        if operand.name == "map":
            found = operand.parameters[1]
        elif operand.fields is not None:
            found = operand.fields.get(node.value) or self.report(node, f"undefined field '{node.value}'")
        elif operand == ERROR:
            found = ERROR
        elif operand == DYN or operand.is_parameter or _is_object(operand.name):
            found = DYN
        else:
            found = self.report(node, f"type '{_shown(operand)}' does not support field selection")
        if node.kind is Kind.HAS:
            return BOOL
        return optional_of(found) if is_optional or node.kind is Kind.SELECT_OPTIONAL else found

    def _call(self, node: Node) -> Type:
        name, allowed = node.value, self.allows_mixed_literals
        self.allows_mixed_literals |= name == ".format"
        arguments = [self.infer(child) for child in node.children]
        self.allows_mixed_literals = allowed
        plain = name.removeprefix(".")
        if (plain not in self.functions and f".{plain}" not in self.functions) or (
            name == "jsonpatch.escapeKey" and not self.mutating
        ):
            return self.report(node, UNDECLARED.format(plain))
        results = []
        for overload in self.functions.get(name, ()):
            bindings: types.Bindings = {}
            if len(arguments) == len(overload.parameters) and all(
                types.unify(parameter, argument, bindings)
                for parameter, argument in zip(overload.parameters, arguments, strict=True)
            ):
                node.overloads += (overload,)
                result = types.substitute(overload.result, bindings)
                results.append(types.substitute(result, {"$T": self._unknown(), "$K": DYN}))
        if not results:
            shown = [_shown(argument) for argument in arguments]
            receiver = f"{shown.pop(0)}." if name[0] == "." else ""
            return self.report(node, _no_overload(plain, f"{receiver}({', '.join(shown)})"))
        self._check_literal_argument(node)
        return results[0] if all(result == results[0] for result in results) else DYN

    def _check_literal_argument(self, node: Node) -> None:
        if node.value in LITERAL_PARSERS and (last := node.children[-1]).kind is Kind.LITERAL and last.type == STRING:
            try:
                LITERAL_PARSERS[node.value](last.value)
            except EvaluationError, PatternError:
                self.literal_issues.append((last.at, f"invalid {node.value.removeprefix('.')} argument"))

    def _entry(self, node: Node, is_optional: bool) -> Type:
        found = self.infer(node)
        if not is_optional or found in (DYN, ERROR):
            return found
        return (
            found.parameters[0] if found.name == OPTIONAL else self.report(node, _mismatch(optional_of(found), found))
        )

    def common(self, nodes: Sequence[Node], optional: Sequence[bool]) -> Type:
        """Return the type of the items of a literal. Kubernetes requires that they all have the same."""
        found = [self._entry(node, flag) for node, flag in zip(nodes, optional, strict=True)]
        result, is_reported = found[0] if found else self._unknown(), self.allows_mixed_literals
        for node, each in zip(nodes[1:], found[1:], strict=True):
            is_compatible = types.unify(result, each, {})
            is_same = each == found[0] or (is_compatible and "$" in f"{each}{found[0]}")
            if not is_same and not is_reported:
                self.literal_issues.append((node.at, _mismatch(found[0], each)))
                is_reported = True
            result = types.most_general(result, each) if is_compatible else DYN
        return result

    def construct(self, node: Node) -> Type:
        """Return the type of an object literal."""
        (name,) = node.names
        if not self.mutating or not (name == JSON_PATCH.name or _is_object(name)):
            return self.report(node, UNDECLARED.format(name))
        for key, value, is_optional in zip(node.children[::2], node.children[1::2], node.value, strict=True):
            found = self._entry(value, is_optional)
            if name == JSON_PATCH.name:
                wanted = (JSON_PATCH.fields or {}).get(key.value) or self.report(key, f"undefined field '{key.value}'")
                if not types.unify(found, wanted, {}):
                    self.report(
                        key, f"expected type of field '{key.value}' is '{wanted}' but provided type is '{found}'"
                    )
        return JSON_PATCH if name == JSON_PATCH.name else Type(name)

    def _macro(self, node: Node) -> Type:
        name, (receiver, *expressions) = node.value, node.children
        key, item = self.iterated(node, self.infer(receiver))
        variables = (key, item) if len(node.names) == 2 else (key if receiver.type.name == "map" else item,)
        outer = self.variables
        self.variables = outer | dict(zip(node.names, variables, strict=True))
        found = [self.infer(expression) for expression in expressions]
        self.variables = outer
        if name in ("all", "exists"):
            self._require(expressions[0], found[0], BOOL)
        elif (name in ("exists_one", "filter") or len(found) == 2) and not types.unify(found[0], BOOL, {}):
            result = _shown(INT if name == "exists_one" else list_of(variables[0] if name == "filter" else found[-1]))
            self.report(node, _no_overload("_?_:_", f"({_shown(found[0])}, {result}, {result})"))
        if name in ("optFlatMap", "transformMapEntry"):
            self._require(expressions[-1], found[-1], optional_of(DYN) if name == "optFlatMap" else map_of(DYN, DYN))
            return found[-1]
        if name in ("map", "transformList", "filter"):
            return list_of(variables[0] if name == "filter" else found[-1])
        return {"transformMap": map_of(key, found[-1]), "optMap": optional_of(found[-1])}.get(name, BOOL)

    def iterated(self, node: Node, receiver: Type) -> tuple[Type, Type]:
        """Return the types of the keys or indexes, and of the items."""
        if receiver in (DYN, ERROR) or receiver.is_parameter:
            return DYN, DYN
        if node.value.startswith("opt"):
            if receiver.name == OPTIONAL:
                return DYN, receiver.parameters[0]
            return ERROR, self.report(node, _no_overload("hasValue", f"{_shown(receiver)}.()"))
        if receiver.name in ("list", "map"):
            return INT if receiver.name == "list" else receiver.parameters[0], receiver.parameters[-1]
        message = f"expression of type '{receiver}' cannot be range of a comprehension (must be list, map, or dynamic)"
        return ERROR, self.report(node.children[0], message)


def _is_object(name: str) -> bool:
    return name.partition(".")[0] == "Object"


def _shown(type_: Type) -> str:
    return str(types.substitute(type_, {}, DYN))


def _mismatch(wanted: Type, found: Type) -> str:
    return f"expected type '{_shown(wanted)}' but found '{_shown(found)}'"


def _no_overload(name: str, signature: str) -> str:
    return f"found no matching overload for '{name}' applied to '{signature}'"
