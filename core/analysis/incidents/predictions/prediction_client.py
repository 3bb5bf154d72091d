"""The client of `prediction_server`, which estimates the impact of a fault on a copy of a cluster.

Only the calling thread blocks, and the real database is read once and never written.
"""

import sys
import threading
from collections.abc import Callable, Iterator

from core.analysis.incidents.impact.serialization import ImpactReport
from core.analysis.incidents.predictions import prediction_server
from core.analysis.incidents.predictions.forecast import PlannedFault
from core.lib.language import noted
from core.models import Cluster, JournalEntry
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.processes.fork_client import ForkClient, NoProgress, NoResult
from core.simulator.processes.fork_client import ServerProcess as ServerProcess

BUDGET = 8.0  # wall seconds of simulation; the last estimate by then is the result
TIMEOUT = 30.0  # wall seconds without progress; the start of the server on a busy machine counts
REQUESTS_MAX = 2  # concurrent requests; each one occupies a core
HISTORY_MAX = 60_000  # rows of a cluster; copying a larger one would take longer than the prediction

BUSY = noted("the server is busy with other predictions; try again in a moment")
NO_PROGRESS = noted("the server is too busy for a prediction; try again in a moment")
TOO_LARGE = noted("this cluster is too large to copy for a prediction ({rows} rows)")
NO_RESULT = noted("the prediction ended without a result; see the server log")

_slots = threading.BoundedSemaphore(REQUESTS_MAX)
forks = ForkClient(prediction_server.__name__)


class NoForecast(Exception):
    """There is no estimate; the message says why."""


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
    if not _slots.acquire(timeout=BUDGET):
        raise NoForecast(BUSY)
    try:
        rows = cluster.revision - cluster.compacted
        if rows > HISTORY_MAX:
            raise NoForecast(TOO_LARGE.format(rows=rows))
        state = checkpoint.take(cluster, without=frozenset({JournalEntry}))
        for result in forks.results((state, fault, ahead, BUDGET), TIMEOUT, is_wanted):
            if isinstance(result, str):
                raise NoForecast(result)
            yield result
    except NoProgress:
        raise NoForecast(NO_PROGRESS) from None
    except NoResult:
        raise NoForecast(NO_RESULT) from None
    finally:
        _slots.release()


def start_server() -> None:
    """Start the server if it is not running, so that the next request does not wait for it."""
    forks.start()


def fork_server() -> None:
    """On Linux, fork the server from this process. Call it before any thread has started."""
    if sys.platform == "linux":  # on macOS, system libraries crash in a fork that does not exec
        forks.fork(prediction_server.main)
