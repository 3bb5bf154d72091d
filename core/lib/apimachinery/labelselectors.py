"""Label selectors as text, `app=web,tier in (front,back),!canary`: what `kubectl get -l` sends, compiled to a test.

Reference: apimachinery `pkg/labels/selector.go`, whose parser this follows, so that each fault is told in its words. `in`
and `notin` are operators only behind a key: everywhere else they are names like any other.
"""

import re
from collections.abc import Iterator
from typing import Final, NamedTuple

from core.lib.apimachinery import formats
from core.lib.apimachinery.causes import Cause, aggregate, invalid_value
from core.lib.kube.errors import BadRequest
from core.lib.kube.numbers import int64
from core.lib.kube.selectors import COMPARING, LabelTest, all_of

FOUND = "found '{found}', expected: {expected}"
FIRST, FURTHER, LAST = "!, identifier, or 'end of string'", "identifier after ','", "',' or 'end of string'"
BAD_REQUIREMENT = "unable to parse requirement: {fault}"
NO_LIST = "found '{found}' expected: '('"
FIRST_VALUE, FURTHER_VALUE, AFTER_VALUE = "',', ')' or identifier", "',', or identifier", "',' or ')'"
NO_INTEGER = "for 'Gt', 'Lt' operators, the value must be an integer"
NOWHERE = "<nil>"  # Go's path of a fault that is in no field

TOKENS: Final = re.compile(r"==|!=|[=!(),<>]|[^ \t\r\n=!(),<>]+")
SIGNS: Final = frozenset(("==", "!=", *"=!(),<>", ""))  # tokens that are no identifiers; '' is the end of the text
OPERATORS: Final = {"in": "In", "notin": "NotIn", "=": "In", "==": "In", "!=": "NotIn", ">": "Gt", "<": "Lt"}
EXPECTED_OPERATORS = "in, notin, =, ==, !=, gt, lt"


class Requirement(NamedTuple):
    """One term of a selector. `sign` is the operator as written between the key and the values, if there is one."""

    key: str
    operator: str
    values: frozenset[str] = frozenset()
    sign: str = ""


class _Tokens:
    """The identifiers and signs of a text, one after the other; behind the last is '' without end."""

    def __init__(self, text: str) -> None:
        self.rest = TOKENS.findall(text)[::-1]

    @property
    def next(self) -> str:
        return self.rest[-1] if self.rest else ""

    def take(self) -> str:
        return self.rest.pop() if self.rest else ""

    def identifier(self) -> str:
        token = self.take()
        if token in SIGNS:
            raise _bad(FOUND.format(found=token, expected="identifier"))
        return token


def label_selector(text: str) -> LabelTest:
    """A test of an object's labels. Raises BadRequest."""
    return all_of([COMPARING[each.operator](each.key, each.values) for each in parse_requirements(text)])


def parse_requirements(text: str) -> list[Requirement]:
    """Return the terms of a selector, in the order written. Raises BadRequest."""
    tokens = _Tokens(text)
    if not tokens.next:
        return []
    requirements = [_requirement(tokens, FIRST)]
    while tokens.next == ",":
        tokens.take()
        requirements.append(_requirement(tokens, FURTHER))
    if tokens.next:
        raise BadRequest(FOUND.format(found=tokens.next, expected=LAST))
    return requirements


def _requirement(tokens: _Tokens, expected: str) -> Requirement:
    if tokens.next != "!" and tokens.next in SIGNS:
        raise BadRequest(FOUND.format(found=tokens.next, expected=expected))
    is_absent = tokens.next == "!"
    if is_absent:
        tokens.take()
    key = tokens.identifier()
    if fault := formats.qualified_name(key):
        raise _bad(str(invalid_value(NOWHERE, key, fault)))
    if is_absent or tokens.next in (",", ""):
        return Requirement(key, "DoesNotExist" if is_absent else "Exists")
    sign = tokens.take()
    if sign not in OPERATORS:
        raise _bad(FOUND.format(found=sign, expected=EXPECTED_OPERATORS))
    values = _values(tokens) if sign in ("in", "notin") else _value(tokens)
    if causes := list(_value_causes(key, OPERATORS[sign], sorted(values))):
        raise _bad(aggregate(causes))
    return Requirement(key, OPERATORS[sign], values, sign)


def _value(tokens: _Tokens) -> frozenset[str]:
    """Behind `=` and its like; nothing there is the empty value."""
    return frozenset({"" if tokens.next in (",", "") else tokens.identifier()})


def _values(tokens: _Tokens) -> frozenset[str]:
    """`(a,b)`, behind `in` and `notin`; nothing between two signs is the empty value."""
    sign = tokens.take()
    if sign != "(":
        raise _bad(NO_LIST.format(found=sign))
    values: set[str] = set()
    expected = FIRST_VALUE
    while sign != ")":
        if tokens.next in SIGNS:
            values.add("")
        else:
            values.add(tokens.take())
            expected = AFTER_VALUE
        sign = tokens.take()
        if sign not in (",", ")"):
            raise _bad(FOUND.format(found=sign, expected=expected))
        expected = FURTHER_VALUE
    return frozenset(values)


def _value_causes(key: str, operator: str, values: list[str]) -> Iterator[Cause]:
    for index, value in enumerate(values):
        if operator in ("Gt", "Lt") and int64(value) is None:
            yield invalid_value(f"values[{index}]", value, NO_INTEGER)
        if fault := formats.label_value(value):
            yield invalid_value(f"values[{index}][{key}]", value, fault)


def _bad(fault: str) -> BadRequest:
    return BadRequest(BAD_REQUIREMENT.format(fault=fault))
