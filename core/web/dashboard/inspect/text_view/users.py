"""What the users outside the cluster get, for the top of the text view."""

from typing import NamedTuple

from core.analysis.incidents.tones import edge_tone
from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import EdgeCount
from core.journal.traffic import edges_in, failed_percent, is_troubled, merged_edges
from core.journal.traffic_text import latency_text
from core.lib.language import tr

PERIOD, PERIODS = 15, 4  # the virtual seconds of each earlier figure, and their number
TARGETS_MAX = 8


class UserStatus(NamedTuple):
    """The requests to one Service, Ingress or Gateway. `course` has the figures of the last minute, oldest first."""

    name: str
    figure: str
    tone: str
    course: list[str]


def user_statuses(view: ClusterView) -> list[UserStatus]:
    """Return the targets that get requests from outside now, the failing ones first."""
    current = _from_users(view.recent_traffic.edges)
    entries = view.traffic(view.now - PERIOD * PERIODS) if current else []
    ends = [view.now - PERIOD * index for index in reversed(range(PERIODS))]
    periods = [_from_users(edges_in(each for each in entries if end - PERIOD < each.end <= end)) for end in ends]
    statuses = []
    for target, edge in list(current.items())[:TARGETS_MAX]:
        course = [_figure(period[target]) for period in periods if target in period]
        statuses.append(UserStatus(target.rpartition("/")[2], _figure(edge), edge_tone(edge) or "ok", course))
    return statuses


def _from_users(edges: list[EdgeCount]) -> dict[str, EdgeCount]:
    """Return the requests from outside, by their first stop."""
    outside = (edge for edge in edges if not edge.source and (edge.via or edge.target.startswith("Service/")))
    first_stops = merged_edges(edge._replace(via="", target=edge.via or edge.target) for edge in outside)
    return {edge.target: edge for edge in first_stops}


def _figure(edge: EdgeCount) -> str:
    if edge.failed:
        return tr("{percent} fail", percent=f"{failed_percent(edge)} %")
    return tr("slow: {latency}", latency=latency_text(edge.millis)) if is_troubled(edge) else tr("all succeed")
