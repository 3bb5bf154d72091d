"""The series of the board's row *Kubernetes*, which shows the real control loops on a copy of a challenge. Pure."""

from math import ceil

from core.teaching.challenges.counts import Counts
from core.teaching.classes.live_drills.board.series import Series
from core.teaching.classes.live_drills.challenge.scenario import Scenario


def kubernetes_series(scenario: Scenario, seconds: float) -> Series:
    """Return the series up to a time, so that the board shows nothing that the teams have not reached."""
    counts = Counts(scenario.counts).until(ceil(seconds))
    changes = sorted({second for each in scenario.writes.values() for second in each})
    series = Series(last_count=len(counts.sent), changes=changes)
    for second, (sent, failed) in enumerate(zip(counts.sent, counts.failed, strict=True)):
        series.add_requests(f"Service/{scenario.service}", second, second + 1, sent, failed)
    return series
