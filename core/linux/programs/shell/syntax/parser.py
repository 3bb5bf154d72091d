"""The grammar of commands, by recursive descent."""

import re
from collections.abc import Mapping
from typing import Any

from core.linux.programs.shell.flavors import ASH, BASH, KEYWORDS, NotSimulatedError, names
from core.linux.programs.shell.limits import check_nesting, check_size
from core.linux.programs.shell.syntax.tokens import TokenReader
from core.linux.programs.shell.syntax.tree import Literal, Node, Parameter, ParseError, Part, Redirection, Word
from core.linux.programs.shell.syntax.words import NAME, make_word

CLOSERS = names("} ) do done elif else esac fi then ;; ;& ;;&") | {""}
REDIRECTION = re.compile(r"(\d*)(&?[<>].*)", re.ASCII)
UNARY_TESTS = frozenset(f"-{letter}" for letter in "bcdefghkLnOGprsStuvwxz")
BINARY_TESTS = names("= == != < > =~ -eq -ne -lt -le -gt -ge -nt -ot -ef")
ALL_ARGUMENTS = make_word([Parameter("@", True)], '"$@"')


class Parser(TokenReader):
    """An alias is replaced in `text`, so that the text of a command parses the same way later."""

    def __init__(self, text: str, flavor: str, position: int = 0) -> None:
        super().__init__(text, flavor, position)
        self.nodes: dict[tuple[str, int], Node] = {}
        self.aliases: Mapping[str, str] = {}
        self._counted = position, 0

    def line(self) -> Node:
        """Read the commands up to the end of a line."""
        node = self._list(is_line=True)
        if self.peek().text not in ("\n", ""):
            raise self.unexpected()
        return node

    def commands_until(self, closer: str) -> Node:
        """Read commands up to and including `closer`, or to the end of the text."""
        node = self._list()
        self.expect(closer)
        return node

    def _begin(self, kind: str) -> Node:
        start, (counted, line) = self.peek().start, self._counted
        self._counted = start, line + self.text.count("\n", counted, start)
        return Node(kind, start, self._counted[1])

    def _finish(self, node: Node) -> Node:
        if node.kind in ("list", "and-or", "pipeline") and len(node.children) == 1:
            return node.children[0]
        node.text = self.text[node.start : self.end]
        self.nodes[node.kind, node.start] = node
        return node

    def _wrap(self, kind: str, child: Node, redirections: list[Redirection] | None = None) -> Node:
        return self._finish(Node(kind, child.start, child.line, children=[child], redirections=redirections or []))

    def _list(self, *, is_line: bool = False) -> Node:
        node = self._begin("list")
        while True:
            if not is_line:
                self.skip_newlines()
            if self.peek().text in CLOSERS or self.peek().text == "\n":
                break
            command = self._and_or()
            separator = self.accept(";", "&")
            node.children.append(self._wrap("background", command) if separator == "&" else command)
            if not separator and self.peek().text != "\n":
                break
        return self._finish(node)

    def _body(self, *closers: str) -> Node:
        """Read a list that must not be empty, and take the closer if there is only one."""
        node = self._list()
        if node.kind == "list" and not node.children:
            raise self.unexpected(closers[-1] * (not self.peek().text))
        if self.peek().text not in closers:
            raise self.unexpected(closers[-1])
        if len(closers) == 1:
            self.take()
        return node

    def _and_or(self) -> Node:
        node = self._begin("and-or")
        node.children.append(self._pipeline())
        while operator := self.accept("&&", "||"):
            self.skip_newlines()
            node.operators.append(operator)
            node.children.append(self._pipeline())
        return self._finish(node)

    def _pipeline(self, prefixes: tuple[str, ...] = ("time", "!")) -> Node:
        if (prefix := self.peek().text) in prefixes and prefix in KEYWORDS[self.flavor]:
            node = self._begin("not" if prefix == "!" else "time")
            self.take()
            node.name = self.accept("-p") if prefix == "time" else ""
            node.children.append(self._pipeline(tuple(each for each in prefixes if each != prefix)))
            return self._finish(node)
        node = self._begin("pipeline")
        node.children.append(self._command())
        while operator := self.accept("|", "|&"):
            if operator == "|&":
                last, merge = node.children[-1], Redirection(2, ">&", make_word([Literal("1", False)], "1"))
                node.children[-1] = last if last.redirections else self._wrap("redirected", last)
                node.children[-1].redirections.append(merge)
            self.skip_newlines()
            node.children.append(self._command())
        return self._finish(node)

    def _command(self) -> Node:
        self._replace_aliases()
        text = self.peek().text
        if text != "(" and (text not in KEYWORDS[self.flavor] or text == "time"):
            return self._simple()
        self.depth += 1
        check_nesting(self.depth)
        node = self._compound(text)
        self.depth -= 1
        redirections: list[Redirection] = []
        while self._redirection(redirections):
            pass
        return self._wrap("redirected", node, redirections) if redirections else node

    def _replace_aliases(self) -> None:
        replaced = set()
        while (token := self.peek()).text in self.aliases and token.text not in replaced:
            replaced.add(token.text)
            self.spent[0] += len(self.text) >> 12
            self.text = self.text[: token.start] + self.aliases[token.text] + self.text[self.position :]
            self.position, self.ahead = token.start, None
            check_size(len(self.text))

    def _compound(self, keyword: str) -> Node:
        node = self._begin(keyword)
        if keyword in ("select", "coproc"):
            raise NotSimulatedError(f"the keyword {keyword} of bash")
        if keyword not in ("(", "{", "if", "while", "until", "for", "case", "function", "[["):
            raise self.unexpected()
        self.take()
        match keyword:
            case "(" if (expression := self._double_parentheses(node.start)) is not None:
                node.kind, node.words = "arithmetic", [self.expression(expression)]
            case "(":
                node.kind, node.children = "subshell", [self._body(")")]
            case "{":
                node.kind, node.children = "group", [self._body("}")]
            case "if":
                self._if(node)
            case "while" | "until":
                node.children = [self._body("do"), self._body("done")]
            case "for":
                self._for(node)
            case "case":
                self._case(node)
            case "function":
                return self._function(node, self.take_word().text)
            case _:
                node.kind, node.test = "conditional", self._test("||")
                self.expect("]]")
        return self._finish(node)

    def _double_parentheses(self, start: int) -> str | None:
        if (
            self.flavor != BASH
            or not self.text.startswith("((", start)
            or (end := self.arithmetic_end(start + 2)) is None
        ):
            return None
        self.position, self.end, self.ahead = end + 2, end + 2, None
        return self.text[start + 2 : end]

    def _if(self, node: Node) -> None:
        keyword = "elif"
        while keyword == "elif":
            node.children += [self._body("then"), self._body("elif", "else", "fi")]
            keyword = self.take().text
        if keyword == "else":
            node.children.append(self._body("fi"))

    def _for(self, node: Node) -> None:
        token = self.peek()
        if (header := self._double_parentheses(token.start)) is not None and header.count(";") == 2:
            node.kind, node.words = "for-arithmetic", [self.expression(each) for each in header.split(";")]
        elif not NAME.fullmatch(token.text):
            raise ParseError(token.start, token.text, message="Bad for loop variable")
        else:
            node.name = self.take().text
            self.skip_newlines()
            if not self.accept("in"):
                node.words.append(ALL_ARGUMENTS)
            else:
                while self.peek().word:
                    node.words.append(self.take_word())
                if self.peek().text not in (";", "\n"):
                    raise self.unexpected()
        self.accept(";")
        self.skip_newlines()
        self.expect("do")
        node.children = [self._body("done")]

    def _case(self, node: Node) -> None:
        node.words = [self.take_word()]
        self.skip_newlines()
        self.expect("in")
        self.skip_newlines()
        while not self.accept("esac"):
            self.accept("(")
            node.patterns.append([self.take_word()])
            while self.accept("|"):
                node.patterns[-1].append(self.take_word())
            self.expect(")")
            node.children.append(self._list())
            node.operators.append(self.accept(";;", ";&", ";;&"))
            if not node.operators[-1] and self.peek().text != "esac":
                raise self.unexpected(";;")
            self.skip_newlines()

    def _function(self, node: Node, name: str) -> Node:
        if self.accept("("):
            self.expect(")")
        if self.flavor != BASH and not NAME.fullmatch(name):
            raise ParseError(node.start, name, message="Bad function name")
        self.skip_newlines()
        self.depth += 1
        check_nesting(self.depth)
        node.kind, node.name, node.words, node.children = "function", name, [], [self._command()]
        self.depth -= 1
        return self._finish(node)

    def _simple(self) -> Node:
        node, in_brackets = self._begin("simple"), False
        while True:
            token = self.peek()
            if token.word is not None:
                self.take()
                if token.word.assignment and not node.words:
                    node.assignments.append(token.word.assignment)
                    continue
                node.words.append(token.word)
                in_brackets = self.flavor == ASH and (token.text == "[[" or (in_brackets and token.text != "]]"))
            elif in_brackets and token.text in ("&&", "||"):
                node.words.append(make_word([Literal(self.take().text, True)], token.text))
            elif not self._redirection(node.redirections):
                break
        if token.text == "(" and len(node.words) == 1 and not node.assignments and not node.redirections:
            return self._function(node, node.words[0].text)
        if token.start == node.start or token.text == "(":
            raise self.unexpected()
        return self._finish(node)

    def _redirection(self, redirections: list[Redirection]) -> bool:
        if self.peek().word or not (found := REDIRECTION.fullmatch(self.peek().text)):
            return False
        self.take()
        if self.flavor == BASH and not self.peek().text:
            raise ParseError(self.end - 1, "\n")
        redirections.append(Redirection(int(found[1] or found[2][0] != "<"), found[2], self.take_word()))
        if found[2] in ("<<", "<<-"):
            self.documents.append(redirections[-1])
        return True

    def _test(self, operator: str) -> tuple[Any, ...]:
        """Read the operands of `||` or `&&` in `[[ ]]`."""
        operands: list[tuple[Any, ...]] = []
        while not operands or self.accept(operator):
            operands.append(self._test("&&") if operator == "||" else self._test_operand())
        return operands[0] if len(operands) == 1 else (operator, *operands)

    def _test_operand(self) -> tuple[Any, ...]:
        self.skip_newlines()
        if opener := self.accept("!", "("):
            self.depth += 1
            check_nesting(self.depth)
            test = ("!", self._test_operand()) if opener == "!" else self._test("||")
            self.depth -= 1
            if opener == "(":
                self.expect(")")
        elif (first := self.take_word()).text in UNARY_TESTS and self.peek().text not in BINARY_TESTS:
            test = first.text, self.take_word()
        elif operator := self.accept(*BINARY_TESTS):
            test = operator, first, self._regular_expression() if operator == "=~" else self.take_word()
        else:
            test = "-n", first
        self.skip_newlines()
        return test

    def _regular_expression(self) -> Word:
        self.skip_blanks()
        parts: list[Part] = []
        start, depth = self.position, 0
        while True:
            parts += self.word().parts
            character = self.text[self.position : self.position + 1]
            if not character or not (depth or character in "(|"):
                return make_word(parts, self.text[start : self.position])
            self.count_token()
            depth += (character == "(") - (character == ")")
            parts.append(Literal(character, False))
            self.position += 1
