"""Parses an awk program into a tree of tuples, each of which starts with the name of its node."""

import re
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any

from core.linux.programs.text.inputs import unescape

Node = tuple[Any, ...]
TOKEN = re.compile(
    r"""(?:[ \t\r]|\\\n|\#[^\n]*)*+(?:
      (?P<number>(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?) | (?P<call>[A-Za-z_]\w*+(?=\()) | (?P<name>[A-Za-z_]\w*)
    | "(?P<string>(?:\\.|[^"\\\n])*+)"
    | (?P<operator>\+\+|--|&&|\|\||>>|!~|\*\*|[-+*/%^<>=!]=?|[{}()\[\];,?:~|$\n]) | (?P<end>\Z))""",
    re.VERBOSE | re.ASCII,
)
REGEX = re.compile(r"((?:\\.|\[\^?+\]?+[^\]\n]*+\]|[^/\\\n])*+)/")
KEYWORDS = {"BEGIN", "END", "function", "if", "else", "while", "for", "do", "break", "continue", "next", "exit"}
KEYWORDS |= {"return", "delete", "in", "getline", "print", "printf"}
BUILTINS = {"length", "substr", "index", "split", "sub", "gsub", "match", "sprintf", "tolower", "toupper", "int"}
BUILTINS |= {"sqrt", "exp", "log", "sin", "cos", "atan2", "rand", "srand", "system", "close", "fflush", "systime"}
ASSIGNMENTS = ("=", "+=", "-=", "*=", "/=", "%=", "^=")
VARIABLES = ("variable", "element", "field")
LEVELS = (("||",), ("&&",), ("in",), ("~", "!~"), ("<", "<=", "==", "!=", ">=", ">"), (), ("+", "-"), ("*", "/", "%"))
CONCATENATION = LEVELS.index(())


class AwkError(ValueError):
    """The program is not valid, or fails while it runs."""


@dataclass(slots=True)
class Program:
    """`rules` are (first pattern, second pattern of a range, action). A function is (parameters, body)."""

    begin: list[Node] = field(default_factory=list)
    rules: list[tuple[Node | None, Node | None, Node]] = field(default_factory=list)
    end: list[Node] = field(default_factory=list)
    functions: dict[str, tuple[list[str], Node]] = field(default_factory=dict)


@lru_cache(maxsize=32)
def parse_program(source: str) -> Program:
    """Return the parsed program. Raises AwkError."""
    return _Parser(source).program()


