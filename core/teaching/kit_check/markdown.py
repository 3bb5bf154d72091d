"""Finds the code in a Markdown file. Pure.

A CommonMark parser would miss the code in HTML blocks and in slides, where courses keep their solutions.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

FENCE = re.compile(r"([ \t>]*+)(?:[-*] |\d+\. )?(`{3,}+|~{3,}+)[ {.]*+([\w-]*+)(?:[^`]*)")
SPAN = re.compile(r"`([^`]+)`")
INDENTED, INLINE = "indented", "inline"


class Block(NamedTuple):
    """Lines of code, of which the first has the number `start`. `language` is a fence's, INDENTED or INLINE."""

    start: int
    language: str
    lines: list[str]


def code_blocks(text: str) -> Iterator[Block]:
    """Yield the fenced, indented and inline code."""
    lines = enumerate([*text.split("\n"), ""], 1)
    indented: list[str] = []
    for number, line in lines:
        fence = FENCE.fullmatch(line)
        if line.startswith(("    ", "\t")) and not fence and "`" not in line:
            indented.append(line)
            continue
        if indented:
            yield Block(number - len(indented), INDENTED, indented)
            indented = []
        if fence:
            yield Block(number + 1, fence[3].lower(), list(_until_closed(fence, lines)))
        elif "`" in line:
            language = "sh" if "`{{exec" in line else INLINE  # on Killercoda, a click runs it
            yield from (Block(number, language, [code]) for code in SPAN.findall(line) if " " in code)


def _until_closed(fence: re.Match[str], lines: Iterator[tuple[int, str]]) -> Iterator[str]:
    for _, line in lines:
        if line.lstrip(" \t>").startswith(fence[2]):
            return
        yield line.removeprefix(fence[1])
