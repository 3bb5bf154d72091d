"""Splits a lab's files at their `---` lines.

In `lesson.md` such a line can also be a Markdown rule, or part of a manifest in a code block. It opens a step only if the
fields of a step follow.
"""

import re
from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from core.lib.apimachinery.yamlstream import EMPTY, SEPARATOR
from core.teaching.parsing.fields import BadLab

MARK = "---"
FENCE = re.compile(r" {0,3}(`{3,}(?=[^`]*$)|~{3,})")
KIND = re.compile(r"""kind:\s*["']?(\w+)""")
STEP_FIELD = re.compile(r"(kind|title)\s*:")
FIELD = re.compile(r"[a-z_]+:(\s|$)")
CONTINUED = re.compile(r"$|[\s#-]")

NO_STEP = f"the file must start with a step's fields between two {MARK} lines"
NOT_CLOSED = f"the fields of this step must end with a {MARK} line"


class StepLines(NamedTuple):
    """Indexes of the two lines around a step's fields, and of the line after its text."""

    opened: int
    closed: int
    end: int


def split_card(text: str) -> tuple[str, str, int]:
    """Return the fields of `lab.yaml`, the manifest after them, and the number of the manifest's first line."""
    lines = text.split("\n")
    start, end = card_lines(lines)
    return "\n" * start + "\n".join(lines[start:end]), "\n".join(lines[end + 1 :]), end + 2


def card_lines(lines: Sequence[str]) -> tuple[int, int]:
    """Return the indexes of the first line of the fields in `lab.yaml`, and of the line after them."""
    content = (index for index, line in enumerate(lines) if not (EMPTY.match(line) or SEPARATOR.match(line)))
    start = next(content, len(lines))
    end = next((index for index in range(start, len(lines)) if SEPARATOR.match(lines[index])), len(lines))
    return start, end


def split_lesson(place: str, lines: Sequence[str], kinds: Collection[str]) -> list[StepLines]:
    """Find the steps of a lesson. `kinds` are the kinds of step that exist. Raises BadLab."""
    first = next((index for index, line in enumerate(lines) if line.strip()), 0)
    if not lines or lines[first].rstrip() != MARK:
        raise BadLab(place, first + 1, NO_STEP)
    found = list(_field_blocks(lines, first, kinds))
    if found[-1][1] == len(lines):
        raise BadLab(place, found[-1][0] + 1, NOT_CLOSED)
    ends = [*(opened for opened, _ in found[1:]), len(lines)]
    return [StepLines(*block, end) for block, end in zip(found, ends, strict=True)]


def _field_blocks(lines: Sequence[str], first: int, kinds: Collection[str]) -> Iterator[tuple[int, int]]:
    index, fence = first, ""
    while index < len(lines):
        line = lines[index].rstrip()
        if line == MARK:
            closed = next(
                (later for later in range(index + 1, len(lines)) if lines[later].rstrip() == MARK), len(lines)
            )
            block = lines[index + 1 : closed]
            if index == first or _names_kind(block, kinds) or (not fence and _looks_like_fields(block)):
                yield index, closed
                index, fence = closed, ""
        elif not fence:
            fence = opening[1] if (opening := FENCE.match(line)) else ""
        elif line.lstrip().startswith(fence) and not line.strip(f" {fence[0]}"):
            fence = ""
        index += 1


def _names_kind(block: Sequence[str], kinds: Collection[str]) -> bool:
    """Report whether a known kind of step comes before any code block."""
    for line in block:
        if FENCE.match(line) and not line.startswith(" "):
            return False
        if (kind := KIND.match(line)) and kind[1] in kinds:
            return True
    return False


def _looks_like_fields(block: Sequence[str]) -> bool:
    """Recognize a step with a mistake in its fields, so that the mistake is reported and not shown as text."""
    content = [line for line in block if not CONTINUED.match(line)]
    if not content or not FIELD.match(content[0]):
        return False
    return STEP_FIELD.match(content[0]) is not None or (len(content) > 1 and all(map(FIELD.match, content)))