class _Parser:
    def __init__(self, source: str) -> None:
        self.source, self.position, self.kind, self.text = source, 0, "", ""
        self.in_print = False  # `>` redirects instead of comparing
        self._advance()

    def program(self) -> Program:
        program = Program()
        while self._skip(";", "\n") != "end":
            if self._accept("BEGIN"):
                program.begin.append(self._block())
            elif self._accept("END"):
                program.end.append(self._block())
            elif self._accept("function"):
                name = self._advance()
                self._expect("(")
                parameters = [str(each[1]) for each in self._list(")")]
                self._skip("\n")
                program.functions[name] = parameters, self._block()
            else:
                first = None if self.kind == "{" else self._expression()
                second = self._expression() if self._accept(",") else None
                program.rules.append((first, second, self._block() if self.kind == "{" else ("print", [], "", None)))
        return program

    def _advance(self) -> str:
        text, found = self.text, TOKEN.match(self.source, self.position)
        if found is None or found.lastgroup is None:
            raise AwkError("Unexpected token")
        self.position, self.text, self.kind = found.end(), found[found.lastgroup], found.lastgroup
        if self.kind == "operator" or (self.kind in ("name", "call") and self.text in KEYWORDS):
            self.kind = "^" if self.text == "**" else self.text
        return text

    def _accept(self, kind: str) -> bool:
        if is_there := self.kind == kind:
            self._advance()
            if kind in (",", "&&", "||", "{", "else", "do"):
                self._skip("\n")
        return is_there

    def _expect(self, kind: str) -> None:
        if not self._accept(kind):
            raise AwkError("Unexpected end of string" if self.kind == "end" else "Unexpected token")

    def _skip(self, *kinds: str) -> str:
        while self.kind in kinds:
            self._advance()
        return self.kind

    def _block(self) -> Node:
        self._expect("{")
        statements = []
        while self._skip(";", "\n") != "}":
            statements.append(self._statement())
        self._advance()
        return ("block", statements)

    def _statement(self) -> Node:
        kind = self._skip("\n")
        if kind in ("{", ";"):
            return self._block() if kind == "{" else ("block", [] * len(self._advance()))
        if self._accept("if"):
            condition, then = self._condition(), self._statement()
            self._skip(";", "\n")
            return ("if", condition, then, self._statement() if self._accept("else") else None)
        if self._accept("while"):
            return ("for", None, self._condition(), None, self._statement(), False)
        if self._accept("do"):
            body = self._statement()
            self._skip(";", "\n")
            self._expect("while")
            return ("for", None, self._condition(), None, body, True)
        if self._accept("for"):
            return self._for()
        statement = self._simple()
        if self.kind not in (";", "\n", "}"):
            self._expect(";")
        return statement

    def _condition(self) -> Node:
        self._expect("(")
        return ("group", self._list(")"))

    def _for(self) -> Node:
        self._expect("(")
        start = None if self.kind == ";" else self._expression()
        if start is not None and start[0] == "in" and self._accept(")"):
            return ("each", start[1], start[2], self._statement())
        self._expect(";")
        condition = None if self.kind == ";" else self._expression()
        self._expect(";")
        return ("for", start, condition, ("group", self._list(")")), self._statement(), False)

    def _simple(self) -> Node:
        kind = self.kind
        if kind in ("break", "continue", "next"):
            return (self._advance(),)
        if kind in ("exit", "return", "delete"):
            self._advance()
            return (kind, None if self.kind in (";", "\n", "}") else self._expression())
        if kind not in ("print", "printf"):
            return ("evaluate", self._expression())
        self._advance()
        self.in_print, items = True, list[Node]()
        while self.kind not in (";", "\n", "}", ">", ">>", "|", "end") and (not items or self._accept(",")):
            items.append(self._expression())
        self.in_print = False
        if len(items) == 1 and items[0][0] == "group":
            items = items[0][1]
        redirection = self._advance() if self.kind in (">", ">>", "|") else ""
        return (kind, items, redirection, self._binary(CONCATENATION) if redirection else None)

    def _list(self, closing: str) -> list[Node]:
        was_in_print, self.in_print, items = self.in_print, False, list[Node]()
        while self.kind != closing and (not items or self._accept(",")):
            items.append(self._expression())
        self.in_print = was_in_print
        self._expect(closing)
        return items

    def _expression(self) -> Node:
        left = self._binary(0)
        if self._accept("?"):
            then = self._expression()
            self._expect(":")
            return ("choose", left, then, self._expression())
        if self.kind in ASSIGNMENTS and left[0] in VARIABLES:
            return ("assign", left, self._advance()[:-1], self._expression())
        return left

    def _binary(self, level: int) -> Node:
        if level == len(LEVELS):
            return self._unary()
        left = self._binary(level + 1)
        while level == CONCATENATION and self.kind in ("number", "string", "name", "call", "$", "(", "!", "++", "--"):
            left = ("concatenate", left, self._binary(level + 1))
        while (kind := self.kind) in LEVELS[level] and not (kind == ">" and self.in_print):
            self._accept(kind)
            left = ("in", left, self._advance()) if kind == "in" else ("infix", kind, left, self._binary(level + 1))
        return left

    def _unary(self) -> Node:
        if self.kind in ("!", "-", "+"):
            return ("unary", self._advance(), self._unary())
        operand = self._primary()
        if self.kind in ("++", "--") and operand[0] in VARIABLES:
            operand = ("step", operand, self._advance()[0], True)
        return ("infix", "^", operand, self._unary()) if self._accept("^") else operand

    def _primary(self) -> Node:
        kind = self.kind
        if kind in ("/", "/="):
            if (found := REGEX.match(self.source, self.position - len(kind) + 1)) is None:
                raise AwkError("Unexpected end of string")
            self.position = found.end()
            self._advance()
            return ("regex", found[1].replace("\\/", "/"))
        text = self._advance()
        if kind in ("number", "string"):
            return ("constant", float(text) if kind == "number" else unescape(text))
        if kind == "$":
            return ("field", self._primary())
        if kind in ("++", "--"):
            return ("step", self._primary(), kind[0], False)
        if kind == "(":
            return ("group", self._list(")"))
        if kind == "getline":
            return ("getline",)
        if kind == "call" or (kind == "name" and text in BUILTINS):
            return ("call", text, self._list(")") if self._accept("(") else [])
        if kind == "name":
            return ("element", text, self._list("]")) if self._accept("[") else ("variable", text)
        raise AwkError("Unexpected end of string" if kind == "end" else "Unexpected token")
