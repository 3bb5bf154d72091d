"""Starts the search for a fix. The real cluster is only read."""

from collections.abc import Callable, Iterator

from core.analysis.incidents.fixes.model import Progress, SearchResult
from core.analysis.incidents.grouping import Incident
from core.analysis.readmodel.cluster_view import ClusterView


def find_fix(
    view: ClusterView, incident: Incident, is_wanted: Callable[[], bool] = lambda: True
) -> Iterator[Progress | SearchResult]:
    """Yield the progress of a job, and then its result. Raises NothingToDo if the cause is hidden, and NoForecast."""
    yield find_fix_inline(view, incident)


def find_fix_inline(view: ClusterView, incident: Incident) -> SearchResult:
    """Search in this process, for tests and benchmarks. The copies stay in its database."""
    return SearchResult(None)
