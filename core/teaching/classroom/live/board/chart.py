"""The geometry of one team's chart. Pure. The size of a chart has a limit, however long the live drill lasts."""

from collections.abc import Iterable
from dataclasses import dataclass
from itertools import groupby
from math import ceil
from typing import NamedTuple

from core.teaching.classroom.live.board.comparison import Bucket, total_of
from core.teaching.classroom.live.board.series import BUCKET

WIDTH, HEIGHT = 1000, 100  # as in the viewBox of chart.html
STEPS_MAX = 100
TICKS_MAX = 100  # of each kind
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
    steps = []
    for first in range(0, len(buckets), size):
        right = min(end, (first + size) * BUCKET)
        steps.append((round(WIDTH * right / span), total_of(buckets[first : first + size])))
    counted = _area((x, HEIGHT if bucket.requests else 0) for x, bucket in steps)
    failed = _area((x, _height(bucket)) for x, bucket in steps)
    return Chart(counted, failed, _ticks(commands, span), _ticks(changes, span))


def mark_at(seconds: float, span: float, label: str, kind: str) -> Mark:
    """Return a mark on an axis of `span` seconds."""
    return Mark(f"{100 * min(max(seconds / span, 0), 1):.1f}%", seconds, label, kind)


def _height(bucket: Bucket) -> int:
    return max(HEIGHT_MIN, round(HEIGHT * bucket.share)) if bucket.failed >= 1 else 0


def _area(steps: Iterable[tuple[int, int]]) -> str:
    """Each step has its right edge and its height."""
    edges = (f"V{HEIGHT - height}H{max(equal)[0]}" for height, equal in groupby(steps, key=lambda step: step[1]))
    return f"M0 {HEIGHT}{''.join(edges)}V{HEIGHT}Z"


def _ticks(times: Iterable[float], span: float) -> str:
    slots = {min(int(TICKS_MAX * time / span), TICKS_MAX - 1) for time in times}
    return "".join(f"M{WIDTH * (2 * slot + 1) // (2 * TICKS_MAX)} 0V{HEIGHT}" for slot in sorted(slots))
