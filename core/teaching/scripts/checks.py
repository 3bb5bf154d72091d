"""Runs checks in the background, one for each run at a time. A thread waits for a check's jobs, and stores the result.

The web process claims the run meanwhile. If that process stops, periodic jobs resubmit grading and the checks of
assignments from the database. Any other learner can ask for the check again at no cost.
"""

import logging
import threading
from collections.abc import Callable
from concurrent.futures import Executor, Future
from functools import cache

from django.db import connections

from core import background
from core.simulator.jobs import positions
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import LOCAL, Requester
from core.simulator.jobs.queue import SLOTS
from core.simulator.processes.shared_state import shared
from core.teaching.scripts import jobs

logger = logging.getLogger(__name__)

THREADS_MAX = 200  # for each kind of job
BATCH_KINDS = (
    "grading",
    "background-check",
    "draft-proof",
)  # they come by the thousand, and each thread loads a cluster

_pending: dict[int | str, Future[None]] = {}  # by run, or by the name of work that must not block its checks
_lock = threading.Lock()


def submit(
    run_id: int | str,
    check: Callable[[], object],
    *,
    is_slow: bool = False,
    kind: str = "check",
    requester: Requester = LOCAL,
) -> None:
    """Queue a check, unless the run already has one. Checks that can take minutes have their own threads."""

    def run() -> None:
        try:
            with jobs.using(JobClient(kind, requester)), positions.published_as(_claim(run_id)):
                check()
        except Exception:
            logger.exception("The check of run %s failed", run_id)
        finally:
            connections.close_all()
            with _lock:
                shared().release(_claim(run_id))
                del _pending[run_id]

    with _lock:
        if run_id not in _pending and shared().claim(_claim(run_id)):
            _pending[run_id] = _threads(kind, is_slow).submit(run)


def position(run_id: int | str) -> int | None:
    """Return the place of a run's check in the job queue, from 1. Return 0 while it runs, and None if there is none."""
    with _lock:
        is_here = run_id in _pending
    return positions.get(_claim(run_id)) if is_here or shared().get(_claim(run_id)) else None


def wait(run_id: int | str) -> None:
    """Block until a run has no check."""
    if (future := _pending.get(run_id)) is not None:
        future.result()


@cache
def _threads(kind: str, is_slow: bool) -> Executor:
    return background.Pool(SLOTS if kind in BATCH_KINDS else THREADS_MAX, f"slow-{kind}" if is_slow else kind)


def _claim(run_id: int | str) -> str:
    return f"check:{run_id}"
