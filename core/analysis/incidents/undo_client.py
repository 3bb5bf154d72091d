"""Tests a cause in a job. Only the calling thread blocks, and the real cluster is only read."""

from collections.abc import Callable

from core.analysis.incidents.fixes.calls import failed_calls
from core.analysis.incidents.fixes.verification import Result
from core.analysis.incidents.grouping import Incident
from core.analysis.incidents.predictions.prediction_client import NoForecast
from core.analysis.readmodel.cluster_view import ClusterView
from core.models import JournalEntry
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed
from core.simulator.jobs.requesters import requester_of


def request_test(view: ClusterView, incident: Incident, is_wanted: Callable[[], bool] = lambda: True) -> Result:
    """Return what becomes of an incident if its cause is undone now. Raises NoForecast."""
    state = checkpoint.take(view.cluster, without=frozenset({JournalEntry}), past=0)
    subjects = {problem.subject for problem in incident.problems}
    client = JobClient("cause-test", requester_of(view.cluster), is_wanted)
    try:
        results: list[Result] = list(
            client.results(lambda: (state, incident.cause, subjects, failed_calls(view, subjects)))
        )
    except JobFailed as error:
        raise NoForecast(str(error)) from None
    return results[0]
