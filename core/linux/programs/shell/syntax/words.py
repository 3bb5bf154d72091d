"""Reads words: quotes, parameters and substitutions."""

import re
from collections.abc import Sequence
from typing import Self

from core.linux.programs.shell.flavors import BASH, DASH, LimitError
from core.linux.programs.shell.limits import TOKENS_MAX, check_nesting
from core.linux.programs.shell.syntax import escapes
from core.linux.programs.shell.syntax.tree import (
    Arithmetic,
    Literal,
    Node,
    Parameter,
    ParseError,
    Part,
    Substitution,
    Tilde,
    Word,
)

NAME = re.compile(r"[A-Za-z_]\w*", re.ASCII)
METACHARACTERS = " \t\n;&|<>()"
PLAIN = re.compile(r"[^ \t\n;&|<>()\\'\"`$}\]/:~]+")
PLAIN_QUOTED = re.compile(r"[^\\\"`$}\]/:]+")
SHORT_PARAMETER = re.compile(r"[A-Za-z_]\w*|[0-9@*#?$!-]", re.ASCII)
BRACED = re.compile(r"([#!](?=[\w@*]|[#?$!-]\}))?([A-Za-z_]\w*|\d{1,9}|[@*#?$!-])", re.ASCII)
POSIX_OPERATORS = r":?[-=?+]|##?|%%?"
OPERATORS = {DASH: re.compile(POSIX_OPERATORS), BASH: re.compile(POSIX_OPERATORS + r"|/[/#%]?|:|\^\^?|,,?|@\w|[@*]")}
ASH_OPERATORS = re.compile(POSIX_OPERATORS + "|//?|:")
TILDE = re.compile(r"~([\w.-]*)(?=[/: \t\n;&|<>()}]|\Z)", re.ASCII)
ANSI_C = re.compile(r"'((?:[^'\\]|\\.)*+)'", re.DOTALL)
BACKQUOTED = re.compile(r"`((?:[^`\\]|\\.)*+)`", re.DOTALL)
PARENTHESES = re.compile(r"[()]")
WILDCARD = re.compile(r"[*?{]|\[(?!\[?\Z)")


def make_word(parts: Sequence[Part], text: str) -> Word:
    """Return a word, and note whether it is constant."""
    literals = [part for part in parts if isinstance(part, Literal)]
    unquoted = "".join("_" if part.quoted else part.text for part in literals)
    is_constant = len(literals) == len(parts) and not WILDCARD.search(unquoted)
    return Word(tuple(parts), text, "".join(part.text for part in literals) if is_constant else None)


