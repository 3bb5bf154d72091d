"""Compares the result of a command with the lines below it in the script. Pure."""

import re

from core.terminal.workstation.shell_result import ShellResult

ABSENT, ANY_TEXT = "! ", "..."
STATUS = "exit status {}"
GENERATED = re.compile(
    r"(?:-[b-df2-9]{7,10})?-[bcdfghj-np-tv-xz24-9]{5}\b|-[b-df4-9]{8,10}\b|\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b"
)
"""The suffix of a Pod's or a ReplicaSet's name, or a UID."""
IN_TABLE = re.compile(r"(?<![^ (])(?:\d+[smhd])+(?![^ ])|\b\d+(?:\.\d+){3}\b|(?<=:)3\d{4}(?=/)")
"""An age, an address or a node port."""
TABLE_ROW = re.compile(r"[^\s:]  +\S")


def mismatch(result: ShellResult, expected: list[str], *, is_current: bool) -> str:
    """Return how a result differs from what the script expects, or an empty string. Runs of spaces count as one."""
    contains = _matches if is_current else _contains
    status = STATUS.format(result.status)
    for line in expected:
        text = " ".join(line.split())
        if not text.startswith(ABSENT):
            if not (contains(result.output, line) or (is_current and text == status)):
                return f"did not print {text!r}:"
        elif _contains(result.output, text.removeprefix(ABSENT)):
            return f"printed {text.removeprefix(ABSENT)!r}:"
    may_fail = any(_is_failure(line, result) for line in expected) if is_current else bool(expected)
    return f"exited with status {result.status}:" if result.status and not may_fail else ""


def _is_failure(line: str, result: ShellResult) -> bool:
    """Whether an expected line states the exit status, or quotes an error or the last line of the output."""
    *earlier, last = result.output.strip().split("\n")
    errors = [last, *(each for each in earlier if each.lower().startswith("error"))]
    quotes = bool(line.strip(". ")) and any(_matches(error, line) for error in errors)
    return quotes or line.strip() == STATUS.format(result.status)


def _contains(output: str, line: str) -> bool:
    return " ".join(line.split()) in " ".join(output.split())


def _matches(output: str, line: str) -> bool:
    """Like `_contains`, but allow for what differs between runs."""
    if _contains(output, line):
        return True
    output = " \n ".join(" ".join(row.split()) for row in output.splitlines())
    texts = [(output, line)]
    for pattern in (GENERATED, IN_TABLE) if TABLE_ROW.search(line) else (GENERATED,):
        output, line = pattern.sub("*", output), pattern.sub("*", line)
    texts.append((output, line))
    return any(_has_in_order(row, text.split(ANY_TEXT)) for rows, text in texts for row in rows.splitlines())


def _has_in_order(row: str, parts: list[str]) -> bool:
    for part in filter(str.strip, parts):
        _, found, row = row.partition(" ".join(part.split()))
        if not found:
            return False
    return True
