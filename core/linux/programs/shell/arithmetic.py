"""Arithmetic on 64-bit integers, parsed by precedence climbing."""

import operator
import re
from collections.abc import Callable
from functools import lru_cache
from typing import Any

from core.linux.programs.shell.flavors import BASH, DASH, ENDS_LINE, LimitError, Message, ShellError
from core.linux.programs.shell.limits import check_nesting

Tree = tuple[Any, ...]
Read = Callable[[str, str | None], int]
Write = Callable[[str, str | None, int], None]

LENGTH_MAX, TOKENS_MAX = 4096, 400
NUMBER = re.compile(r"[ \t\n]*[-+]?(?:0[xX][0-9a-fA-F]+|\d+)[ \t\n]*", re.ASCII)
_COMMON = r"<<=?|>>=?|&&|\|\||[-+*/%&|^<>=!]=?|[^ \t\n]"
TOKEN = re.compile(rf"\d[\w#@]*|[A-Za-z_]\w*(?:\[[^][]*\])?|\*\*|\+\+|--|{_COMMON}", re.ASCII)
DASH_TOKEN = re.compile(rf"\w+|{_COMMON}", re.ASCII)
VARIABLE = re.compile(r"([A-Za-z_]\w*)(?:\[(.*)\])?", re.ASCII | re.DOTALL)
DIGITS = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_"
LEVELS = (
    ",",
    "= += -= *= /= %= &= |= ^= <<= >>=",
    "?",
    "||",
    "&&",
    "|",
    "^",
    "&",
    "== !=",
    "< <= > >=",
    "<< >>",
    "+ -",
)
PRECEDENCE = {symbol: level for level, row in enumerate((*LEVELS, "* / %", "**")) for symbol in row.split()}
ASSIGNMENT, CONDITION, UNARY_LEVEL = 1, 2, len(LEVELS) + 2

SYNTAX = Message("arithmetic syntax error", 'arithmetic expression: expecting {1}: "{0}"', "{0}: syntax error{2}")
BY_ZERO = Message(
    "divide by zero", 'arithmetic expression: division by zero: "{}"', '{}: division by 0 (error token is "0")'
)


def _divide(left: int, right: int) -> int:
    """Round toward zero, as C does."""
    return abs(left) // abs(right) * (1 if (left < 0) == (right < 0) else -1)


BINARY: dict[str, Callable[[int, int], int]] = {
    "|": operator.or_,
    "^": operator.xor,
    "&": operator.and_,
    "==": operator.eq,
    "!=": operator.ne,
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
    "<<": lambda left, right: left << (right & 63),
    ">>": lambda left, right: left >> (right & 63),
    "+": operator.add,
    "-": operator.sub,
    "*": operator.mul,
    "/": _divide,
    "%": lambda left, right: left - right * _divide(left, right),
    "**": lambda left, right: pow(left, right, 1 << 64),
    ",": lambda left, right: right,
    "": lambda left, right: right,
}


def wrap(value: int) -> int:
    """Return a number as 64 bits hold it."""
    return (value + (1 << 63)) % (1 << 64) - (1 << 63)


def evaluate(text: str, flavor: str, read: Read, write: Write) -> int:
    """Return the value of an expression. `read` and `write` take a name and a subscript. Raises ShellError."""

    def value(tree: Tree) -> int:
        match tree[0]:
            case "number":
                return int(tree[1])
            case "variable":
                return read(tree[1], tree[2])
            case "assign":
                _, (_, name, subscript), symbol, operand, returns_old = tree
                old = read(name, subscript) if symbol else 0
                write(name, subscript, new := apply(symbol, old, value(operand)))
                return old if returns_old else new
            case "&&":
                return int(bool(value(tree[1]) and value(tree[2])))
            case "||":
                return int(bool(value(tree[1]) or value(tree[2])))
            case "?":
                return value(tree[2] if value(tree[1]) else tree[3])
        return apply(tree[0], value(tree[1]), value(tree[2]))

    def apply(symbol: str, left: int, right: int) -> int:
        if symbol == "**" and right < 0:
            raise ShellError("exponent less than 0", effect=ENDS_LINE)
        if symbol in ("/", "%") and not right:
            raise ShellError(BY_ZERO.of(flavor, text), effect=ENDS_LINE)
        return wrap(BINARY[symbol](left, right))

    return value(parse(text, flavor))


