"""Formats grades: one line for each submission, two submissions side by side, or CSV."""

import csv
import io
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from core.teaching.runs.grading import Grade, Row
from core.teaching.runs.points import total

FIELDS = (
    "file",
    "student",
    "lab",
    "step",
    "kind",
    "begun",
    "passed",
    "right",
    "tries",
    "hints",
    "seconds",
    "note",
    "origin",
    "points",
    "maximum",
    "answer",
)
BOM = "\ufeff"
CONTROLS = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f]")
HEAD = ("file", "student", "lab", "passed", "correct predictions", "attempts", "hints", "time", "points")


def overview(grades: Sequence[tuple[str, Grade]]) -> str:
    """A line a file, and below it what there is to know about it."""
    lines = columns([HEAD, *(summed(name, grade) for name, grade in grades)])
    output = [next(lines)]
    for (_, grade), line in zip(grades, lines, strict=True):
        output += [line, f"  {grade.origin}", *(f"  {note}" for note in grade.notes)]
    return "\n".join(output)


def summed(name: str, grade: Grade) -> tuple[str, ...]:
    """One run in a line."""
    rows = grade.rows
    guesses = [row.right for row in rows if row.right is not None]
    return (
        *(name, grade.student or "–", grade.lab),
        f"{sum(row.passed for row in rows)} of {len(rows)}",
        f"{sum(guesses)} of {len(guesses)}",
        *(str(sum(row.tries for row in rows)), str(sum(row.hints for row in rows))),
        minutes(sum(row.seconds or 0 for row in rows)),
        f"{total([row.points for row in rows]):g} of {total([row.maximum for row in rows]):g}",
    )


def side_by_side(one: tuple[str, Grade], other: tuple[str, Grade]) -> str:
    """Step by step: how it stands, tries, hints and time of both."""
    theirs = {row.id: row for row in other[1].rows}
    mine = {row.id: row for row in one[1].rows}
    head = ("step", one[0], "attempts", "hints", "time", other[0], "attempts", "hints", "time")
    rows = [(row.title, *_cells(mine.get(key)), *_cells(theirs.get(key))) for key, row in (mine | theirs).items()]
    return "\n".join(columns([head, *rows]))


def _cells(row: Row | None) -> tuple[str, str, str, str]:
    if row is None or not row.begun:
        return "", "", "", ""
    guess = {True: ", correct", False: ", incorrect", None: ""}[row.right]
    return f"{'passed' if row.passed else 'open'}{guess}", str(row.tries), str(row.hints), minutes(row.seconds)


def minutes(seconds: float | None) -> str:
    """`12:05`."""
    return "" if seconds is None else f"{int(seconds) // 60}:{int(seconds) % 60:02}"


def columns(rows: Sequence[Sequence[str]]) -> Iterator[str]:
    """Rows as lines, each column as wide as its widest."""
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    return ("  ".join(text.ljust(width) for text, width in zip(row, widths, strict=True)).rstrip() for row in rows)


def spreadsheet(grades: Iterable[tuple[str, Grade]]) -> str:
    """CSV, a row a step: `FIELDS`."""
    rows = (
        {"file": name, "student": grade.student, "lab": grade.lab, "origin": grade.origin, "step": row.title}
        | {field: getattr(row, field) for field in FIELDS[4:-4]}
        | {"points": f"{row.points:g}", "maximum": f"{row.maximum:g}", "answer": row.answer}
        for name, grade in grades
        for row in grade.rows
    )
    return as_csv(FIELDS, rows, lineterminator="\n")


def as_csv(fields: Sequence[str], rows: Iterable[Mapping[str, Any]], lineterminator: str = "\r\n") -> str:
    """Return CSV for a spreadsheet. Excel reads it as UTF-8 only if it starts with a byte order mark."""
    text = io.StringIO()
    text.write(BOM)
    writer = csv.DictWriter(text, fields, lineterminator=lineterminator)
    writer.writeheader()
    writer.writerows({field: harmless(value) for field, value in row.items()} for row in rows)
    return text.getvalue()


def harmless(value: Any) -> Any:
    """Drop control characters, and quote text that a spreadsheet would run as a formula."""
    if not isinstance(value, str):
        return value
    text = CONTROLS.sub("", value)
    return f"'{text}" if text.startswith(("=", "+", "-", "@", "\t", "\r")) else text
