"""Splits an nginx configuration file into directives. Pure."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import lru_cache

DEPTH_MAX = 32
TOKEN = re.compile(
    r"""[ \t\r\n]+|\#[^\n]*|(?P<sign>[;{}])|"(?P<double>(?:[^"\\]|\\.)*+)"|'(?P<single>(?:[^'\\]|\\.)*+)'"""
    r"""|(?P<word>(?!["'])(?:\$\{|\\.|[^ \t\r\n;{])++)""",
    re.DOTALL,
)
ESCAPE = re.compile(r"""\\(["'\\trn])""")
ESCAPED = {"t": "\t", "r": "\r", "n": "\n"}
UNFINISHED = 'unexpected end of file, expecting ";" or "}"'


@dataclass(slots=True, eq=False)
class Directive:
    """A statement and where it ends. One with an `error` marks where the file stops making sense."""

    name: str
    args: list[str] = field(default_factory=list)
    place: str = ""
    block: list[Directive] | None = None
    error: str = ""

    @property
    def path(self) -> str:
        """The file that it is in."""
        return self.place.rpartition(":")[0]


class ConfigError(Exception):
    """nginx refuses to start with this message."""

    def __init__(self, message: str, directive: Directive | None = None) -> None:
        super().__init__(f"{message} in {directive.place}" if directive else message)


@lru_cache(maxsize=64)
def parse(text: str, path: str) -> list[Directive]:
    """Return the directives of a file, up to its first syntax error. Do not change them."""
    top: list[Directive] = []
    blocks, words, line = [top], list[str](), 1
    for sign, word, line in _tokens(text):
        place = f"{path}:{line}" if path else "command line"
        if not sign:
            words.append(word)
        elif sign in ";{" and words and len(blocks) < DEPTH_MAX:
            blocks[-1].append(directive := Directive(words[0], words[1:], place, [] if sign == "{" else None))
            blocks += [] if directive.block is None else [directive.block]
            words = []
        elif sign == "}" and not words and len(blocks) > 1:
            blocks.pop()
        elif sign != "end" or words or len(blocks) > 1:
            blocks[-1].append(Directive("", place=place, error=_error(sign, word, is_inside=bool(words))))
            break
    return top


def walk(directives: list[Directive]) -> Iterator[Directive]:
    """Yield the directives and those in their blocks."""
    for each in directives:
        yield each
        yield from walk(each.block or [])


def _error(sign: str, word: str, *, is_inside: bool) -> str:
    if sign == "end":
        return UNFINISHED if is_inside or word else 'unexpected end of file, expecting "}"'
    if sign in ";{" and is_inside:
        return f"cluster-viz: blocks can be nested {DEPTH_MAX} deep"
    return f'unexpected "{word or sign}"'


def _tokens(text: str) -> Iterator[tuple[str, str, int]]:
    """Yield a sign or a word, with its line. The last sign is `end`, with a word if a quote is still open."""
    position, line = 0, 1
    while found := TOKEN.match(text, position):
        position, line = found.end(), line + found[0].count("\n")
        if found.lastgroup == "sign":
            yield found[0], "", line
        elif found.lastgroup:
            yield "", ESCAPE.sub(lambda match: ESCAPED.get(match[1], match[1]), found[found.lastgroup]), line
            if found.lastgroup != "word" and text[position : position + 1] not in " \t\r\n;{)":
                yield "stray", text[position], line
    yield "end", text[position : position + 1], line + text.count("\n", position)
