"""Finds the comparison that keeps a goal's CEL expression from being true. Pure.

It follows the first false operand of `&&`, the first item that fails an `all`, and the item that gets furthest in an
`exists`.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from difflib import SequenceMatcher
from typing import Any, NamedTuple

from core.lib.apimachinery.cel import CostLimitExceeded, EvaluationError
from core.lib.apimachinery.cel.standard import DuplicateKeyError, PartEvaluator
from core.lib.apimachinery.cel.tree import Kind, Node
from core.lib.apimachinery.cel.values import Opaque, Optional
from core.lib.apimachinery.steps import StepCounter, StepLimitExceeded, counting
from core.lib.kube.objects import Obj
from core.teaching.expressions.expression_text import name_of, source_text, value_text
from core.teaching.expressions.functions import added_functions
from core.teaching.expressions.mismatch import Mismatch, excerpt

STEPS_MAX = 300_000
TYPO_RATIO = 0.6  # of similarity, from which another name counts as a misspelling
IDENTITY = (".metadata.name", ".metadata.namespace")
EXPECTED = {
    "_==_": "{}",
    "_!=_": "≠ {}",
    "_<_": "< {}",
    "_<=_": "≤ {}",
    "_>_": "> {}",
    "_>=_": "≥ {}",
    "@in": "∈ {}",
    ".startsWith": "{}…",
    ".endsWith": "…{}",
    ".contains": "…{}…",
    ".matches": "~ {}",
}
MIRRORED = {"_==_": "{}", "_!=_": "≠ {}", "_<_": "> {}", "_<=_": "≥ {}", "_>_": "< {}", "_>=_": "≤ {}"}
MIRRORED["@in"] = "[…, {}, …]"


class Explanation(NamedTuple):
    """`is_absent` means that the object does not exist. `progress` counts the operands of each `&&` that were true.

    `obj` is the object whose field at `path` was compared. `missing` is the resource, the namespace and the name of an
    object that the expression asks for in vain.
    """

    mismatch: Mismatch
    is_absent: bool = False
    progress: tuple[int, ...] = ()
    obj: Obj | None = None
    path: str = ""
    missing: tuple[str, str, str] | None = None


@dataclass(frozen=True, slots=True)
class Scope:
    """The variables at a node. `labels` indicate what each variable of a macro stands for, such as `pods/web`."""

    evaluator: PartEvaluator
    variables: Mapping[str, Any]
    labels: Mapping[str, str] = field(default_factory=dict)

    def value(self, node: Node) -> Any:
        """Return the value of a node, or None if it reads something that does not exist."""
        try:
            value = self.evaluator.evaluate(node, self.variables)
        except EvaluationError:
            return None
        if isinstance(value, Optional):
            return value.value if value.is_present else None
        if isinstance(value, Opaque):  # such as `quantity('1Gi')`, which its argument shows best
            return self.value(node.children[0]) if len(node.children) == 1 else "…"
        return value

    def text(self, node: Node) -> str:
        """Return the source of a node."""
        return excerpt(source_text(node, self.labels))

    def bind(self, name: str, value: Any, label: str) -> Scope:
        """Return the scope inside a macro."""
        return replace(self, variables={**self.variables, name: value}, labels={**self.labels, name: label})


def explain(tree: Node, variables: Mapping[str, Any], connect: Callable[..., Any]) -> Explanation | None:
    """Explain an expression that is not true. Return None if that takes too long."""
    try:
        with counting(StepCounter(limit=STEPS_MAX)):
            return _explain(tree, Scope(PartEvaluator(added_functions(connect)), variables))
    except StepLimitExceeded, CostLimitExceeded, DuplicateKeyError, RecursionError:
        return None


def _explain(node: Node, scope: Scope) -> Explanation:
    match node.kind, node.value:
        case Kind.LOGICAL, "&&":
            failing = (index for index, each in enumerate(node.children) if scope.value(each) is not True)
            index = next(failing, 0)
            found = _explain(node.children[index], scope)
            return found._replace(progress=(index, *found.progress))
        case Kind.LOGICAL, _:
            return max((_explain(each, scope) for each in reversed(node.children)), key=_rank)
        case Kind.MACRO, ("exists" | "all") if len(node.names) == 1:
            return _quantifier(node, scope)
        case Kind.CALL, "!_":
            return Explanation(_negation(node.children[0], scope))
        case Kind.CALL, name if name in EXPECTED:
            return _comparison(node, scope)
        case Kind.HAS, _:
            return Explanation(Mismatch(scope.text(node), "", "≠ null"))
    return Explanation(Mismatch(scope.text(node), value_text(scope.value(node)), "true"))


def _rank(explanation: Explanation) -> tuple[bool, tuple[int, ...]]:
    return not explanation.is_absent, explanation.progress


def _items(macro: Node, scope: Scope) -> Iterator[Scope]:
    items, label = scope.value(macro.children[0]), scope.text(macro.children[0])
    for index, item in enumerate(items if isinstance(items, list | dict) else ()):
        if name := name_of(item):
            yield scope.bind(macro.names[0], item, f"{label.partition('.')[0]}/{name} ")
        else:
            yield scope.bind(macro.names[0], item, f"{label}[{index}]")


def _quantifier(node: Node, scope: Scope) -> Explanation:
    items, condition = node.children
    failing = (_explain_item(node, each) for each in _items(node, scope) if each.value(condition) is not True)
    best = next(failing, None) if node.value == "all" else max(failing, key=_rank, default=None)
    operands = condition.children if (condition.kind, condition.value) == (Kind.LOGICAL, "&&") else (condition,)
    missing = _missing(node, operands, scope)
    if best is not None and (node.value == "all" or not best.is_absent):
        return best._replace(obj=None, missing=missing) if missing else best
    empty = scope.bind(node.names[0], None, "")
    wanted = [_explain(each, empty).mismatch for each in operands]
    named = [each for each in wanted if each.subject in IDENTITY] or wanted[:1]
    expected = ", ".join(f"{each.subject} {each.expected}".strip() for each in named)
    return Explanation(Mismatch(scope.text(items), "", excerpt(expected)), is_absent=not scope.labels, missing=missing)


def _explain_item(macro: Node, scope: Scope) -> Explanation:
    """An item that fails the first test of an `exists` need not be the object that the goal is about."""
    found = _explain(macro.children[1], scope)
    item, label = scope.variables[macro.names[0]], scope.labels[macro.names[0]]
    is_meant = macro.value == "all" or any(found.progress[:1])
    if is_meant and name_of(item) and "kind" in item and found.mismatch.subject.startswith(label):
        return found._replace(obj=item, path=found.mismatch.subject.removeprefix(label))
    return found


def _missing(macro: Node, operands: Sequence[Node], scope: Scope) -> tuple[str, str, str] | None:
    """Return the object that an `exists` over a whole resource names, unless it exists."""
    items, unnamed = macro.children[0], scope.bind(macro.names[0], None, "")
    if (
        macro.value != "exists"
        or items.kind is Kind.MACRO
        or [each.value for each in items.children[:1]] != ["objects"]
    ):
        return None
    comparisons = (each for each in operands if (each.kind, each.value) == (Kind.CALL, "_==_"))
    tests = {path: each for each in comparisons if (path := unnamed.text(each.children[0])) in IDENTITY}
    name, namespace = (unnamed.value(tests[path].children[1]) if path in tests else "" for path in IDENTITY)
    if not name or namespace is None or any(all(map(each.value, tests.values())) for each in _items(macro, scope)):
        return None
    return scope.text(items), namespace, name


def _comparison(node: Node, scope: Scope) -> Explanation:
    (actual, wanted), pattern = node.children, EXPECTED[node.value]
    if actual.kind is Kind.LITERAL and node.value in MIRRORED:
        actual, wanted, pattern = wanted, actual, MIRRORED[node.value]
    found, expected = scope.value(actual), scope.value(wanted)
    shown = round(found, 3) if isinstance(found, float) else found
    subject = scope.text(actual)
    is_other = subject.endswith(IDENTITY) and SequenceMatcher(None, str(found), str(expected)).ratio() < TYPO_RATIO
    mismatch = Mismatch(subject, value_text(shown), pattern.format(value_text(expected) or scope.text(wanted)))
    return Explanation(mismatch, is_absent=is_other)


def _negation(node: Node, scope: Scope) -> Mismatch:
    if (node.kind, node.value) == (Kind.MACRO, "exists") and len(node.names) == 1:
        matches = [each.variables[node.names[0]] for each in _items(node, scope) if each.value(node.children[1])]
        return Mismatch(f"{scope.text(node.children[0])}.filter(…)", value_text(matches), "[]")
    if node.kind is Kind.HAS and isinstance(owner := scope.value(node.children[0]), dict):
        return Mismatch(scope.text(node), value_text(owner.get(node.value)), "null")
    return Mismatch(scope.text(node), value_text(scope.value(node)), "false")
