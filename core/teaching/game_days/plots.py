"""Lays out the chart pane: load, replicas and error budget on one time axis. Pure.

Coordinates are percentages of a plot, as text, so that the plots fill any pane and no language formats them.
"""

from collections.abc import Iterable, Sequence
from math import ceil
from typing import Any, NamedTuple

from core.lib.language import tr
from core.teaching.game_days.budget import Objective, Result
from core.teaching.game_days.chart import PERCENT_MAX, clock, ticks_of

SERIES_STYLES = ("first", "second", "third")
SMOOTHING = 5  # seconds; requests are sampled, so a single second says little

Points = Iterable[tuple[float, float]]


class Line(NamedTuple):
    """`style` is a class of `game-days.css`."""

    label: str
    style: str
    points: str


class Plot(NamedTuple):
    """`top` labels the upper end of its axis. `readings` has its values as text."""

    title: str
    top: str
    lines: list[Line]
    readings: str


def plots_of(result: Result, objective: Objective, earlier: tuple[int, Result] | None) -> dict[str, Any]:
    """Return the context of `game_days/plots.html`. `earlier` is the run to compare with, and its number."""
    seconds = objective.seconds
    plots = [_load(result, objective), _replicas(result, seconds), _budget(result, seconds, earlier)]
    return {
        "plots": [plot for plot in plots if plot.lines],
        "ticks": [(_percent(second, seconds), clock(second)) for second in ticks_of(seconds)],
        "faults": sorted({_percent(second, seconds) for second, _ in result.faults}),
    }


def _load(result: Result, objective: Objective) -> Plot:
    rates, seconds, elapsed = objective.rates, objective.seconds, len(result.bad)
    top = max(1, ceil(max(rates)))
    periods = {start: result.bad[start : start + SMOOTHING] for start in range(0, elapsed, SMOOTHING)}
    bad = _steps([(start, sum(counts) / len(counts)) for start, counts in periods.items()], elapsed)
    lines = [
        Line("", "earlier", _path(enumerate(rates), seconds, top)),
        Line(tr("Bad requests"), "failed", _path([(0, 0), *bad, (elapsed, 0)], seconds, top)),
        Line(tr("All requests"), "first", _path(enumerate(rates[:elapsed]), seconds, top)),
    ]
    return Plot(tr("Requests per second"), str(top), lines, _readings(list(enumerate(rates)), seconds))


def _replicas(result: Result, seconds: int) -> Plot:
    series = {name: changes for name, changes in result.replicas.items() if changes}
    top = 1 + max((count for changes in series.values() for _, count in changes), default=0)
    lines = []
    for index, (name, changes) in enumerate(series.items()):
        points = _path(_steps(changes, len(result.bad)), seconds, top)
        lines.append(Line(f"{name}: {changes[-1][1]}", SERIES_STYLES[index % len(SERIES_STYLES)], points))
    readings = "; ".join(f"{name}: {_readings(changes, len(result.bad))}" for name, changes in series.items())
    return Plot(tr("Ready Pods"), str(top), lines, readings)


def _budget(result: Result, seconds: int, earlier: tuple[int, Result] | None) -> Plot:
    def spent(run: Result) -> str:
        return _path(enumerate(run.spent_over_time()), seconds, PERCENT_MAX)

    lines = [Line("100%", "limit", _path([(0, 100), (seconds, 100)], seconds, PERCENT_MAX))]
    if earlier:
        lines.append(Line(tr("Run {number}", number=earlier[0]), "earlier", spent(earlier[1])))
    lines.append(Line(tr("This run"), "first", spent(result)))
    readings = _readings(list(enumerate(result.spent_over_time())), len(result.bad), "%")
    return Plot(tr("Budget spent"), f"≥{PERCENT_MAX}%", lines, readings)


def _readings(changes: Sequence[tuple[int, float]], end: int, unit: str = "") -> str:
    """Return the value at each full minute and at the end."""
    readings = []
    for second in [*range(0, end, 60), end]:
        value = next((value for since, value in reversed(changes) if since <= second), 0)
        readings.append(f"{round(value)}{unit} ({clock(second)})")
    return ", ".join(readings)


def _steps(changes: Sequence[tuple[int, float]], end: int) -> Points:
    """Hold each value until the next change."""
    for index, (second, value) in enumerate(changes, 1):
        yield second, value
        yield (changes[index][0] if index < len(changes) else end), value


def _path(points: Points, seconds: int, top: float) -> str:
    """Leave out the points inside a level stretch."""
    scaled = [(_percent(second, seconds), _percent(top - value, top)) for second, value in points]
    heights = [None, *(y for _, y in scaled), None]
    return " ".join(f"{x},{y}" for index, (x, y) in enumerate(scaled) if not heights[index] == y == heights[index + 2])


def _percent(value: float, whole: float) -> str:
    return f"{100 * min(max(value / whole, 0), 1):.1f}"