class WordReader:
    """A position in a text. `spent` counts tokens, and is shared with the readers of nested text."""

    def __init__(self, text: str, flavor: str, position: int = 0) -> None:
        self.text, self.flavor, self.position = text, flavor, position
        self.depth = 0
        self.spent = [0]

    def commands_until(self, closer: str) -> Node:
        """Read commands up to and including `closer`, or to the end of the text."""
        raise NotImplementedError

    def nested(self, text: str, position: int = 0) -> Self:
        """Return a reader for text inside this one."""
        reader = type(self)(text, self.flavor, position)
        reader.depth, reader.spent = self.depth + 1, self.spent
        check_nesting(reader.depth)
        return reader

    def count_token(self) -> None:
        """Refuse a command that is too long."""
        self.spent[0] += 1
        if self.spent[0] > TOKENS_MAX:
            raise LimitError(f"a command of the shell can hold {TOKENS_MAX} words and operators")

    def word(self, ends: str = METACHARACTERS, *, quoted: bool = False, is_value: bool = False) -> Word:
        """Read up to one of the characters `ends`. In the value of an assignment, `~` also expands after a colon."""
        start = self.position
        parts = self._parts(ends, quoted, is_value)
        return make_word(parts, self.text[start : self.position])

    def expression(self, text: str) -> Word:
        """Parse the text of an arithmetic expression."""
        return self.nested(text.replace('"', "")).word("", quoted=True)

    def arithmetic_end(self, start: int) -> int | None:
        """Return the offset of the `))` that closes an expression, or None if these parentheses are subshells."""
        depth = 0
        for found in PARENTHESES.finditer(self.text, start):
            self.count_token()
            depth += 1 if found[0] == "(" else -1
            if depth < 0:
                return found.start() if self.text.startswith("))", found.start()) else None
        raise ParseError(len(self.text), expected=")", message="Missing '))'")

    def _parts(self, ends: str, quoted: bool, is_value: bool = False) -> list[Part]:
        parts: list[Part] = []
        text, start, plain = self.text, self.position, PLAIN_QUOTED if quoted else PLAIN
        self.depth += 1
        check_nesting(self.depth)
        while (at := self.position) < len(text):
            character = text[at]
            if character in "<>" and not quoted and self.flavor != DASH and text.startswith("(", at + 1):
                parts.append(self._substitution(at + 2, False, character))
                continue
            if character in ends:
                break
            self.count_token()
            may_be_home = character == "~" and not quoted and (at == start or (is_value and text[at - 1] == ":"))
            if found := plain.match(text, at) if ends or not quoted else _document_text(text, at):
                parts.append(Literal(found[0], quoted))
                self.position = found.end()
            elif may_be_home and (found := TILDE.match(text, at)):
                parts.append(Tilde(found[1]))
                self.position = found.end()
            else:
                parts += self._special(character, ends, quoted)
        self.depth -= 1
        return parts

    def _special(self, character: str, ends: str, quoted: bool) -> list[Part]:
        text, at = self.text, self.position
        if character == "$":
            return self._dollar(quoted)
        if character == "`":
            return [self._backquoted(quoted)]
        self.position += 1
        if character == "\\":
            following = text[at + 1 : at + 2]
            if not following or (quoted and following not in "$`\\\n" + ends + '"' * bool(ends)):
                return [Literal("\\", True)]
            self.position += 1
            return [] if following == "\n" else [Literal(following, True)]
        if character == '"' and ends:
            parts = self._parts('"', True)
            self._close('"', "Unterminated quoted string")
            return parts or [Literal("", True)]
        if character == "'" and not quoted:
            self.position = end if (end := text.find("'", at + 1)) >= 0 else len(text)
            self._close("'", "Unterminated quoted string")
            return [Literal(text[at + 1 : end], True)]
        return [Literal(character, quoted)]

    def _close(self, closer: str, message: str) -> None:
        if not self.text.startswith(closer, self.position):
            raise ParseError(len(self.text), expected=closer, message=message)
        self.position += 1

    def _dollar(self, quoted: bool) -> list[Part]:
        text, at = self.text, self.position + 1
        self.position = at
        if found := SHORT_PARAMETER.match(text, at):
            self.position = found.end()
            return [Parameter(found[0], quoted)]
        if text.startswith("{", at):
            return [self._braced(quoted)]
        if text.startswith("((", at) and (end := self.arithmetic_end(at + 2)) is not None:
            self.position = end + 2
            return [Arithmetic(self.expression(text[at + 2 : end]), quoted)]
        if text.startswith("(", at):
            return [self._substitution(at + 1, quoted)]
        if not quoted and self.flavor != DASH and (found := ANSI_C.match(text, at)):
            self.position = found.end()
            extras = escapes.OCTAL + escapes.HEX + "|['\"]" + escapes.UNICODE * (self.flavor == BASH)
            return [Literal(escapes.unescape(found[1], extras)[0].partition("\0")[0], True)]
        return [] if not quoted and self.flavor == BASH and text.startswith('"', at) else [Literal("$", quoted)]

    def _substitution(self, start: int, quoted: bool, direction: str = "") -> Substitution:
        reader = self.nested(self.text, start)
        body = reader.commands_until(")")
        self.position = reader.position
        return Substitution(self.text[start : self.position - 1], body, quoted, direction)

    def _backquoted(self, quoted: bool) -> Substitution:
        if not (found := BACKQUOTED.match(self.text, self.position)):
            raise ParseError(len(self.text), expected="`", message="EOF in backquote substitution")
        text = re.sub(r'\\([$`\\"])' if quoted else r"\\([$`\\])", r"\1", found[1])
        try:
            body = self.nested(text).commands_until("")
        except ParseError as error:
            error.position = self.position
            raise
        self.position = found.end()
        return Substitution(text, body, quoted)

    def _braced(self, quoted: bool) -> Parameter:
        text, start = self.text, self.position - 1
        self.position += 1
        parameter = self._parameter(quoted)
        if parameter is None or not text.startswith("}", self.position):
            self.word("}", quoted=quoted)
            parameter = Parameter(text[start : self.position + 1], quoted, "bad")
        self._close("}", "Missing '}'")
        return parameter

    def _parameter(self, quoted: bool) -> Parameter | None:
        text = self.text
        if not (found := BRACED.match(text, self.position)) or (found[1] == "!" and self.flavor != BASH):
            return None
        self.position, prefix, name = found.end(), found[1] or "", found[2]
        subscript = argument = second = None
        if self.flavor == BASH and text.startswith("[", self.position):
            self.position += 1
            subscript = self.word("]")
            self._close("]", "Missing ']'")
        found = OPERATORS.get(self.flavor, ASH_OPERATORS).match(text, self.position) if prefix != "#" else None
        operator = found[0] if found else ""
        self.position += len(operator)
        if operator[:1] in ("/", ":") and operator[-1] not in "-=?+":
            argument = self.word(operator[0] + "}")
            if text.startswith(operator[0], self.position):
                self.position += 1
                second = self.word("}")
        elif operator:
            argument = self.word("}", quoted=quoted and operator[-1] in "-=?+")
        return Parameter(name, quoted, operator, argument, second, prefix, subscript)


_document_text = re.compile(r"[^\\`$]+").match
