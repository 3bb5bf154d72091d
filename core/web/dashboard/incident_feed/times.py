"""Remembers when a cluster's incidents changed, so that those that have ended get an impact report.

Redis has a copy, because a page that reloads gets a new broadcast, possibly in another process.
"""

from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView
from core.models import Cluster
from core.simulator.processes.shared_state import shared

TIMES_MAX, STORED_MAX = 12, 1000
KEPT_SECONDS = 3600  # of wall time, after the last change


class IncidentTimes:
    """The cluster times at which a report had a new problem or another number of incidents."""

    def __init__(self) -> None:
        self._times: list[float] | None = None
        self._count = 0
        self._subjects: set[str] = set()

    def read(self, cluster: Cluster) -> list[float]:
        """Return the newest times, oldest first."""
        if self._times is None:
            self._times = sorted(map(float, shared().counts(_key(cluster))))
        return self._times[-TIMES_MAX:]

    def note(self, view: ClusterView, report: dict[str, Any]) -> None:
        """Add the time of a report if its incidents differ from those of the previous one."""
        count = report.get("incidents", 0)
        subjects = {problem["subject"] for problem in report.get("problems", ())}
        if "at" in report and (count != self._count or subjects - self._subjects):
            time = view.cluster.started + report["at"]
            self._times = [*self.read(view.cluster), time]
            shared().add_counts(_key(view.cluster), {repr(time).encode(): 1}, KEPT_SECONDS, STORED_MAX)
        self._count, self._subjects = (count, subjects) if "at" in report else (0, set())


def _key(cluster: Cluster) -> str:
    return f"incident-times:{cluster.pk}:{cluster.created_at}"
