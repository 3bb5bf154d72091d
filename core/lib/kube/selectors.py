"""Selecting by labels: a LabelSelector, as Services, workloads, budgets and policies hold one, compiled to a test.

Reference: apimachinery `pkg/labels/selector.go`, `LabelSelectorAsSelector`. Selectors written as text are read in
`labelselectors`, those of fields in `fieldselectors`.
"""

from collections.abc import Callable, Mapping
from typing import Any, Final

from core.lib.kube.numbers import int64

Labels = Mapping[str, str]
LabelTest = Callable[[Labels], bool]
Operators = Mapping[str, Callable[[str, frozenset[str]], LabelTest]]
"""The name of an operator → what makes a test of a key and values."""


def _compares(key: str, values: frozenset[str], greater: bool) -> LabelTest:
    bounds = [int64(value) for value in values]

    def test(labels: Labels) -> bool:
        actual = int64(labels.get(key, ""))
        if actual is None or len(bounds) != 1 or bounds[0] is None:
            return False
        return actual > bounds[0] if greater else actual < bounds[0]

    return test


OPERATORS: Final[Operators] = {
    "In": lambda key, values: lambda labels: labels.get(key) in values,
    "NotIn": lambda key, values: lambda labels: labels.get(key) not in values,
    "Exists": lambda key, values: lambda labels: key in labels,
    "DoesNotExist": lambda key, values: lambda labels: key not in labels,
}
COMPARING: Final[Operators] = {
    **OPERATORS,
    "Gt": lambda key, values: _compares(key, values, greater=True),
    "Lt": lambda key, values: _compares(key, values, greater=False),
}
"""Selectors of nodes, and those written as text, may also compare whole numbers."""


def requirement(expression: Mapping[str, Any], operators: Operators = OPERATORS) -> LabelTest:
    """One `{key, operator, values}`. What is not understood matches nothing: not all selectors are checked before."""
    operator = operators.get(expression.get("operator", ""))
    if operator is None:
        return lambda labels: False
    return operator(expression.get("key", ""), frozenset(expression.get("values") or ()))


def all_of(tests: list[LabelTest]) -> LabelTest:
    """One test out of many; without any it is always true."""
    if len(tests) == 1:
        return tests[0]
    return lambda labels: all(test(labels) for test in tests)


def object_selector(selector: Mapping[str, Any] | None) -> LabelTest:
    """Compile a LabelSelector object (`matchLabels`, `matchExpressions`). None selects nothing, an empty one everything."""
    if selector is None:
        return lambda labels: False
    wanted = dict(selector.get("matchLabels") or {})
    tests = [requirement(expression) for expression in selector.get("matchExpressions") or ()]
    if wanted:
        tests.append(set_selector(wanted))
    return all_of(tests)


def set_selector(wanted: Labels) -> LabelTest:
    """Every label of `wanted`, as in a Service's or a ReplicationController's selector."""
    pairs = tuple(wanted.items())
    return lambda labels: all(labels.get(key) == value for key, value in pairs)


def matches(selector: Mapping[str, Any] | None, labels: Labels) -> bool:
    """Whether a LabelSelector object selects `labels`."""
    return object_selector(selector)(labels)


def selector_text(selector: Mapping[str, Any] | None) -> str:
    """A label selector as one line, as `kubectl get` prints it, ordered by key: `a=1,b in (x,y),!c`."""
    parts = [f"{key}={value}" for key, value in sorted(((selector or {}).get("matchLabels") or {}).items())]
    for rule in (selector or {}).get("matchExpressions") or ():
        key, values = rule["key"], ",".join(sorted(rule.get("values") or ()))
        match rule["operator"]:
            case "Exists":
                parts.append(key)
            case "DoesNotExist":
                parts.append(f"!{key}")
            case operator:
                parts.append(f"{key} {operator.lower()} ({values})")
    return ",".join(sorted(parts, key=lambda part: part.lstrip("!").replace("=", " ").partition(" ")[0])) or "<none>"