@lru_cache(maxsize=256)
def parse(text: str, flavor: str) -> Tree:
    """Return the tree of an expression. Unary operators become binary ones. Raises ShellError."""
    tokens = (DASH_TOKEN if flavor == DASH else TOKEN).findall(text[:LENGTH_MAX])
    if len(text) > LENGTH_MAX or len(tokens) > TOKENS_MAX:
        raise LimitError(f"an arithmetic expression can hold {TOKENS_MAX} operands and operators in {LENGTH_MAX} bytes")
    if not tokens and flavor != DASH:
        return "number", 0
    parser = _Parser(text, flavor, ["", *reversed(tokens)])
    tree = parser.expression(0, 0)
    parser.expect("", "EOF")
    return tree


class _Parser:
    def __init__(self, text: str, flavor: str, tokens: list[str]) -> None:
        self.text, self.flavor, self.tokens = text, flavor, tokens  # the next token is last

    def error(self, expected: str) -> ShellError:
        kind = ": operand expected" if expected == "primary" else " in expression"
        detail = f'{kind} (error token is "{" ".join(reversed(self.tokens[1:])) or self.text.strip(" ")[-1:]}")'
        return ShellError(SYNTAX.of(self.flavor, self.text, expected, detail), effect=ENDS_LINE)

    def expect(self, token: str, name: str) -> None:
        if self.tokens[-1] != token:
            raise self.error(name)
        self.tokens.pop()

    def expression(self, lowest: int, depth: int) -> Tree:
        check_nesting(depth)
        left, tokens = self.operand(depth), self.tokens
        while True:
            if tokens[-1] in ("++", "--"):
                tokens[-1:] = tokens[-1]
            level = PRECEDENCE.get(symbol := tokens[-1], -1)
            if level < lowest or (symbol == "," and self.flavor == DASH):
                return left
            if level == ASSIGNMENT and left[0] != "variable":
                raise self.error("EOF")
            tokens.pop()
            if level == ASSIGNMENT:
                left = "assign", left, symbol[:-1], self.expression(level, depth + 1), False
            elif level == CONDITION:
                chosen = self.expression(0, depth + 1)
                self.expect(":", "':'")
                left = "?", left, chosen, self.expression(level, depth + 1)
            else:
                left = symbol, left, self.expression(level + (symbol != "**"), depth + 1)

    def operand(self, depth: int) -> Tree:
        tokens = self.tokens
        if not tokens[-1]:
            raise self.error("primary")
        token = tokens.pop()
        if token == "(":
            tree = self.expression(0, depth + 1)
            self.expect(")", "')'")
            return tree
        if (found := VARIABLE.fullmatch(token)) and (found[2] is None or self.flavor == BASH):
            tree = "variable", found[1], found[2]
            return ("assign", tree, tokens.pop()[0], ("number", 1), True) if tokens[-1] in ("++", "--") else tree
        if token in ("+", "-", "!", "~", "++", "--"):
            tree = self.expression(UNARY_LEVEL, depth + 1)
            if len(token) == 2:
                return ("assign", tree, token[0], ("number", 1), False) if tree[0] == "variable" else tree
            return {"!": "==", "~": "^"}.get(token, token), ("number", -(token == "~")), tree
        if (number := _number(token)) is None:
            tokens.append(token)
            raise self.error("EOF" if token[0].isdecimal() else "primary")
        return "number", min(number, (1 << 63) - 1) if self.flavor == DASH else wrap(number)


def _number(token: str) -> int | None:
    prefix, has_base, digits = token.rpartition("#")
    if has_base:
        base = int(prefix[:3]) if prefix.isdecimal() else 0
    else:
        base, digits = (16, token[2:]) if token[:2] in ("0x", "0X") else (8 if token[0] == "0" else 10, token)
    values = [DIGITS.find(digit) for digit in (digits.lower() if base <= 36 else digits)]
    if not (2 <= base <= len(DIGITS) and values and all(0 <= each < base for each in values)):
        return None
    number = 0
    for each in values[:80]:
        number = number * base + each
    return number
