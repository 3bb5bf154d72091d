"""Remembers when a cluster's incidents changed, so that those that have ended get an impact report.

Redis has a copy, because a page that reloads gets a new broadcast, possibly in another process.
"""

from core.analysis.incidents.ended import remember
from core.analysis.incidents.grouping import Incident
from core.analysis.readmodel.cluster_view import ClusterView
from core.models import Cluster
from core.simulator.processes.shared_state import shared
from core.web.dashboard.time_links import seconds_on_clock

TIMES_MAX, STORED_MAX = 12, 1000
KEPT_SECONDS = 3600  # of wall time, after the last change


class IncidentTimes:
    """The cluster times at which a problem was first reported, and at which an incident was last reported."""

    def __init__(self) -> None:
        self._times: list[float] | None = None
        self._last: tuple[float, list[Incident]] = 0.0, []

    def track(self, view: ClusterView, found: list[Incident]) -> list[float]:
        """Note the current incidents, and return the newest times, oldest first."""
        if view.hidden:
            return []
        cluster, before = view.cluster, self._last[1]
        if self._times is None:
            self._times = list(map(float, shared().counts(_key(cluster))))
        current = cluster.started + seconds_on_clock(view.now, cluster.started), found
        changes = [self._last] if len(found) < len(before) and self._last[0] <= current[0] else []
        if len(found) != len(before) or _subjects(found) - _subjects(before):
            changes.append(current)
        for time, incidents in changes:
            remember(cluster, time, incidents)
            shared().add_counts(_key(cluster), {repr(time).encode(): 1}, KEPT_SECONDS, STORED_MAX)
            self._times.append(time)
        self._last = current
        self._times = sorted({time for time in self._times if time <= current[0]})[-TIMES_MAX:]
        return self._times


def _subjects(found: list[Incident]) -> set[str]:
    return {problem.subject for incident in found for problem in incident.problems}


def _key(cluster: Cluster) -> str:
    return f"incident-times:{cluster.pk}:{cluster.created_at}"
