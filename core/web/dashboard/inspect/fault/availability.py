"""The availability of Services in an impact report, as lanes of the History view."""

from collections.abc import Callable
from typing import Any

from core.analysis.incidents.impact.serialization import ImpactReport
from core.web.dashboard.lanes import LEAD, Change, Lane, as_document
from core.web.dashboard.time_links import seconds_on_clock


def history_rows(
    report: ImpactReport | None, started: float | None, describe: Callable[[ImpactReport], tuple[str, str]]
) -> dict[str, Any]:
    """Return the template context: the lanes, and the period for which to load the cluster's own history.

    The axis counts from the cluster's time `started`, or for a prediction (None) from the fault.
    `describe` returns the tone and the text of one period.
    """
    if report is None:
        return {}
    start = 0.0 if started is None else seconds_on_clock(report["fault"]["at"], started)
    lanes = []
    for service in report["services"]:
        name = service["service"]
        lane = Lane(f"service/{name}", "Service", name, f"service/{name}", owner=name)
        for piece in service["pieces"]:
            tone, text = describe(piece)
            lane.changes.append(Change(start + piece["start"], text, tone))
        lanes.append(lane)
    first, end = max(0, start - LEAD), start + report["until"]
    return {
        "availability": as_document(start=start, end=end, lanes=[lane for lane in lanes if lane.changes]),
        "period": [first, end],
        "period_query": f"from={first:.2f}&to={end:.2f}",
    }
