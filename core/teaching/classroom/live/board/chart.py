"""The geometry of one team's chart. Pure. The size of a chart has a limit, however long the live drill lasts."""

from collections.abc import Iterable
from dataclasses import dataclass
from itertools import groupby
from math import ceil
from operator import itemgetter
from typing import NamedTuple

from core.teaching.classroom.live.board.comparison import Bucket
from core.teaching.classroom.live.board.series import BUCKET

WIDTH, HEIGHT = 1000, 100  # as in the viewBox of chart.html
STEPS_MAX = 100
TICKS_MAX = 100  # of each kind
TICKS = [f"M{WIDTH * (2 * slot + 1) // (2 * TICKS_MAX)} 0V{HEIGHT}" for slot in range(TICKS_MAX)]
HEIGHT_MIN = 5  # of a step with any failures


class Mark(NamedTuple):
    """A vertical line across a chart. `x` is a percentage such as `12.5%`, and `kind` a CSS class."""

    x: str
    seconds: float
    label: str
    kind: str


@dataclass(frozen=True, slots=True)
class Chart:
    """SVG paths: the periods that have counts, the failed share in them, and the two kinds of ticks."""

    counted: str
    failed: str
    commands: str
    changes: str


def chart_of(
    buckets: list[Bucket], end: float, commands: Iterable[float], changes: Iterable[float], span: float
) -> Chart:
    """Draw buckets that end at the time `end`, on an axis of `span` seconds."""
    size = ceil(len(buckets) / STEPS_MAX) or 1
    edges = [round(WIDTH * min(end, (first + size) * BUCKET) / span) for first in range(0, len(buckets), size)]
    requests = _sums([bucket.requests for bucket in buckets], size)
    failures = _sums([bucket.failed for bucket in buckets], size)
    counted = _area(zip(edges, (HEIGHT if number else 0 for number in requests), strict=True))
    failed = _area(zip(edges, map(_height, requests, failures), strict=True))
    return Chart(counted, failed, _ticks(commands, span), _ticks(changes, span))


def mark_at(seconds: float, span: float, label: str, kind: str) -> Mark:
    """Return a mark on an axis of `span` seconds."""
    return Mark(f"{100 * min(max(seconds / span, 0), 1):.1f}%", seconds, label, kind)


def _sums(numbers: list[float], size: int) -> list[float]:
    return [sum(numbers[first : first + size]) for first in range(0, len(numbers), size)]


def _height(requests: float, failed: float) -> int:
    return max(HEIGHT_MIN, round(HEIGHT * failed / requests)) if failed >= 1 else 0


def _area(steps: Iterable[tuple[int, int]]) -> str:
    """Each step has its right edge and its height."""
    edges = (f"V{HEIGHT - height}H{max(equal)[0]}" for height, equal in groupby(steps, key=itemgetter(1)))
    return f"M0 {HEIGHT}{''.join(edges)}V{HEIGHT}Z"


def _ticks(times: Iterable[float], span: float) -> str:
    slots = {int(TICKS_MAX * time / (span + 1)) for time in times}
    return "".join(TICKS[slot] for slot in sorted(slots))
