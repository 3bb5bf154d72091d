"""Splits a YAML stream into its documents."""

import re
from collections.abc import Iterator

SEPARATOR = re.compile(r"---\s*(#.*)?$")
EMPTY = re.compile(r"\s*(#.*)?$")


def pieces(text: str) -> Iterator[tuple[int, str]]:
    """What stands between the separators, each with the number of lines before it; not what is only remarks."""
    lines, start = text.split("\n"), 0
    ends = [number for number, line in enumerate(lines) if SEPARATOR.match(line)]
    for end in (*ends, len(lines)):
        piece = lines[start:end]
        if not all(EMPTY.match(line) for line in piece):
            yield start, "\n".join(piece)
        start = end + 1
