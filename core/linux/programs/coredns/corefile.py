"""Parses the syntax of a Corefile into server blocks and directives, with the error messages of CoreDNS."""

import re
from collections.abc import Iterator
from typing import NamedTuple

TOKEN = re.compile(r'"((?:[^"\\]|\\.)*)"|#.*|[^ \t\r]+')
DEPTH_MAX = 4


class CorefileError(Exception):
    """CoreDNS cannot use the file."""


class Directive(NamedTuple):
    """The words of a line, and the lines between the braces that follow them. A server block has the same form."""

    line: int
    words: list[str]
    body: list[Directive]

    @property
    def name(self) -> str:
        """The first word."""
        return self.words[0]

    @property
    def arguments(self) -> list[str]:
        """The other words."""
        return self.words[1:]


def parse(path: str, text: str) -> list[Directive]:
    """Return the server blocks. Raises CorefileError."""
    blocks: list[Directive] = []
    levels, current, number = [blocks], None, 0
    for number, word in _tokens(text):
        if current is not None and current.line != number and word != "{":
            current = None
        if word == "{":
            if current is None or len(levels) > DEPTH_MAX:
                raise parse_error(path, number, "Unexpected token '{', expecting argument")
            levels.append(current.body)
            current = None
        elif word == "}":
            if len(levels) == 1:
                raise parse_error(path, number, "Unexpected '}' because no matching opening brace")
            levels.pop()
            current = None
        elif current is None:
            levels[-1].append(current := Directive(number, [word], []))
        else:
            current.words.append(word)
    if len(levels) > 1:
        raise CorefileError(f"{path}:{number} - Syntax error: Unexpected EOF, expecting '}}'")
    return blocks


def zone_of(word: str) -> str:
    """Return a name in lower case and without its final dot."""
    return word.lower().removesuffix(".")


def parse_error(path: str, line: int, message: str) -> CorefileError:
    """Return an error that names its place in the file."""
    return CorefileError(f"{path}:{line} - Error during parsing: {message}")


def _tokens(text: str) -> Iterator[tuple[int, str]]:
    for number, line in enumerate(text.split("\n"), 1):
        for token in TOKEN.finditer(line):
            if not token[0].startswith("#"):
                yield number, token[0] if token[1] is None else token[1]
