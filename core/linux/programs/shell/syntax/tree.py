"""The nodes of a parsed command. Parses are cached and shared, so only the parser changes a node."""

from dataclasses import dataclass, field
from typing import Any, NamedTuple


class Literal(NamedTuple):
    """Text without expansions."""

    text: str
    quoted: bool


class Tilde(NamedTuple):
    """`~` or `~user`."""

    user: str


class Parameter(NamedTuple):
    """`${<prefix><name>[<index>]<operator><argument>/<second>}`. The operator `bad` fails when it is expanded."""

    name: str
    quoted: bool
    operator: str = ""
    argument: Word | None = None
    second: Word | None = None
    prefix: str = ""
    subscript: Word | None = None


class Substitution(NamedTuple):
    """`$(text)`, or with a `direction`, `<(text)` or `>(text)`."""

    text: str
    body: Node
    quoted: bool
    direction: str = ""


class Arithmetic(NamedTuple):
    """`$((expression))`."""

    expression: Word
    quoted: bool


Part = Literal | Tilde | Parameter | Substitution | Arithmetic


class Word(NamedTuple):
    """`constant` is the value of a word that always expands to that one field."""

    parts: tuple[Part, ...]
    text: str
    constant: str | None = None
    assignment: Assignment | None = None


class Assignment(NamedTuple):
    """`name[subscript]+=value`, or `name=(elements)`, each of which can have a subscript."""

    name: str
    value: Word
    subscript: Word | None = None
    appends: bool = False
    elements: list[tuple[Word | None, Word]] | None = None


@dataclass(slots=True, eq=False)
class Redirection:
    """The `target` of a here-document is its body."""

    fd: int
    operator: str
    target: Word


@dataclass(slots=True, eq=False)
class Node:
    """A command. Stored stacks refer to it by `kind` and `start`, its offset in the text, so do not rename a kind.

    kind                          children                            other fields
    simple                                                            assignments, words, redirections
    list, pipeline                the commands
    and-or                        the commands                        operators between them
    not, time, background, subshell   the command
    redirected                    the command                         redirections
    if                            condition, body, …, else
    while, until                  condition, body
    for                           body                                name, words
    for-arithmetic                body                                three words
    case                          the bodies                          one word, patterns, operators after the bodies
    function                      body                                name
    arithmetic                                                        one word
    conditional                                                       test: (operator, operands…)
    """

    kind: str
    start: int
    line: int
    text: str = ""
    children: list[Node] = field(default_factory=list)
    words: list[Word] = field(default_factory=list)
    assignments: list[Assignment] = field(default_factory=list)
    redirections: list[Redirection] = field(default_factory=list)
    operators: list[str] = field(default_factory=list)
    patterns: list[list[Word]] = field(default_factory=list)
    name: str = ""
    test: tuple[Any, ...] = ()
    analysis: Any = None  # of a loop, cached by `loops/analysis.py`


class ParseError(Exception):
    """`found` is the unexpected token, or empty at the end of the text. Some errors have a `message` instead."""

    def __init__(self, position: int, found: str = "", expected: str = "", message: str = "") -> None:
        super().__init__(message or found)
        self.position, self.found, self.expected, self.message = position, found, expected, message
