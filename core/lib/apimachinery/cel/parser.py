"""Parses an expression into a tree. Unlike cel-go, the parser stops at its first syntax error."""

from collections.abc import Iterator
from typing import Any, NoReturn

from core.lib.apimachinery.cel.errors import CompileError, Issue
from core.lib.apimachinery.cel.functions import FUNCTIONS
from core.lib.apimachinery.cel.tokens import END, Token, tokenize, unquote
from core.lib.apimachinery.cel.tree import Kind, Node
from core.lib.apimachinery.cel.values import INT_MAX, INT_MIN, UINT_MAX, Uint

LENGTH_MAX = 100_000
DEPTH_MAX = 100
CONDITIONAL = "_?_:_"

LEVELS = ("||", "&&", "< <= > >= == != in", "+ -", "* / %")
PRECEDENCE = {sign: level for level, signs in enumerate(LEVELS) for sign in signs.split()}
CONSTANTS = {"true": True, "false": False, "null": None}
RESERVED = frozenset(
    "as break const continue else for function if import let loop package namespace return var void while".split()  # noqa: SIM905
)
OPERAND_KINDS = frozenset({*"[{(.-!", *CONSTANTS, "double", "int", "string", "name"})
OPERAND = (
    "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}"
)
MACROS = {
    **{(name, 2): 1 for name in ("all", "exists", "exists_one", "map", "filter", "optMap", "optFlatMap")},
    **{(name, 3): 2 for name in ("all", "exists", "exists_one", "existsOne")},
    **{(name, count): 2 for name in ("transformList", "transformMap", "transformMapEntry") for count in (3, 4)},
    ("map", 3): 1,
}
"""The number of variables, by a macro's name and number of arguments."""


def parse(source: str, *, is_standard: bool = False) -> Node:
    """`is_standard` adds field names in backquotes and the prefix `rb`. Raises CompileError."""
    if len(source) > LENGTH_MAX:
        message = f"expression code point size exceeds limit: size: {len(source)}, limit {LENGTH_MAX}"
        raise CompileError("", [(-1, message)])
    parser = _Parser(source, is_standard)
    tree = parser.expression()
    parser.expect(END)
    if parser.issues:
        raise CompileError(source, parser.issues)
    return tree


