"""expr: evaluates an expression whose tokens are its arguments."""

import operator
import re
from collections.abc import Callable
from typing import Any, NoReturn

from core.linux.kernel.calls import System
from core.linux.programs.options import fail
from core.linux.programs.patterns import BASIC, PatternError, compile_pattern

INTEGER = re.compile(r"-?\d{1,18}", re.ASCII)
COMPARISONS: dict[str, Callable[[Any, Any], bool]] = {
    "=": operator.eq,
    "==": operator.eq,
    "!=": operator.ne,
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
}
LEVELS = (("|",), ("&",), tuple(COMPARISONS), ("+", "-"), ("*", "/", "%"), (":",))


def main(system: System) -> int:
    """Return 1 if the result is empty or zero."""
    parser = _Expression(system)
    value = parser.binary(0)
    if parser.words:
        parser.refuse("syntax error")
    system.print(value)
    return int(_is_null(value))


def _is_null(value: str) -> bool:
    return not value or (INTEGER.fullmatch(value) is not None and not int(value))


class _Expression:
    def __init__(self, system: System) -> None:
        self.system = system
        self.words = list(reversed(system.argv[1:]))

    def refuse(self, message: str) -> NoReturn:
        fail(self.system, message, 2)

    def binary(self, level: int) -> str:
        if level == len(LEVELS):
            return self._operand()
        value = self.binary(level + 1)
        while self.words and self.words[-1] in LEVELS[level]:
            value = self._apply(self.words.pop(), value, self.binary(level + 1))
        return value

    def _operand(self) -> str:
        word = self.words.pop() if self.words else self.refuse("syntax error")
        if word == "(":
            value = self.binary(0)
            return value if self.words and self.words.pop() == ")" else self.refuse("syntax error")
        if word == "length" and self.words:
            return str(len(self._operand()))
        if word == "match" and self.words:
            return self._apply(":", self._operand(), self._operand())
        if word == "substr" and self.words:
            text, start, length = self._operand(), self._integer(self._operand()), self._integer(self._operand())
            return text[start - 1 : start - 1 + length] if start > 0 and length > 0 else ""
        if word == "index" and self.words:
            text, wanted = self._operand(), set(self._operand())
            return str(next((at for at, char in enumerate(text, 1) if char in wanted), 0))
        return word

    def _integer(self, text: str) -> int:
        return int(text) if INTEGER.fullmatch(text) else self.refuse("non-numeric argument")

    def _apply(self, name: str, left: str, right: str) -> str:
        if name == "|":
            return left if not _is_null(left) else right if not _is_null(right) else "0"
        if name == "&":
            return "0" if _is_null(left) or _is_null(right) else left
        if name in COMPARISONS:
            convert = int if INTEGER.fullmatch(left) and INTEGER.fullmatch(right) else str
            return str(int(COMPARISONS[name](convert(left), convert(right))))
        if name == ":":
            return self._match(left, right)
        one, other = self._integer(left), self._integer(right)
        if name in "+-*":
            return str(one + other if name == "+" else one - other if name == "-" else one * other)
        if not other:
            self.refuse("division by zero")
        quotient = abs(one) // abs(other) * (1 if (one < 0) == (other < 0) else -1)
        return str(quotient if name == "/" else one - quotient * other)

    def _match(self, text: str, source: str) -> str:
        try:
            pattern = compile_pattern(self.system, "^" + source.removeprefix("^"), BASIC)
        except PatternError as error:
            self.refuse(str(error))
        found = pattern.search(text)
        return (found and found[1]) or "" if pattern.compiled.groups else str(found.end() if found else 0)
