"""Compares the result of a command with the lines below it in the script. Pure."""

import re

from core.terminal.workstation.shell_result import ShellResult

ABSENT, ANY_TEXT = "! ", "..."
STATUS = "exit status {}"
EXEC_FAILED = "command terminated with exit code"
GENERATED = re.compile(
    r"(?:-[b-df2-9]{7,10})?-[bcdfghj-np-tv-xz24-9]{5}\b|-[b-df4-9]{8,10}\b|\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b"
)
"""The suffix of a Pod's or a ReplicaSet's name, or a UID."""
IN_TABLE = re.compile(r"(?<![^ (])(?:\d+[smhdy])+(?![^ ])|\b\d+(?:\.\d+){3}\b|(?<=:)3\d{4}(?=/)")
"""An age, an address or a node port."""
OUTSIDE_WORD = r"(?!(?<=\w)\w)"
TABLE_ROW = re.compile(r"[^\s:]  +\S")


def mismatch(result: ShellResult, expected: list[str], *, is_shell_output: bool) -> str:
    """Return how a result differs from what the script expects, or an empty string. Runs of spaces count as one.

    Other output, such as that of `next`, has no generated names and no error message, so any line of it states a failure.
    """
    contains = has_words if is_shell_output else _contains
    status = STATUS.format(result.status)
    for line in expected:
        text = " ".join(line.split())
        if not text.startswith(ABSENT):
            if not (contains(result.output, line) or (is_shell_output and text == status)):
                return f"did not print {text!r}:"
        elif _contains(result.output, text.removeprefix(ABSENT)):
            return f"printed {text.removeprefix(ABSENT)!r}:"
    may_fail = any(_is_failure(line, result) for line in expected) if is_shell_output else bool(expected)
    return f"exited with status {result.status}:" if result.status and not may_fail else ""


def matches_inside_word(output: str, expected: list[str]) -> bool:
    """Return whether an expected line is missing only because it starts or ends inside a word."""
    return any(_contains(output, line) and not has_words(output, line) for line in expected)


def _is_failure(line: str, result: ShellResult) -> bool:
    """Whether an expected line states the exit status, or quotes an error or the last line of the output."""
    rows = result.output.strip().split("\n")
    last = rows[-2:] if rows[-1].startswith(EXEC_FAILED) else rows[-1:]
    errors = [*last, *(each for each in rows if each.lower().startswith("error"))]
    quotes = bool(line.strip(". ")) and any(has_words(error, line) for error in errors)
    return quotes or line.strip() == STATUS.format(result.status)


def _contains(output: str, line: str) -> bool:
    return " ".join(line.split()) in " ".join(output.split())


def has_words(output: str, line: str) -> bool:
    """Like `_contains`, but compare whole words, and allow for what differs between runs."""
    patterns = (GENERATED, IN_TABLE) if TABLE_ROW.search(line) else (GENERATED,)
    line, rows = " ".join(line.split()), [" ".join(row.split()) for row in output.splitlines()]
    whole = " ".join(output.split())
    can_span_rows = ANY_TEXT not in line.strip(".")  # otherwise, its parts could match unrelated rows
    texts = [whole] if can_span_rows else rows
    if _has_in_order(whole, [line]) or any(_has_in_order(text, line.split(ANY_TEXT)) for text in texts):
        return True
    for pattern in patterns:
        line, rows = pattern.sub("*", line), [pattern.sub("*", row) for row in rows]
    return any(_has_in_order(row, line.split(ANY_TEXT)) for row in rows)


def _has_in_order(row: str, parts: list[str]) -> bool:
    """The first part cannot start inside a word, and the last cannot end inside one."""
    patterns, position = [re.escape(part.strip()) for part in parts], 0
    patterns[0] = OUTSIDE_WORD + patterns[0]
    patterns[-1] += OUTSIDE_WORD
    for pattern in patterns:
        if not (found := re.compile(pattern).search(row, position)):
            return False
        position = found.end()
    return True
