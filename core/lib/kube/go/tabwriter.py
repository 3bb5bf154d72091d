"""Aligns tab-separated cells as Go's `text/tabwriter` does."""

from collections.abc import Iterable
from itertools import groupby

COLUMNS_MAX = 64  # further tabs in a line are printed as they are
WIDTH_MAX = 512  # a wider cell does not widen its column


def align(lines: Iterable[str], padding: int = 2, width_min: int = 0) -> str:
    """Return the lines as text. A tab ends a cell, and adjacent lines that have a cell in a column share its width."""
    rows = [line.split("\t", COLUMNS_MAX) for each in lines for line in each.split("\n")]
    for column in range(max(map(len, rows), default=1) - 1):
        for has_cell, adjacent in groupby(rows, key=lambda row: len(row) > column + 1):
            if has_cell:
                block = list(adjacent)
                width = max(width_min, *(min(len(row[column]), WIDTH_MAX) + padding for row in block))
                for row in block:
                    row[column] = (row[column] + " " * padding).ljust(width)
    return "".join(f"{''.join(row)}\n" for row in rows)


def table(rows: Iterable[Iterable[object]], padding: int, width_min: int = 0) -> str:
    """Return rows of cells as aligned lines without trailing spaces."""
    text = align(("\t".join(map(str, row)) for row in rows), padding, width_min)
    return "\n".join(line.rstrip(" ") for line in text.split("\n"))
