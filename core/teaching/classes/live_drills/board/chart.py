"""The geometry of one team's chart. Pure. The size of a chart has a limit, however long the live drill lasts."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from itertools import groupby, repeat, zip_longest
from math import ceil, floor
from operator import mul
from typing import NamedTuple

from core.teaching.classes.live_drills.board.buckets import Buckets
from core.teaching.classes.live_drills.board.series import BUCKET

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


def chart_of(buckets: Buckets, end: float, commands: Iterable[float], changes: Iterable[float], span: float) -> Chart:
    """Draw buckets that end at the time `end`, on an axis of `span` seconds."""
    size = ceil(len(buckets) / STEPS_MAX) or 1
    requests, failures = _sums(buckets.requests, size), _sums(buckets.failed, size)

    def edge(steps: int) -> int:
        return round(WIDTH * min(end, steps * size * BUCKET) / span)

    counted = _area((HEIGHT if number else 0 for number in requests), edge)
    failed = _area(map(_height, requests, failures, strict=False), edge)
    return Chart(counted, failed, _ticks(commands, span), _ticks(changes, span))


def mark_at(seconds: float, span: float, label: str, kind: str) -> Mark:
    """Return a mark on an axis of `span` seconds."""
    return Mark(f"{100 * min(max(seconds / span, 0), 1):.1f}%", seconds, label, kind)


def _sums(numbers: list[float], size: int) -> list[float]:
    columns = (numbers[offset::size] for offset in range(size))
    return list(map(sum, zip_longest(*columns, fillvalue=0.0)))


def _height(requests: float, failed: float) -> int:
    return max(HEIGHT_MIN, round(HEIGHT * failed / requests)) if failed >= 1 else 0


def _area(heights: Iterable[int], edge: Callable[[int], int]) -> str:
    """`edge` returns the x at which a number of steps ends."""
    lines, steps = [], 0
    for height, equal in groupby(heights):
        steps += len(list(equal))
        lines.append(f"V{HEIGHT - height}H{edge(steps)}")
    return f"M0 {HEIGHT}{''.join(lines)}V{HEIGHT}Z"


def _ticks(times: Iterable[float], span: float) -> str:
    slots = set(map(floor, map(mul, times, repeat(TICKS_MAX / (span + 1)))))
    return "".join([TICKS[slot] for slot in sorted(slots)])
