"""Splits a script into words and operators, and reads here-documents."""

import re
from typing import NamedTuple

from core.linux.programs.shell.flavors import ASH, BASH, DASH, NotSimulatedError
from core.linux.programs.shell.syntax.tree import Assignment, Literal, ParseError, Redirection, Word
from core.linux.programs.shell.syntax.words import WordReader, make_word

BLANK = re.compile(r"(?:[ \t]+|\\\n)*+(?:#[^\n]*)?")
_POSIX = r"\n|&&|\|\||;;|[;&|()]"
_REDIRECTIONS = r"<<-?|<[&>]|>[>&|]"
OPERATOR = {
    DASH: re.compile(rf"\d?(?:{_REDIRECTIONS}|[<>])|{_POSIX}", re.ASCII),
    ASH: re.compile(rf"\d{{0,4}}(?:{_REDIRECTIONS}|[<>](?!\())|&>>?|{_POSIX}", re.ASCII),
    BASH: re.compile(rf"\d{{0,4}}(?:<<<|{_REDIRECTIONS}|[<>](?!\())|&>>?|;;?&|\|&|{_POSIX}", re.ASCII),
}
ASSIGNMENT = re.compile(r"([A-Za-z_]\w*+)()()=", re.ASCII)
_SUBSCRIPT = r"""\[((?:[^][\s"']|"[^"]*"|'[^']*'|\[[^][]*\])++)\]"""
BASH_ASSIGNMENT = re.compile(rf"([A-Za-z_]\w*+)(?:{_SUBSCRIPT})?(\+?)=", re.ASCII)
ELEMENT = re.compile(rf"{_SUBSCRIPT}=")
QUOTES = re.compile(r"""\\(.)|['"]""")


class Token(NamedTuple):
    """A word, an operator, or with no `text`, the end."""

    text: str
    start: int
    word: Word | None = None


class TokenReader(WordReader):
    """`may_continue`: more text can follow, so a here-document does not end where the text does."""

    def __init__(self, text: str, flavor: str, position: int = 0) -> None:
        super().__init__(text, flavor, position)
        self.may_continue = False
        self.end = position  # of the last token that was taken
        self.documents: list[Redirection] = []
        self.ahead: Token | None = None

    def peek(self) -> Token:
        """Return the next token."""
        if self.ahead is None:
            self.ahead = self._token()
        return self.ahead

    def take(self) -> Token:
        """Return the next token, and pass it."""
        token, self.ahead = self.peek(), None
        self.end = token.start + len(token.text)
        return token

    def accept(self, *texts: str) -> str:
        """Take the next token if it is one of `texts`."""
        return self.take().text if self.peek().text in texts else ""

    def expect(self, text: str) -> None:
        """Take a token that must come next."""
        if self.peek().text != text:
            raise self.unexpected(text)
        self.take()

    def take_word(self) -> Word:
        """Take a word that must come next."""
        if (word := self.peek().word) is None:
            raise self.unexpected()
        self.take()
        return word

    def skip_newlines(self) -> None:
        """Pass empty lines."""
        while self.accept("\n"):
            pass

    def skip_blanks(self) -> None:
        """Pass spaces and a comment."""
        found = BLANK.match(self.text, self.position)
        self.position = found.end() if found else self.position

    def unexpected(self, expected: str = "") -> ParseError:
        """Return the error for the next token."""
        return ParseError(self.peek().start, self.peek().text, expected)

    def _token(self) -> Token:
        self.count_token()
        self.skip_blanks()
        text, start = self.text, self.position
        if start >= len(text):
            self._read_documents()
            return Token("", len(text))
        if found := OPERATOR[self.flavor].match(text, start):
            self.position = found.end()
            if found[0] == "\n":
                self._read_documents()
            return Token(found[0], start)
        found = (BASH_ASSIGNMENT if self.flavor == BASH else ASSIGNMENT).match(text, start)
        word = self._assignment(found) if found else self.word()
        if (
            self.flavor == BASH
            and word.text[-1] in "@+*?"
            and re.match(r"\([^)]", text[self.position : self.position + 2])
        ):
            raise NotSimulatedError("an extended pattern of bash")
        return Token(word.text, start, word)

    def _assignment(self, found: re.Match[str]) -> Word:
        self.position = found.end()
        has_elements = self.flavor == BASH and self.text.startswith("(", self.position)
        elements = self._elements() if has_elements else None
        value = self.word(is_value=True)
        subscript = self.nested(found[2]).word("\n") if found[2] else None
        prefix = self.nested(found[0]).word("\n").parts if subscript else (Literal(found[0], False),)
        word = make_word((*prefix, *value.parts), self.text[found.start() : self.position])
        assignment = Assignment(found[1], value, subscript, bool(found[3]), elements)
        return word._replace(assignment=assignment, constant=None if has_elements else word.constant)

    def _elements(self) -> list[tuple[Word | None, Word]]:
        elements: list[tuple[Word | None, Word]] = []
        self.position += 1
        while True:
            self.count_token()
            self.skip_blanks()
            character = self.text[self.position : self.position + 1]
            if character in ("\n", ")"):
                self.position += 1
                if character == ")":
                    return elements
            elif character in ";&|<>(":
                raise ParseError(self.position, character, ")")
            else:
                found = ELEMENT.match(self.text, self.position)
                self.position = found.end() if found else self.position
                elements.append((self.nested(found[1]).word("\n") if found else None, self.word()))

    def _read_documents(self) -> None:
        documents, self.documents = self.documents, []
        for document in documents:
            delimiter, strips = QUOTES.sub(r"\1", document.target.text), document.operator == "<<-"
            last_line = re.compile("^" + "\t*" * strips + re.escape(delimiter) + r"(?:\n|\Z)", re.MULTILINE)
            found = last_line.search(self.text, self.position)
            if not found and self.may_continue:
                raise ParseError(len(self.text))
            body = self.text[self.position : found.start() if found else None]
            self.position = found.end() if found else len(self.text)
            body = re.sub(r"(?m)^\t+", "", body) if strips else body
            if delimiter == document.target.text:
                document.target = self.nested(body).word("", quoted=True)
            else:
                document.target = make_word([Literal(body, True)], body)
