"""How many processes a long run starts: as many as the cores can keep busy, and as fit into memory."""

import os
import tempfile
from collections.abc import Callable, Iterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import AbstractContextManager, ExitStack, contextmanager
from multiprocessing import get_context

from core.simulator.processes.sizing import usable_cores, usable_memory

VARIABLE = "TEST_WORKERS"
GIB = 1 << 30
WORKER_BYTES = 2 * GIB
"""An estimate for a test process with its instance and its browser."""

SMALL_RUN, SMALL_RUN_WORKER_BYTES = 3, GIB
"""Up to this many workers get less memory each, so that a small machine still uses its cores."""

_setup = ExitStack()
"""In a process of a pool, this holds its database until the process ends."""


def fitting_workers(desired: int, memory: float) -> int:
    """Return `desired`, or the number of workers that fit into `memory` bytes if that is less, but at least one."""
    fitting = max(memory / WORKER_BYTES, min(SMALL_RUN, memory / SMALL_RUN_WORKER_BYTES))
    return max(1, int(min(desired, fitting)))


def worker_count(*, spare: int = 0) -> int:
    """Return the number of workers on this machine. `spare` ones use the time in which others wait for a server."""
    chosen = os.environ.get(VARIABLE)
    if not chosen:
        return fitting_workers(usable_cores() + spare, usable_memory())
    if not chosen.isdecimal() or int(chosen) < 1:
        raise SystemExit(f"{VARIABLE} must be a number of at least 1, not {chosen!r}")
    return int(chosen)


@contextmanager
def process_pool(setup: Callable[[], AbstractContextManager[None]]) -> Iterator[ProcessPoolExecutor]:
    """Yield a pool whose processes each run inside `setup()`. On exit, cancel the waiting work and delete their files."""
    with tempfile.TemporaryDirectory(prefix="cluster-viz-") as folder:
        pool = ProcessPoolExecutor(worker_count(), get_context("spawn"), _start_worker, (setup, folder))
        try:
            yield pool
        finally:
            pool.shutdown(cancel_futures=True)


def _start_worker(setup: Callable[[], AbstractContextManager[None]], folder: str) -> None:
    tempfile.tempdir = folder
    _setup.enter_context(setup())
