"""Estimates the impact of a fault in a job, on a copy of a cluster.

Only the calling thread blocks, and the real database is read once and never written.
"""

from collections.abc import Callable, Iterator

from core.analysis.incidents.impact.serialization import ImpactReport
from core.analysis.incidents.predictions.forecast import PlannedFault
from core.lib.language import noted
from core.models import Cluster, JournalEntry
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.jobs.client import JobClient, prepare
from core.simulator.jobs.protocol import JobFailed
from core.simulator.jobs.requesters import requester_of

BUDGET = 8.0  # wall seconds of simulation; the last estimate by then is the result
HISTORY_MAX = 60_000  # rows of a cluster; copying a larger one would take longer than the prediction

TOO_LARGE = noted("this cluster is too large to copy for a prediction ({rows} rows)")


class NoForecast(Exception):
    """There is no estimate; the message explains why."""


def ask(
    cluster: Cluster, fault: PlannedFault, *, ahead: float | None = None, is_wanted: Callable[[], bool] = lambda: True
) -> ImpactReport:
    """The last of `estimates`."""
    *_, last = estimates(cluster, fault, ahead=ahead, is_wanted=is_wanted)
    return last


def estimates(
    cluster: Cluster, fault: PlannedFault, *, ahead: float | None = None, is_wanted: Callable[[], bool] = lambda: True
) -> Iterator[ImpactReport]:
    """What `fault` would cost if it were done now. Each report looks further ahead, until the copy has recovered; with
    `ahead` there is one, for that many virtual seconds. Raises NoForecast, also when `is_wanted` returns False."""
    rows = cluster.revision - cluster.compacted
    if rows > HISTORY_MAX:
        raise NoForecast(TOO_LARGE.format(rows=rows))
    client = JobClient("prediction", requester_of(cluster), is_wanted)
    without = frozenset({JournalEntry})
    try:
        for result in client.results(lambda: (checkpoint.take(cluster, without=without), fault, ahead, BUDGET)):
            if isinstance(result, str):
                raise NoForecast(result)
            yield result
    except JobFailed as error:
        raise NoForecast(str(error)) from None


def start_server() -> None:
    """Start the job server if it is not running, so that the next request does not wait for it."""
    prepare("prediction")
