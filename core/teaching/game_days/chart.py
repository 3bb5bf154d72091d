"""Lays out the chart of an error budget over time, for `templates/game_days/chart.html`. Pure."""

from typing import Any

from core.teaching.game_days.budget import Result

LEFT, RIGHT, TOP, BOTTOM = 48, 16, 10, 20  # margins
PERCENT_MAX = 200  # a line that rises higher runs along the top
TICKS_MAX = 6
STRIP = 8  # the height of the outages, below the plot


def clock(seconds: float) -> str:
    """Return seconds as `1:05`."""
    return f"{int(seconds) // 60}:{int(seconds) % 60:02}"


def ticks_of(seconds: int) -> range:
    """Return the seconds that the time axis labels."""
    return range(0, seconds + 1, 60 * -(-seconds // (60 * TICKS_MAX)))


def chart_of(result: Result, seconds: int, width: int, height: int) -> dict[str, Any]:
    """Return the coordinates as text, so that no language formats them."""

    bottom = height - BOTTOM - STRIP

    def x(second: float) -> str:
        return f"{LEFT + (width - LEFT - RIGHT) * min(second / seconds, 1):.1f}"

    def y(percent: float) -> str:
        return f"{bottom - (bottom - TOP) * min(percent / PERCENT_MAX, 1):.1f}"

    def line() -> str:
        spent = [y(percent) for percent in result.spent_over_time()]
        bends = (i for i in range(len(spent)) if i in (0, len(spent) - 1) or spent[i - 1] != spent[i + 1])
        return " ".join(f"{x(second)},{spent[second]}" for second in bends)

    return {
        "box": f"0 0 {width} {height}",
        "left": x(0),
        "right": x(seconds),
        "top": y(PERCENT_MAX),
        "bottom": y(0),
        "axis": str(height - 3),
        "limit": y(100),
        "levels": [(y(0), "0%"), (y(100), "100%"), (y(PERCENT_MAX), f"≥{PERCENT_MAX}%")],
        "ticks": [(x(second), clock(second)) for second in ticks_of(seconds)],
        "faults": sorted({x(second) for second, _ in result.faults}),
        "points": line(),
        "outages": " ".join(f"M{x(each.start)},{bottom + STRIP}H{x(each.stop)}" for each in result.outages),
    }
