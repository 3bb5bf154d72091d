"""The language of scenarios: text that reads as a lesson, is played on a cluster, and is checked to the letter.

    # A paragraph that says what is shown and why.

    > command arguments
    | input lines, if the command takes any
    expected output, exactly

Tests are written in it (`tests/e2e/scenarios`), the solutions of labs, and what is shown to an audience (`scripts`). Which
commands there are is for whoever plays it to say.
"""

import re
from dataclasses import dataclass

from core.teaching.parsing.here_documents import HERE_DOCUMENT

UNRECORDED = re.compile(r"\b(exec|debug|cp|ssh|scp|curl|kill)\b")
"""These commands can change a container or a node without a write. A node journals `kill pod/…` only later."""


@dataclass(slots=True)
class Exchange:
    """A command with its input and expected output; or, with an empty command, lines of comment. `line`: where it begins."""

    line: int
    command: str
    given: list[str]
    expected: list[str]


def parse(text: str) -> list[Exchange]:
    """Everything in it, in order: `expected` has the remarks and blank lines too, so nothing of the text is lost."""
    exchanges: list[Exchange] = []
    for number, line in enumerate(text.splitlines(), 1):
        if line.startswith("> "):
            exchanges.append(Exchange(number, line[2:], [], []))
        elif not exchanges or line.startswith("#") or not line:
            exchanges.append(Exchange(number, "", [], [line]))
        elif f"{line} ".startswith("| ") and exchanges[-1].command:
            exchanges[-1].given.append(line[2:])
        else:
            exchanges[-1].expected.append(line)
    return exchanges


def with_marked_input(text: str) -> str:
    """Put `| ` before the pasted lines that follow a backslash or belong to a here-document."""
    lines, delimiter, is_continued = text.split("\n"), "", False
    bodies = [line[2:] if f"{line} ".startswith(("> ", "| ")) else line for line in lines]
    last = {body.strip(): number for number, body in enumerate(bodies)}
    for number, (line, body) in enumerate(zip(lines, bodies, strict=True)):
        if delimiter or is_continued:
            lines[number] = f"| {body}"
        if delimiter:
            delimiter = "" if body.strip() == delimiter else delimiter
        elif is_continued or line.startswith("> "):
            delimiter = next((word for word in HERE_DOCUMENT.findall(body) if last.get(word, 0) > number), "")
            is_continued = body.endswith("\\") and not delimiter
    return "\n".join(lines)


def with_whole_output(exchanges: list[Exchange]) -> list[Exchange]:
    """Pasted output can have blank and `#` lines. Give the text below them to the command above."""
    result: list[Exchange] = []
    end = 0  # the index after the last command
    for each in exchanges:
        result.append(each)
        if each.command:
            end = len(result)
        elif end and any(map(str.strip, each.expected[1:])):
            result[end - 1].expected += each.expected[1:]
            del result[end:]
    return result
