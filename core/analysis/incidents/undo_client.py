"""Has `undo_server` test a cause. Only the calling thread blocks, and the real cluster is only read."""

import threading

from core.analysis.incidents import undo_server
from core.analysis.incidents.grouping import Incident
from core.analysis.incidents.predictions.prediction_client import BUSY, NO_PROGRESS, NO_RESULT, TIMEOUT, NoForecast
from core.analysis.incidents.undo import Result
from core.analysis.readmodel.cluster_view import ClusterView
from core.models import JournalEntry
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.processes.fork_client import ForkClient, NoProgress, NoResult

_running = threading.Lock()  # a test occupies a core
forks = ForkClient(undo_server.__name__)


def request_test(view: ClusterView, incident: Incident) -> Result:
    """Return what becomes of an incident if its cause is undone now. Raises NoForecast."""
    if not _running.acquire(blocking=False):
        raise NoForecast(BUSY)
    try:
        state = checkpoint.take(view.cluster, without=frozenset({JournalEntry}), past=0)
        subjects = {problem.subject for problem in incident.problems}
        results: list[Result] = list(forks.results((state, incident.cause, subjects), TIMEOUT))
    except NoResult as error:
        raise NoForecast(NO_PROGRESS if isinstance(error, NoProgress) else NO_RESULT) from None
    finally:
        _running.release()
    return results[0]
