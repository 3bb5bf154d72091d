"""Lays out one row of the chart, in which a second is one unit wide. Pure."""

from itertools import groupby
from typing import NamedTuple

from core.teaching.challenges.counts import Counts

HEIGHT = 20
FAILED_MIN = 2  # the height of a second in which any request failed


class ChartRow(NamedTuple):
    """`seconds` is the counted width. `path` covers the failed share of each second."""

    seconds: int
    path: str
    failed: int


def chart_row(counts: Counts) -> ChartRow:
    """Return the row of one cluster."""
    heights = map(_height, counts.failed, counts.sent, strict=False)
    path, left = "", 0
    for height, seconds in groupby(heights):
        width = len(list(seconds))
        path += f"M{left} 0h{width}v{height}H{left}z" if height else ""
        left += width
    return ChartRow(left, path, sum(counts.failed))


def _height(failed: int, sent: int) -> int:
    return max(FAILED_MIN, round(HEIGHT * failed / sent)) if failed else 0
