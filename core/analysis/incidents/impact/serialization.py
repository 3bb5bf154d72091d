"""The JSON form of an impact, which the control API, stored predictions and the dashboard share.

Times are virtual seconds after the fault, except for `fault.at`.
"""

from typing import Any

from core.analysis.incidents.impact.endpoints import EndpointCount
from core.analysis.incidents.impact.report import Impact
from core.analysis.incidents.impact.shortfalls import Shortfall

ImpactReport = dict[str, Any]


def report_of(impact: Impact) -> ImpactReport:
    """Return the JSON form of an impact."""
    began = impact.fault.time

    def after(time: float | None) -> float | None:
        return None if time is None else round(time - began, 2)

    return {
        "fault": {"id": impact.fault.seq, "at": began, **impact.fault.event.to_wire()},
        "until": after(impact.until),
        "healed": after(impact.healed),
        "noticed": impact.noticed
        and {"after": after(impact.noticed.time), "who": impact.noticed.who, "how": impact.noticed.how},
        "missing": impact.away
        and {
            "since": after(impact.away.since),
            "back": after(impact.away.back),
            "worst": _shortfalls(impact.away.worst),
            "now": _shortfalls(impact.away.now),
        },
        "moved": [
            {
                "pod": move.pod,
                "from": move.node,
                "left": after(move.left),
                "heir": move.heir,
                "to": move.there,
                "ready": after(move.ready),
            }
            for move in impact.moves
        ],
        "services": [
            {
                "service": availability.service,
                "failing": round(availability.failing, 2),
                "pieces": [
                    {"start": after(period.start), "end": after(period.end), **period.share._asdict()}
                    | ({"requests": period.counted.requests, "failed": period.counted.failed} if period.counted else {})
                    for period in availability.pieces
                ],
            }
            for availability in impact.strips
        ],
        "requests": impact.requests._asdict(),
        "writes": {"acknowledged": impact.changes, "lost": list(impact.lost)},
        "meanwhile": [{"id": one.seq, "after": after(one.time), **one.event.to_wire()} for one in impact.others],
    }


def is_recovered(report: ImpactReport) -> bool:
    """Whether every workload has its desired pods and etcd has a leader, at the end of the report's period."""
    return not report["missing"] or report["missing"]["back"] is not None


def failing_share(period: ImpactReport) -> float:
    """Return the share of a Service's connections that failed in one period."""
    if "requests" in period:
        return float(period["failed"] / period["requests"])
    return EndpointCount(period["answering"], period["listed"]).failing


def _shortfalls(lacks: tuple[Shortfall, ...]) -> list[ImpactReport]:
    return [shortfall._asdict() for shortfall in lacks]