class _Parser:
    def __init__(self, source: str, is_standard: bool) -> None:
        self.source = source
        self.issues: list[Issue] = []
        self.tokens = tokenize(source, self.issues, is_standard=is_standard)
        self.position = self.depth = 0

    def peek(self, ahead: int = 0) -> Token:
        return self.tokens[min(self.position + ahead, len(self.tokens) - 1)]

    def take(self, *kinds: str) -> Token | None:
        token = self.peek()
        if token.kind not in kinds:
            return None
        self.position += 1
        return token

    def fail(self, at: int, message: str) -> NoReturn:
        raise CompileError(self.source, [*self.issues, (at, message)])

    def unexpected(self, wanted: str, *, is_extra: bool) -> NoReturn:
        token = self.peek()
        problem = "extraneous" if is_extra and token.kind != END else "mismatched"
        self.fail(token.at, f"Syntax error: {problem} input '{token.text}' expecting {wanted}")

    def expect(self, kind: str) -> Token:
        if token := self.take(kind):
            return token
        if kind == ")" and self.peek().kind == END:
            self.fail(self.peek().at, f"Syntax error: missing ')' at '{END}'")
        self.unexpected({END: END, "name": "IDENTIFIER"}.get(kind, f"'{kind}'"), is_extra=self.peek(1).kind == kind)

    def node(self, kind: Kind, at: int, value: Any, *children: Node, names: tuple[str, ...] = ()) -> Node:
        node = Node(kind, at, value, children, names)
        if node.depth > DEPTH_MAX:
            self.fail(-1, "max recursion depth exceeded")
        return node

    def expression(self) -> Node:
        self.depth += 1
        if self.depth > DEPTH_MAX // 2:
            self.fail(-1, f"expression recursion limit exceeded: {DEPTH_MAX // 2}")
        node = self.binary(0)
        if sign := self.take("?"):
            if_true = self.binary(0)
            self.expect(":")
            node = self.node(Kind.CALL, sign.at, CONDITIONAL, node, if_true, self.expression())
        self.depth -= 1
        return node

    def binary(self, lowest: int) -> Node:
        node = self.unary()
        while (level := PRECEDENCE.get((sign := self.peek()).kind, -1)) >= lowest:
            if sign.kind in ("&&", "||"):
                operands = [node]
                while self.take(sign.kind):
                    operands.append(self.binary(level + 1))
                node = self.node(Kind.LOGICAL, sign.at, sign.kind, *operands)
            else:
                self.position += 1
                name = "@in" if sign.kind == "in" else f"_{sign.kind}_"
                node = self.node(Kind.CALL, sign.at, name, node, self.binary(level + 1))
        return node

    def unary(self) -> Node:
        first, count = self.peek(), 0
        if first.kind == "!" or (first.kind == "-" and self.peek(1).kind not in ("int", "double")):
            while self.take(first.kind):
                count += 1
        node = self.member(self.primary())
        return self.node(Kind.CALL, first.at, f"{first.kind}_", node) if count % 2 else node

    def member(self, node: Node) -> Node:
        while True:
            if sign := self.take("["):
                name = "_[?_]" if self.take("?") else "_[_]"
                node = self.node(Kind.CALL, sign.at, name, node, self.expression())
                self.expect("]")
            elif sign := self.take("."):
                is_optional = self.take("?")
                if self.peek().kind != "name":
                    self.fail(
                        self.peek().at,
                        f"Syntax error: no viable alternative at input '.{self.peek().text.removesuffix(END)}'",
                    )
                name = self.expect("name").text
                if not is_optional and (opening := self.take("(")):
                    node = self.method(opening.at, name, node, self.arguments())
                else:
                    node = self.node(Kind.SELECT_OPTIONAL if is_optional else Kind.SELECT, sign.at, name, node)
            elif self.peek().kind == "{" and node.qualified_name:
                node = self.entries(Kind.OBJECT, self.expect("{").at, (node.qualified_name,))
            else:
                return node

    def method(self, at: int, name: str, receiver: Node, arguments: list[Node]) -> Node:
        if count := MACROS.get((name, len(arguments))):
            for variable in arguments[:count]:
                if variable.kind is not Kind.NAME:
                    noun = "an identifier" if name in ("map", "filter") else ""
                    self.fail(variable.at, f"argument is not {noun}" if noun else "argument must be a simple name")
            names = tuple(variable.value for variable in arguments[:count])
            if len(set(names)) < count:
                self.fail(arguments[1].at, f"duplicate variable name: {names[0]}")
            name = "exists_one" if name == "existsOne" else name
            return self.node(Kind.MACRO, at, name, receiver, *arguments[count:], names=names)
        if receiver.kind is Kind.NAME and f"{receiver.value}.{name}" in FUNCTIONS:
            return self.node(Kind.CALL, at, f"{receiver.value}.{name}", *arguments)
        return self.node(Kind.CALL, at, f".{name}", receiver, *arguments)

    def arguments(self) -> list[Node]:
        if self.take(")"):
            return []
        arguments = [self.expression()]
        while self.take(","):
            arguments.append(self.expression())
        self.expect(")")
        return arguments

    def primary(self) -> Node:
        if self.take("("):
            node = self.expression()
            self.expect(")")
            return node
        if sign := self.take("["):
            items = [(bool(self.take("?")), self.expression()) for _ in self.separated("]")]
            return self.node(Kind.LIST, sign.at, [flag for flag, _ in items], *(item for _, item in items))
        if sign := self.take("{"):
            return self.entries(Kind.MAP, sign.at, ())
        if self.take(".") or self.peek().kind == "name":
            return self.named(self.expect("name"))
        start, minus = self.peek(), "-" if self.take("-") else ""
        token = self.take("int", "double", "string", *CONSTANTS)
        if token is None:
            self.unexpected(OPERAND, is_extra=self.peek(1).kind in OPERAND_KINDS)
        try:
            return self.node(Kind.LITERAL, start.at, _literal(token, minus))
        except ValueError:
            kind = "uint" if token.text[-1] in "uU" else token.kind
            self.fail(start.at, f"invalid {kind} literal")

    def named(self, name: Token) -> Node:
        if name.text in RESERVED:
            self.fail(name.at, f"reserved identifier: {name.text}")
        if not (opening := self.take("(")):
            return self.node(Kind.NAME, name.at, name.text)
        arguments = self.arguments()
        if name.text != "has" or len(arguments) != 1:
            return self.node(Kind.CALL, opening.at, name.text, *arguments)
        if arguments[0].kind is not Kind.SELECT:
            self.fail(arguments[0].at, "invalid argument to has() macro")
        return self.node(Kind.HAS, opening.at, arguments[0].value, *arguments[0].children)

    def separated(self, closing: str) -> Iterator[None]:
        """Yield before each item of a list that may end with a comma."""
        while not self.take(closing):
            yield
            if not self.take(","):
                if not self.take(closing):
                    self.unexpected(f"{{'{closing}', ','}}", is_extra=self.peek(1).kind in (closing, ","))
                return

    def entries(self, kind: Kind, at: int, names: tuple[str, ...]) -> Node:
        flags, children = [], []
        for _ in self.separated("}"):
            flags.append(bool(self.take("?")))
            key = (
                self.expression() if kind is Kind.MAP else Node(Kind.LITERAL, self.peek(1).at, self.expect("name").text)
            )
            self.expect(":")
            children += [key, self.expression()]
        return self.node(kind, at, flags, *children, names=names)


def _literal(token: Token, minus: str) -> Any:
    if token.kind in CONSTANTS:
        return CONSTANTS[token.kind]
    if token.kind == "string":
        return unquote(token.text)
    if token.kind == "double":
        return float(minus + token.text)
    digits = token.text.rstrip("uU")
    value = int(minus + digits, 16 if "x" in digits else 10)
    if digits != token.text and 0 <= value <= UINT_MAX:
        return Uint(value)
    if digits == token.text and INT_MIN <= value <= INT_MAX:
        return value
    raise ValueError(token.text)
