"""What an open part consists of. A `tone` is `bad`, `wait`, or empty, and a text always says the same as a drawing."""

from collections.abc import Sequence
from typing import NamedTuple


class Bar(NamedTuple):
    """A rectangle of a gauge, in percent of the gauge's width. `style` is a CSS class."""

    x: float
    width: float
    style: str


class Timer(NamedTuple):
    """The page replaces `{time}` in `text` with the time until `due`, or else with the time from `since`."""

    text: str
    due: float = 0.0
    since: float = 0.0


class Gauge(NamedTuple):
    """Bars above a text. `marks` are the positions of bounds, in percent."""

    text: str
    bars: Sequence[Bar] = ()
    marks: Sequence[float] = ()
    tone: str = ""
    note: str = ""
    timer: Timer | None = None


class Card(NamedTuple):
    """A box. Its title opens the panel of `subject`."""

    title: str
    subject: str
    lines: Sequence[str] = ()
    gauges: Sequence[Gauge] = ()
    tone: str = ""


class Group(NamedTuple):
    """Cards in rows, below a heading."""

    title: str
    cards: Sequence[Card]


class Chart(NamedTuple):
    """Lines as (CSS class, label, SVG path). `excess` is the path of the area in which load exceeds capacity.

    `top` labels the highest value, `period` has the cluster times at both edges, and `ticks` are seconds on the clock.
    """

    title: str
    lines: Sequence[tuple[str, str, str]]
    excess: str = ""
    top: str = ""
    period: Sequence[float] = ()
    ticks: Sequence[float] = ()


class Detail(NamedTuple):
    """An open part: cards about the whole on the left, and rows and charts on the right."""

    summary: Sequence[Card]
    groups: Sequence[Group]
    charts: Sequence[Chart] = ()
    note: str = ""


def percent(value: float, total: float) -> float:
    """Return a position in a gauge."""
    return round(max(0.0, min(100.0, 100 * value / total)), 1) if total else 0.0


def stacked(total: float, *amounts: tuple[float, str]) -> list[Bar]:
    """Return a track for `total`, with one bar after the other for each (amount, style)."""
    bars, start = [Bar(0, 100, "empty")], 0.0
    for amount, style in amounts:
        bars.append(Bar(percent(start, total), percent(min(amount, total - start), total), style))
        start += amount
    return bars


def cells(styles: Sequence[str], count: int) -> list[Bar]:
    """Return `count` cells, of which the first have these styles."""
    padded = [*styles, *["empty"] * count][:count]
    return [Bar(percent(index, count), percent(0.78, count), style) for index, style in enumerate(padded)]
