"""The queue of the checks that learners have asked for: first come, first served, and one for each run at a time.

Each web process has its own queue, in memory, and claims the runs in it. If the process stops, a waiting check is
dropped, costs nothing, and can be asked for again.
"""

import logging
import threading
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor

from django.db import connections

from core.simulator.processes.shared_state import shared
from core.teaching.labs.runner.jobs import AT_ONCE

logger = logging.getLogger(__name__)

_threads = ThreadPoolExecutor(AT_ONCE, "drill-check")
_slow_threads = ThreadPoolExecutor(AT_ONCE, "slow-check")
_slow: set[int] = set()
_pending: dict[int, Future[None]] = {}  # by run, in the order of the queue
_lock = threading.Lock()


def submit(run_id: int, check: Callable[[], object], *, is_slow: bool = False) -> None:
    """Queue a check, unless the run already has one. Checks that can take minutes wait only for one another."""

    def run() -> None:
        try:
            check()
        except Exception:
            logger.exception("The check of run %s failed", run_id)
        finally:
            connections.close_all()
            with _lock:
                shared().release(_claim(run_id))
                del _pending[run_id]
                _slow.discard(run_id)

    with _lock:
        if run_id not in _pending and shared().claim(_claim(run_id)):
            if is_slow:
                _slow.add(run_id)
            _pending[run_id] = (_slow_threads if is_slow else _threads).submit(run)


def position(run_id: int) -> int | None:
    """Return the place of a run's check in the queue, from 1, or None if there is none.

    Return 0 while it runs, and while another process has it.
    """
    with _lock:
        if run_id in _pending:
            queue = [each for each in _pending if (each in _slow) == (run_id in _slow)]
            return max(0, queue.index(run_id) + 1 - AT_ONCE)
    return 0 if shared().get(_claim(run_id)) else None


def wait(run_id: int) -> None:
    """Block until a run has no check."""
    if (future := _pending.get(run_id)) is not None:
        future.result()


def _claim(run_id: int) -> str:
    return f"check:{run_id}"
