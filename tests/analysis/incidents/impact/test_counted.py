"""Counted requests replace the estimate of failed connections, wherever there were some."""

import pytest

from core.analysis.incidents.impact.endpoints import EndpointCount
from core.analysis.incidents.impact.report import Period, ServiceAvailability, with_counts
from core.analysis.incidents.impact.request_periods import periods
from core.journal.events import RequestCount

pytestmark = pytest.mark.quick


def counts(pattern: str, every: int = 10) -> list[RequestCount]:
    """One request every few seconds: `+` succeeds, `x` times out, and a space is none."""
    outcomes = {"+": "success", "x": "timeout"}
    return [
        RequestCount(i * every, "default/web", outcomes[sign], 1, 1) for i, sign in enumerate(pattern) if sign != " "
    ]


@pytest.mark.parametrize(
    ("pattern", "expected"),
    [
        ("++++", [(0, 40, 4, 0)]),
        ("+x+x++", [(0, 10, 1, 0), (10, 31, 3, 2), (31, 60, 2, 0)]),
        ("x++++x+", [(0, 1, 1, 1), (1, 50, 4, 0), (50, 51, 1, 1), (51, 70, 1, 0)]),
        ("+xx", [(0, 10, 1, 0), (10, 30, 2, 2)]),
        ("++     +", [(0, 11, 2, 0), (70, 80, 1, 0)]),
        ("    ", []),
    ],
)
def test_requests_fall_into_periods_with_and_without_failures(pattern: str, expected: list) -> None:
    assert periods(counts(pattern), 0, 10 * len(pattern)) == expected


def test_the_estimate_remains_where_there_was_no_traffic() -> None:
    estimate = ServiceAvailability(
        "default/web", (Period(0, 100, EndpointCount(1, 2)), Period(100, 120, EndpointCount(2, 2)))
    )
    strip = with_counts(estimate, counts("x+x+"))
    assert [(piece.start, piece.end, piece.counted is not None) for piece in strip.pieces] == [
        (0, 21, True),
        (21, 31, True),
        (31, 100, False),
        (100, 120, False),
    ]
    assert strip.failing == pytest.approx(21 * 2 / 3 + 69 / 2)
    assert with_counts(estimate, []) == estimate
