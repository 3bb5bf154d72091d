"""Parses a jq filter into a tree. Each node is a tuple whose first item names the method of `Evaluator` that runs it."""

import json
import re
from typing import Any

from core.linux.programs.text.jq.values import Unsupported, number

Node = tuple[Any, ...]
IDENTITY: Node = ("identity",)
TOKEN = re.compile(
    r"(?:\s|#.*)*+([0-9]+\.?[0-9]*(?:[eE][-+]?[0-9]+)?|\.[0-9]+|[.$@]?[A-Za-z_][A-Za-z_0-9]*|\.\.|//=?|[-+*/%|=!<>]=|\S|)"
)
STRING_PART = re.compile(r'(?:[^"\\]|\\[^(])*+')
# From the loosest to the tightest.
OPERATORS = (
    ("pipe", "|"),
    ("comma", ","),
    ("alternative", "//"),
    ("assign", "= |= += -= *= /= %= //="),
    ("logic", "or"),
    ("logic", "and"),
    ("comparison", "== != < <= > >="),
    ("arithmetic", "+ -"),
    ("arithmetic", "* / %"),
)
BINDING = {operator: (level, kind) for level, (kind, row) in enumerate(OPERATORS) for operator in row.split()}
CONSTANTS = {"null": None, "true": True, "false": False}
UNSUPPORTED = ("def", "import", "include", "module", "label", "break", "foreach")
KEYWORDS = ("then", "elif", "else", "end", "as", "catch", "and", "or")


class FilterSyntaxError(Exception):
    """The filter is not valid."""


def parse_filter(source: str, binding: dict[str, tuple[int, str]] = BINDING) -> Node:
    """Raises FilterSyntaxError or Unsupported."""
    parser = _Parser(source, binding)
    node = parser.expression() if parser.peek() else IDENTITY
    parser.expect("")
    return node


class _Parser:
    def __init__(self, source: str, binding: dict[str, tuple[int, str]]) -> None:
        self.source, self.position = source, 0
        self.binding = binding

    def peek(self) -> str:
        return self._match()[1]

    def take(self) -> str:
        found = self._match()
        self.position = found.end()
        return found[1]

    def accept(self, token: str) -> bool:
        if is_next := self.peek() == token:
            self.take()
        return is_next

    def expect(self, token: str) -> None:
        if not self.accept(token):
            raise _unexpected(self.peek())

    def expression(self, lowest: int = 0, *, until: str | None = None) -> Node:
        left = self.postfix()
        if self.accept("as"):
            name = self.variable()
            self.expect("|")
            return "bind", left, name, self.expression()
        while (operator := self.peek()) in self.binding and self.binding[operator][0] >= lowest and operator != until:
            level, kind = self.binding[self.take()]
            left = kind, operator, left, self.expression(level + (kind not in ("pipe", "alternative")), until=until)
        return left

    def enclosed(self, end: str) -> Node:
        node = self.expression()
        self.expect(end)
        return node

    def variable(self) -> str:
        if self.peek() in ("[", "{"):
            raise Unsupported("destructuring")
        if not (name := self.take()).startswith("$"):
            raise _unexpected(name)
        return name

    def postfix(self) -> Node:
        node = self.term()
        while True:
            token = self.peek()
            if token[:1] == "." and token[1:].isidentifier():
                node = "index", node, ("literal", self.take()[1:])
            elif self.accept("."):
                if self.peek() != "[":
                    self.expect('"')
                    node = "index", node, self.string()
            elif self.accept("["):
                node = self.subscript(node)
            elif self.accept("?"):
                node = "attempt", node, None
            else:
                return node

    def subscript(self, target: Node) -> Node:
        if self.accept("]"):
            return "iterate", target
        start = ("literal", None) if self.peek() == ":" else self.expression()
        if self.accept("]"):
            return "index", target, start
        self.expect(":")
        return "slice", target, start, ("literal", None) if self.accept("]") else self.enclosed("]")

    def term(self) -> Node:
        token = self.peek()
        if token[:1] == "." and token[1:].isidentifier():
            return IDENTITY
        self.take()
        if re.match(r"\.?[0-9]", token):
            return "literal", number(float(token))
        if token.isidentifier():
            return self.word(token)
        if token[:1] == "$" and token[1:]:
            return "variable", token
        if token[:1] == "@":
            return self.string(token) if self.accept('"') else ("call", token, ())
        match token:
            case ".":
                return ("index", IDENTITY, self.string()) if self.accept('"') else IDENTITY
            case "..":
                return "call", "recurse", ()
            case '"':
                return self.string()
            case "(":
                return self.enclosed(")")
            case "[":
                return ("literal", []) if self.accept("]") else ("collect", self.enclosed("]"))
            case "{":
                return self.object()
            case "-":
                return "arithmetic", "-", ("literal", 0), self.postfix()
        raise _unexpected(token)

    def word(self, word: str) -> Node:
        if word in UNSUPPORTED:
            raise Unsupported(word)
        if word in KEYWORDS:
            raise _unexpected(word)
        if word in CONSTANTS:
            return "literal", CONSTANTS[word]
        if word == "if":
            return self.condition()
        if word == "try":
            return "attempt", self.postfix(), self.postfix() if self.accept("catch") else None
        if word == "reduce":
            source = self.postfix()
            self.expect("as")
            name = self.variable()
            self.expect("(")
            return "reduce", source, name, self.enclosed(";"), self.enclosed(")")
        arguments = []
        if self.accept("("):
            arguments.append(self.expression())
            while self.accept(";"):
                arguments.append(self.expression())
            self.expect(")")
        return "call", word, tuple(arguments)

    def condition(self) -> Node:
        test, then = self.enclosed("then"), self.expression()
        if self.accept("elif"):
            return "condition", test, then, self.condition()
        otherwise = self.expression() if self.accept("else") else IDENTITY
        self.expect("end")
        return "condition", test, then, otherwise

    def object(self) -> Node:
        node: Node = ("literal", {})
        while not self.accept("}"):
            token = self.take()
            key = (
                self.string()
                if token == '"'
                else self.enclosed(")")
                if token == "("
                else ("literal", token.lstrip("$"))
            )
            if token not in ('"', "(") and not key[1].isidentifier():
                raise _unexpected(token)
            shorthand = ("variable", token) if token[0] == "$" else ("index", IDENTITY, key)
            node = "member", node, key, self.expression(until=",") if self.accept(":") else shorthand
            if self.peek() != "}":
                self.expect(",")
        return node

    def string(self, style: str = "@text") -> Node:
        """Read from after the opening quotation mark. `style` formats the interpolated values."""
        node: Node | None = None
        while True:
            found = STRING_PART.match(self.source, self.position)
            assert found is not None
            try:
                part = "literal", json.loads(f'"{found[0]}"', strict=False)
            except ValueError:
                raise FilterSyntaxError("Invalid escape") from None
            node, self.position = ("arithmetic", "+", node, part) if node else part, found.end()
            if not self.source.startswith("\\(", self.position):
                self.expect('"')
                return node
            self.position += 2
            node = "arithmetic", "+", node, ("pipe", "|", self.enclosed(")"), ("call", style, ()))

    def _match(self) -> re.Match[str]:
        found = TOKEN.match(self.source, self.position)
        assert found is not None
        return found


def _unexpected(token: str) -> FilterSyntaxError:
    return FilterSyntaxError(f"syntax error, unexpected {repr(token) if token else 'end of file'}")
